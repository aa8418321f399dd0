// Takes a delivery for one organization, unless its series clearly show several.
import { mostFrequent } from '../frequency.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { withBareMinutes } from './bare-minutes.ts';
import { groupsByName, printedWords } from './bodies.ts';
import { inOrder, type Match, mergeGroups, type Reasons } from './clusters.ts';
import { evidenceOf, haveSameText, mayBeSameBody, sampleOf, shareMembers } from './evidence.ts';
import { type FolderOf, parentOf, seriesAmong } from './folders.ts';
import { isKindOfMeeting } from './name-similarity.ts';
import { hasOrganization, keyOf } from './organization-names.ts';
import { groupOrganizations } from './organizations.ts';
import { areAlike, areDistinct, isCloserTo, isLoneBoard, type Profile, profileOf } from './profiles.ts';

type Group = readonly Signature[];

/** True if a user has said that the two are not of one organization. `byDefault` says that only their delivery joins them. */
export type AreSeparated = (one: Group, other: Group, byDefault?: boolean) => boolean;

const longRun = 2 * rules.sampledMeetings;

const deliveryReason = 'same delivery';

/** The folders of series are compared as wholes, and only the other meetings one by one. */
export function organizationsOf(
  meetings: Group,
  folderOf: FolderOf,
  areSeparated: AreSeparated,
  reasons: Reasons,
): Group[] {
  const folders = seriesFolders(meetings, folderOf, areSeparated);
  const joined = withoutCopies(joinDelivered(folders, folderOf, areSeparated, new Map()), meetings);
  const inFolders = new Set(joined.flat());
  const loose = meetings.filter((meeting) => !inFolders.has(meeting));
  if (joined.length === 1 && loose.length === 0) return joined;
  const runs = longRuns(loose);
  const inRuns = new Set(runs.flat());
  // Within one organization, only a folder of the same body can tell more about a loose meeting.
  const names = Array.from(Map.groupBy(loose, ({ body }) => body).values(), ([first]) => first ?? []).flat();
  const isRelevant = (sample: Group): boolean =>
    joined.length > 1 || sample.some((one) => one.body !== null && names.some((other) => mayBeSameBody(one, other)));
  const samples = new Set([
    ...loose.filter((meeting) => !inRuns.has(meeting)),
    ...runs.flatMap(sampleOf),
    ...folders.map(sampleOf).filter(isRelevant).flat(),
  ]);
  const found: Reasons = new Map();
  const linked = groupOrganizations(
    meetings.filter((meeting) => samples.has(meeting)),
    found,
  );
  for (const [id, reason] of loose.map(({ id }) => [id, found.get(id)] as const)) if (reason) reasons.set(id, reason);
  const groups = joinDelivered(withLinks([...joined, ...runs], linked, areSeparated), folderOf, areSeparated, reasons);
  const whole = withBareMinutes(
    withNamedCopies(groups, areSeparated),
    folderOf,
    (bare, host) => !areSeparated(bare, host, true),
  );
  for (const { id } of whole.moved) reasons.set(id, deliveryReason);
  return whole.groups;
}

/** The meetings of each folder that holds the series of one organization, if the delivery is arranged by body. */
function seriesFolders(meetings: Group, folderOf: FolderOf, areSeparated: AreSeparated): Group[] {
  const wordsOf = printedWords(null);
  const folders = [...Map.groupBy(meetings, folderOf)].flatMap(([folder, own]) => {
    const named = folder === '' ? [] : own.filter(({ body }) => body !== null && !isKindOfMeeting(body));
    const series = seriesAmong(groupsByName(named, wordsOf), wordsOf);
    const isSmall = folder !== '' && own.length < rules.series;
    return series.length > 0 || isSmall ? { own, series: series.flat() } : [];
  });
  const names = new Set(folders.flatMap(({ series: [first] }) => (first ? wordsOf(first).join() : [])));
  if (names.size < 2) return [];
  return folders.flatMap(({ own, series }) => {
    const isOfSeries = new Set(series);
    const parts = Map.groupBy(own, (one) => `${one.language} ${keyOf(one)} ${isOfSeries.has(one) ? '' : wordsOf(one)}`);
    const profiles = Array.from(parts.values(), profileOf).sort(
      (one, other) => other.meetings.length - one.meetings.length,
    );
    const leading = [profiles[0], profiles.find(({ name }) => name !== null)].flatMap((profile) => profile ?? []);
    const foreign = profiles.filter((part) =>
      leading.some(
        (main) => part !== main && (areDistinct(part, main, true) || areSeparated(part.meetings, main.meetings)),
      ),
    );
    const excluded = new Set(foreign.flatMap((part) => part.meetings));
    return excluded.size > rules.outvotedPart * own.length ? [] : [own.filter((one) => !excluded.has(one))];
  });
}

