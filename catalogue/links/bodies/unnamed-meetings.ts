// Finds the body of the meetings that name none, and of those whose name no other meeting of the organization prints.
import { daysBetween } from '#extractors/text/dates.ts';
import { slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { inOrder, type Match, mergeGroups, type Reasons } from './clusters.ts';
import { candidatePairs, evidenceNear, evidenceOf, sampleOf } from './evidence.ts';
import { fileNamePattern } from './file-names.ts';
import { folderReason, type Host } from './folder-series.ts';
import {
  bodyName,
  compareBodies,
  initialsOf,
  isAssembly,
  isGoverning,
  isKindOfMeeting,
  namesBody,
  topicWords,
} from './name-similarity.ts';
import { bestName } from './organization-names.ts';
import { continuesRun, runOf } from './runs.ts';
import { type EditsOf, mayJoin } from './volumes.ts';

type Group = readonly Signature[];

/** Returns the bodies with the meetings that fit them. The others form bodies only if they are a series. */
export function placeUnnamed(
  named: readonly Group[],
  unnamed: Group,
  reasons: Reasons,
  editsOf: EditsOf,
  hostOf: (meeting: Signature) => Host | undefined,
): Signature[][] {
  const series = [...named, unnamed].filter((group) => group.length >= rules.series);
  // A user who has edited a name takes it for a body.
  const isOutlier = ([only, second]: Group): boolean =>
    only !== undefined && second === undefined && editsOf([only]) === editsOf([]) && isMisread(only, series);
  const { outliers = [], bodies = [] } = Object.groupBy(named, (group) => (isOutlier(group) ? 'outliers' : 'bodies'));
  const loose = [...unnamed, ...outliers.flat()];
  if (loose.length === 0) return bodies.map((group) => [...group]);

  const groups = [...bodies, ...loose.map((meeting) => [meeting])];
  const inBody = new Set(bodies.flat());
  const byDate = Map.groupBy(inBody, ({ date }) => date ?? '');
  const sameDay = loose.flatMap((one) =>
    (one.date === null ? [] : (byDate.get(one.date) ?? [])).map((other) => [one, other] as const),
  );
  const main = mainBody(bodies, loose);
  const isMain = (meeting: Signature): boolean => !inBody.has(meeting) || main.has(meeting);
  // The folder decides if it holds only one body, and otherwise where nothing else does.
  const byFolder = loose.flatMap((meeting): Match[] => {
    const host = meeting.body === null || isKindOfMeeting(meeting.body) ? hostOf(meeting) : undefined;
    const strength = host?.isSole ? Number.MAX_VALUE : -2;
    const [home] = (host?.isSole && misfiledFrom(meeting, host, bodies)) || [];
    if (home) return [{ pair: [home, meeting], strength, reason: 'no name, same members' }];
    return host ? [{ pair: [host.meeting, meeting], strength, reason: `no name, ${folderReason}` }] : [];
  });
  const isDecided = loose.length === byFolder.filter(({ strength }) => strength > 0).length;
  const matches = [
    ...byFolder,
    ...(isDecided ? [] : [...candidatePairs(groups), ...sameDay]).flatMap((pair) => matchOf(pair, pair.every(isMain))),
    ...byFileName(bodies, loose),
  ];
  const nameOf = ([first]: Group): Signature | null => (first !== undefined && inBody.has(first) ? first : null);
  const merged = mergeGroups(groups, matches, { nameOf, conflicts: () => true }, reasons);
  const { placed = [], rest = [] } = Object.groupBy(merged, (group) =>
    group.some((meeting) => inBody.has(meeting)) ? 'placed' : 'rest',
  );
  const left = joinRuns(placed, rest, reasons, editsOf);
  const strangers = placed.map((body) =>
    strangersIn(
      body.filter((one) => inBody.has(one)),
      body.filter((one) => !inBody.has(one)),
    ),
  );
  const leaving = new Set(strangers.flat());
  for (const { id } of leaving) reasons.delete(id);
  const staying = placed.map((body) => body.filter((meeting) => !leaving.has(meeting)));
  const others =
    leaving.size > 0
      ? joinRuns(
          staying.filter((_, at) => strangers[at]?.length === 0),
          [...left, ...strangers.filter(({ length }) => length > 0)],
          reasons,
          editsOf,
        )
      : left;
  return [...staying, ...withoutName(others, new Set(outliers.flat()), reasons)];
}

/** True if the place or the title of a meeting's file has a word of that name. */
function showsName({ folder, fileName, title }: Signature, name: string): boolean {
  const text = slug(`${fileName} ${title ?? ''}`) + slug(folder);
  return [initialsOf(name), ...topicWords(bodyName(name, null))].some(
    (word) => word.length > 2 && text.includes(word.slice(0, rules.minFuzzyWord)),
  );
}

/**
 * True if the `named` meetings are fewer than the `unnamed` ones of their series, whose files do not show that name
 * either. Of a board or a council there is only one, so that name is no guess.
 */
export function isOfMinority(named: Group, unnamed: Group): boolean {
  const name = bestName(named, 'body');
  if (
    name === null ||
    unnamed.length <= named.length ||
    named.some(({ supplied, volume, isBodyConfirmed }) => supplied.body || isBodyConfirmed || volume)
  )
    return false;
  if (isGoverning(name, named[0]?.organization ?? null) || isAssembly(name)) return false;
  const { shown = [], others = [] } = Object.groupBy(unnamed, (one) => (showsName(one, name) ? 'shown' : 'others'));
  return others.length > named.length + shown.length;
}

/** Days between the meetings of a body that meets once a year. */
const yearlyDays = 240;

/** The unnamed meetings that only share the members of a body: it meets once a year, or is a minority that meets between them. */
function strangersIn(named: Group, unnamed: Group): Signature[] {
  const name = bestName(named, 'body') ?? '';
  const dates = new Set(named.map(({ date }) => date));
  const doubtful = unnamed.filter((one) => !one.volume && !(one.date && dates.has(one.date)) && !showsName(one, name));
  const hasNear = (one: Signature, others: Group): boolean =>
    others.some(
      ({ date }) => date && one.date && date !== one.date && Math.abs(daysBetween(date, one.date)) < yearlyDays,
    );
  const isYearly =
    doubtful.length > 0 && 2 * sampleOf(named).filter((one) => hasNear(one, named)).length <= sampleOf(named).length;
  if (isAssembly(name)) {
    const near =
      isYearly || doubtful.length > named.length ? doubtful.filter((one) => hasNear(one, [...named, ...unnamed])) : [];
    return 2 * near.length >= doubtful.length ? doubtful : near;
  }
  // One name among many is more often misread, and is outvoted when the series is named.
  if (!isOfMinority(named, unnamed) || (named.length === 1 && unnamed.length >= rules.series)) return [];
  return (isYearly && named.length > 1) || runOf(named, unnamed).isCrowded ? doubtful : [];
}

/** Adds each group to the one body whose run it continues, and returns the others. A longer run may reach more groups. */
function joinRuns(
  bodies: readonly Signature[][],
  groups: readonly Signature[][],
  reasons: Reasons,
  editsOf: EditsOf,
): readonly Signature[][] {
  const series = bodies.filter(({ length }) => length >= rules.series);
  const left = groups.filter((group) => {
    if (series.length === 0 || sampleOf(group).every(({ members }) => members().keys.size < rules.sharedMembers))
      return true;
    const [only, second] = series.filter((body) => continuesRun(group, body));
    // A series that a user has named stays a body of its own.
    if (!only || second || !mayJoin(editsOf, group, only)) return true;
    for (const { id } of group) reasons.set(id, 'no name, shared members and one run of dates');
    only.push(...group);
    only.sort(inOrder);
    return false;
  });
  return left.length < groups.length ? joinRuns(bodies, left, reasons, editsOf) : left;
}

/** The one body whose members a meeting lists, if it lists hardly any of the body in whose folder it lies. */
function misfiledFrom(meeting: Signature, host: Host, bodies: readonly Group[]): Group | undefined {
  const evidence = evidenceNear([meeting], host.series);
  if (!evidence.every(({ otherMembers }) => otherMembers)) return undefined;
  const [only, second] = bodies.filter((body) => evidenceNear([meeting], body).some(({ sameMembers }) => sameMembers));
  return second ? undefined : only;
}

/** True if the meeting belongs to a series, although it prints another name, such as that of a visitor's employer. */
function isMisread(meeting: Signature, series: readonly Group[]): boolean {
  const { body, supplied, date, fileName, volume, language } = meeting;
  if (body === null || supplied.body || isAssembly(body)) return false;
  const isNamedAlike = (other: Signature): boolean => fileNamePattern(other.fileName) === fileNamePattern(fileName);
  return series.some((group) => {
    // Two bodies can meet on one day, and a committee's report can be enclosed in the council's minutes.
    if (group.some((other) => other.date === date || (volume !== null && other.volume === volume))) return false;
    const evidence = sampleOf(group).map((other) => evidenceOf(meeting, other));
    const sameMembers = evidence.some((one) => one.sameMembers);
    // "Committee" may be what is left of "Finance Committee", but "Library Board" is not the "Board".
    const [own, full] = [bodyName(body, null), bodyName(group[0]?.body ?? body, null)];
    const isCut = own.length < full.length && compareBodies(own, full, language) === 'shortened';
    if (namesBody(body) && !(isCut && meeting.members().keys.size === 0))
      return sameMembers && fileNamePattern(fileName) !== '' && group.some(isNamedAlike);
    return (
      sameMembers || (meeting.members().keys.size === 0 && fileNamePattern(fileName) !== '' && group.some(isNamedAlike))
    );
  });
}

/** The meetings of the only body that is a series. Beside a few loose meetings, or in a volume, one meeting is enough. */
function mainBody(bodies: readonly Group[], loose: Group): Set<Signature> {
  const isOnly = bodies.length === 1 && (loose.length < rules.series || loose.some(({ volume }) => volume !== null));
  const [only, second] = isOnly ? bodies : bodies.filter((group) => group.length >= rules.series);
  return new Set(second === undefined ? only : []);
}

/** The bodies of an organization share a template, so it decides only where there is one body to choose. */
function matchOf(pair: Match['pair'], isOnlyBody: boolean): Match[] {
  const { sameMembers, sameTemplate, isCopy, strength } = evidenceOf(...pair);
  if (!sameMembers && !isCopy && !(sameTemplate && isOnlyBody)) return [];
  return [{ pair, strength, reason: `no name, ${sameMembers ? 'same members' : 'same template'}` }];
}

/** `2024-03_board.pdf` belongs to the body that has nearly all files of that pattern. Any other evidence goes first. */
function byFileName(bodies: readonly Group[], loose: Group): Match[] {
  const files = bodies.flatMap((body) =>
    body.filter(({ opensFile }) => opensFile).map((meeting) => ({ body, meeting })),
  );
  const byPattern = Map.groupBy(files, ({ meeting }) => fileNamePattern(meeting.fileName));
  byPattern.delete('');
  const hosts = new Map(
    [...byPattern].map(([pattern, alike]) => {
      const needed = Math.max(2, rules.fileNamePart * alike.length);
      return [pattern, [...Map.groupBy(alike, ({ body }) => body).values()].find(({ length }) => length >= needed)];
    }),
  );
  return loose.flatMap((meeting): Match[] => {
    const host = meeting.opensFile ? hosts.get(fileNamePattern(meeting.fileName))?.[0]?.meeting : undefined;
    return host === undefined ? [] : [{ pair: [host, meeting], strength: -1, reason: 'no name, file named alike' }];
  });
}

/** Groups that print a kind of meeting ("Regular Meeting", "Special Meeting") are one body. Each other series is one too. */
function withoutName(
  groups: readonly Signature[][],
  outliers: ReadonlySet<Signature>,
  reasons: Reasons,
): Signature[][] {
  const printsKind = (meeting: Signature): boolean => meeting.body !== null && !outliers.has(meeting);
  const { kinds = [], others = [] } = Object.groupBy(groups, (group) => (group.some(printsKind) ? 'kinds' : 'others'));
  const bodies = [kinds.flat(), ...others.filter(({ length }) => length >= rules.series)];
  for (const { id, body } of bodies.flat())
    if (body === null && !reasons.has(id)) reasons.set(id, 'no name, same series');
  return bodies.filter(({ length }) => length > 0);
}
