// Joins to a series the files that neither their members nor their template link to it, such as those of a new secretary.
//
// Each sign is weak, so a file needs two, they must point to one series only, and nothing may contradict them.
// Where the archive has several organizations, they must also be signs that two of them would not share by chance.
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { type Match, mergeGroups, type Reasons } from './clusters.ts';
import { fileNamePattern, fileNameShape, isDistinctive } from './file-names.ts';
import { hasOrganization } from './organization-names.ts';
import { haveOtherMembers, type Series, seriesOf, shareSomeMembers } from './series.ts';

interface Group extends Series {
  readonly isNamed: boolean;
  readonly signs: ReadonlyMap<string, string>;
}

export function joinStrays(groups: readonly Signature[][], reasons: Reasons): Signature[][] {
  const summaries = groups.map(groupOf).sort((one, other) => other.meetings.length - one.meetings.length);
  const languages = archiveLanguages(summaries);
  const hasNeighbours = neighbourTest(summaries);
  const hostsBySign = new Map<string, Group[]>();
  const matches: Match[] = [];
  for (const group of summaries) {
    const candidates = [...group.signs.keys()].flatMap((sign) => {
      const hosts = hostsBySign.get(sign) ?? [];
      return hosts.length > rules.commonSign ? [] : hosts;
    });
    const [host, second] = [...new Set(candidates)].filter(
      (candidate) => belongsTo(group, candidate) && (isSurelyOf(group, candidate) || !hasNeighbours(candidate)),
    );
    const [one, other] = [host?.meetings[0], group.meetings[0]];
    if (host && !second && one && other)
      matches.push({
        pair: [one, other],
        strength: group.meetings.length,
        reason: sharedSigns(group, host).join(', '),
      });
    else if (group.meetings.length >= rules.series && languages.has(group.language))
      for (const sign of group.signs.keys()) {
        const hosts = hostsBySign.getOrInsert(sign, []);
        hosts.push(group);
      }
  }
  const nameOf = (meetings: readonly Signature[]): true | null => isNamed(meetings) || null;
  return mergeGroups(groups, matches, { nameOf, conflicts: () => true }, reasons);
}

/** A few misread names in a long series do not name it. */
function isNamed(meetings: readonly Signature[]): boolean {
  const named = meetings.filter(hasOrganization);
  const needed = meetings.length <= rules.series ? 1 : Math.max(2, rules.namingPart * meetings.length);
  return named.length >= needed || named.some(({ supplied }) => supplied.organization);
}

function groupOf(meetings: readonly Signature[]): Group {
  const series = seriesOf(meetings);
  const signs = new Map(Array.from(series.bodies, (body) => [`body ${body}`, 'same body']));
  for (const { fileName } of meetings) {
    if (fileNameShape(fileName) !== '') signs.set(`shape ${fileNameShape(fileName)}`, 'file numbered alike');
    if (fileNamePattern(fileName) !== '') signs.set(`words ${fileNamePattern(fileName)}`, 'file named alike');
  }
  return { ...series, isNamed: isNamed(meetings), signs };
}

/** The languages in which most meetings belong to a series. In a collection of unrelated minutes, weak signs are chance. */
function archiveLanguages(groups: readonly Group[]): Set<string> {
  const balance = new Map<string, number>();
  for (const { language, meetings } of groups)
    balance.set(language, (balance.get(language) ?? 0) + (meetings.length >= rules.series ? 1 : -1) * meetings.length);
  return new Set([...balance].flatMap(([language, surplus]) => (surplus >= 0 ? language : [])));
}

function belongsTo(stray: Group, host: Group): boolean {
  if ((stray.isNamed && host.isNamed) || ![host.language, 'und'].includes(stray.language)) return false;
  const signs = sharedSigns(stray, host);
  // A stray with a name would give it to the whole series.
  if (stray.isNamed && !signs.includes(knownMembers)) return false;
  return signs.length >= 2 && !haveOtherMembers(stray, host);
}

/** True for a series if the archive has another organization in its language. */
function neighbourTest(groups: readonly Group[]): (host: Group) => boolean {
  const series = Map.groupBy(
    groups.filter(({ meetings }) => meetings.length >= rules.series),
    ({ language }) => language,
  );
  const known = new Map<Group, boolean>();
  return (host) => {
    const all = series.get(host.language) ?? [];
    const hasNeighbours =
      known.get(host) ??
      (all.filter((each) => each.isNamed).length > 1 || all.some((each) => haveOtherMembers(each, host)));
    known.set(host, hasNeighbours);
    return hasNeighbours;
  };
}

/** Digits from which a file name holds a whole date, which organizations write in many ways. */
const dateDigits = 6;

/** Any association may have a `General meeting 2020.pdf`, but few have a `2020 Elmwood.pdf`, or a `200305_board.pdf` in that folder. */
function isSurelyOf(stray: Group, host: Group): boolean {
  const folders = new Set(host.meetings.map(({ folder }) => folder));
  const isNamedAlike = ({ fileName, folder }: Signature): boolean => {
    const [pattern, shape] = [fileNamePattern(fileName), fileNameShape(fileName)];
    const hasSameDateFormat = host.signs.has(`shape ${shape}`) && shape.split('0').length > dateDigits;
    return host.signs.has(`words ${pattern}`) && (isDistinctive(pattern) || (hasSameDateFormat && folders.has(folder)));
  };
  return shareSomeMembers(stray, host) || stray.meetings.some(isNamedAlike);
}

const knownMembers = 'some shared members';

function sharedSigns(stray: Group, host: Group): string[] {
  const signs = new Set([...stray.signs].flatMap(([sign, reason]) => (host.signs.has(sign) ? reason : [])));
  if (shareSomeMembers(stray, host)) signs.add(knownMembers);
  return [...signs].sort();
}