/** Leaves out the meetings with a copy outside their group. Only versions in one organization share their masks. */
function withoutCopies(groups: readonly Group[], meetings: Group): Group[] {
  const groupOf = new Map(groups.flatMap((group) => group.map((meeting) => [meeting, group] as const)));
  const byDate = Map.groupBy(meetings, ({ date }) => date);
  byDate.delete(null);
  const areCopies = (one: Signature, other: Signature): boolean => {
    if (groupOf.get(one) === groupOf.get(other) || keyOf(one) !== keyOf(other) || !mayBeSameBody(one, other))
      return false;
    const { isCopy, otherMembers } = evidenceOf(one, other);
    return isCopy && !otherMembers;
  };
  return groups
    .map((group) => group.filter((one) => !byDate.get(one.date)?.some((other) => areCopies(one, other))))
    .filter(({ length }) => length > 0);
}

/** For the same reason, a meeting that names no organization follows its copy that names one. */
function withNamedCopies(groups: readonly Group[], areSeparated: AreSeparated): Group[] {
  const placed = groups.flatMap((group) => group.map((meeting) => ({ meeting, group })));
  const named = Map.groupBy(placed, ({ meeting }) => (hasOrganization(meeting) ? meeting.date : null));
  named.delete(null);
  const homeOf = ({ meeting, group }: (typeof placed)[number]): Group => {
    const others = hasOrganization(meeting) ? [] : (named.get(meeting.date) ?? []);
    const isCopy = (other: Signature): boolean => mayBeSameBody(meeting, other) && haveSameText(meeting, other);
    const home = others.find((other) => other.group !== group && isCopy(other.meeting))?.group;
    const isAtHome = (): boolean => others.some((other) => other.group === group && isCopy(other.meeting));
    return home && !isAtHome() && !areSeparated([meeting], home) ? home : group;
  };
  return Array.from(Map.groupBy(placed, homeOf).values(), (own) => own.map(({ meeting }) => meeting).sort(inOrder));
}

/** Meetings that print the same names and follow each other with shared members. A sample can stand for a long run. */
function longRuns(meetings: Group): Group[] {
  const isLong = ({ length }: Group): boolean => length > longRun;
  const namesakes = Map.groupBy(meetings, (meeting) => `${keyOf(meeting)} ${meeting.body?.toLowerCase()}`);
  return [...namesakes.values()].filter(isLong).flatMap((same) => {
    const runOf = new Map<Signature, Signature>();
    for (const [at, meeting] of same.entries()) {
      const earlier = same
        .slice(Math.max(0, at - rules.neighbours), at)
        .findLast((other) => shareMembers(meeting, other));
      runOf.set(meeting, (earlier && runOf.get(earlier)) ?? meeting);
    }
    return [...Map.groupBy(same, (meeting) => runOf.get(meeting)).values()].filter(isLong);
  });
}

/** `linked` are the groups of the loose meetings and of samples from the folders. A folder goes with most of its sample. */
function withLinks(folders: readonly Group[], linked: readonly Group[], areSeparated: AreSeparated): Group[] {
  if (folders.length === 0) return [...linked];
  const folderOf = new Map(folders.flatMap((folder) => folder.map((meeting) => [meeting, folder] as const)));
  const shares = linked
    .flatMap((group) =>
      Array.from(
        Map.groupBy(group, (one) => folderOf.get(one)),
        ([folder, meetings]) => ({ group, folder, meetings }),
      ),
    )
    .sort((one, other) => other.meetings.length - one.meetings.length);
  const largest = new Map(shares.toReversed().map((share) => [share.folder, share]));
  const matches = [...Map.groupBy(shares, ({ group }) => group).values()].flatMap((own) => {
    const host = own.find(({ folder }) => folder !== undefined);
    return own.flatMap((share): Match[] => {
      const [one, other] = [host?.meetings[0], share.meetings[0]];
      const isMain = share.folder === undefined || [host, share].every((each) => largest.get(each?.folder) === each);
      return one && other && isMain ? [{ pair: [one, other], strength: 0, reason: '' }] : [];
    });
  });
  const loose = shares.flatMap(({ folder, meetings }) => (folder === undefined ? [meetings] : []));
  return mergeGroups([...folders, ...loose], matches, { nameOf: (group) => group, conflicts: areSeparated }, new Map());
}

/** Joins the groups below each folder, the deepest first, so that a folder may hold one of several organizations. */
function joinDelivered(
  groups: readonly Group[],
  folderOf: FolderOf,
  areSeparated: AreSeparated,
  reasons: Reasons,
): Group[] {
  const depthOf = (folder: string): number => (folder === '' ? 0 : folder.split('/').length);
  let placed = groups.map((group) => ({
    folder: mostFrequent(group.map(folderOf), ''),
    profiles: [profileOf(group)] as Cluster,
  }));
  for (let depth = Math.max(0, ...new Set(placed.map(({ folder }) => depthOf(folder)))); depth >= 0; depth -= 1)
    placed = [...Map.groupBy(placed, ({ folder }) => folder)].flatMap(([folder, own]) => {
      if (depthOf(folder) < depth) return own;
      const joined = joinCompatible(
        own.map(({ profiles }) => profiles),
        areSeparated,
        reasons,
      );
      return joined.map((profiles) => ({ folder: parentOf(folder), profiles }));
    });
  return placed.map(({ profiles }) => profiles.flatMap(({ meetings }) => meetings).sort(inOrder));
}

type Cluster = readonly Profile[];

const sizeOf = (cluster: Cluster): number => cluster.reduce((sum, { meetings }) => sum + meetings.length, 0);

const hasName = (cluster: Cluster): boolean => cluster.some(({ name }) => name !== null);

/** Where more than a few series are clearly of other organizations, this is a collection, and the rest could be anyone's. */
function joinCompatible(
  clusters: readonly Cluster[],
  areSeparated: AreSeparated,
  reasons: Reasons,
): readonly Cluster[] {
  const [first, ...rest] = clusters.toSorted((one, other) => sizeOf(other) - sizeOf(one));
  if (first === undefined) return clusters;
  const isSeries = (cluster: Cluster): boolean => sizeOf(cluster) >= rules.series;
  const main = [...first];
  const apart: Cluster[] = [];
  const joining: Cluster[] = [];
  const series = clusters.filter(isSeries).flat();
  const [one, other, third] = series;
  if (one && other && !third && isLoneBoard(one, other)) return clusters;
  const allowed = rules.outvotedPart * clusters.filter(isSeries).length;
  // A few files without a name may just list nobody.
  const isEvidence = (cluster: Cluster): boolean =>
    hasName(cluster) || sizeOf(cluster) > rules.namingPart * sizeOf(first);
  for (const cluster of rest) {
    const differs = (own: Profile): boolean =>
      main.some((known) => areDistinct(own, known, false) || areSeparated(own.meetings, known.meetings, true));
    // A file or two must neither name a whole archive nor lose their own name in it.
    const isOnlyName = !isSeries(cluster) && hasName(cluster) && !hasName(main);
    const hasSign = isSeries(first) || cluster.some((own) => main.some((known) => areAlike(own, known)));
    if (!isOnlyName && hasSign && !cluster.some(differs)) {
      joining.push(cluster);
      if (isSeries(cluster) || (!isSeries(first) && main.length < rules.sampledMeetings)) main.push(...cluster);
    } else apart.push(cluster);
    if (isSeries(cluster) && apart.filter(isEvidence).length > allowed) return clusters;
  }
  const neighbours = apart.filter(isSeries).flat();
  const { theirs = [], own = [] } = Object.groupBy(joining, (cluster) =>
    cluster.every((profile) => isCloserTo(neighbours, first, profile)) ? 'theirs' : 'own',
  );
  const whole = [...first, ...own.flat()];
  if (sizeOf(apart.flat()) > rules.outvotedPart * sizeOf(clusters.flat()) && !apart.some(isSeries)) return clusters;
  for (const { meetings } of own.flat())
    for (const { id } of meetings) if (!reasons.has(id)) reasons.set(id, deliveryReason);
  return [whole, ...apart, ...theirs];
}
