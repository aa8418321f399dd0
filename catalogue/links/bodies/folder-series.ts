// Files the meetings of a folder under the body whose series it is, whatever that body was called at the time.
import { stemOf } from '#catalogue/search/stems.ts';
import { slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { type Match, mergeGroups, type Reasons } from './clusters.ts';
import { evidenceNear } from './evidence.ts';
import { areConsecutive, type FolderOf, relationOf, seriesAmong } from './folders.ts';
import { hasBodyNoun, isAssembly, topicWords } from './name-similarity.ts';
import { type EditsOf, mayJoin, type WordsOf } from './volumes.ts';

type Group = readonly Signature[];

export const folderReason = 'same folder';

/** A meeting of the body whose series a folder is, and whether hardly any file there is of another body. */
export interface Host {
  readonly meeting: Signature;
  /** The meetings of the folder under its main name. */
  readonly series: Group;
  readonly isSole: boolean;
}

interface Filed {
  readonly bodies: Signature[][];
  /** By folder. */
  readonly hosts: ReadonlyMap<string, Host>;
}

/** A body that has most of its meetings elsewhere stays as it is: its file was put into the wrong folder. */
export function joinByFolder(
  bodies: readonly Group[],
  folderOf: FolderOf,
  wordsOf: WordsOf,
  editsOf: EditsOf,
  reasons: Reasons,
): Filed {
  const parts = bodies.flatMap((body) =>
    Array.from(Map.groupBy(body, folderOf), ([folder, meetings]) => ({ folder, meetings, body })),
  );
  const matches: Match[] = [];
  const hosts = new Map<string, Host>();
  for (const [folder, own] of Map.groupBy(parts, (part) => part.folder)) {
    const series =
      folder === ''
        ? []
        : seriesAmong(
            own.map(({ meetings }) => meetings),
            wordsOf,
          );
    const [main = []] = series;
    const [host] = main;
    if (host === undefined) continue;
    const { joining = [], rest = [] } = Object.groupBy(
      own.filter(({ meetings }) => meetings !== main),
      ({ meetings, body }) =>
        2 * meetings.length > body.length && mayJoin(editsOf, body, main) && isOfSeries(meetings, series, wordsOf)
          ? 'joining'
          : 'rest',
    );
    for (const {
      meetings: [first = host],
    } of joining)
      matches.push({ pair: [host, first], strength: 0, reason: folderReason });
    const count = (some: typeof own): number => some.reduce((sum, { meetings }) => sum + meetings.length, 0);
    hosts.set(folder, { meeting: host, series: main, isSole: count(rest) <= (1 - rules.fileNamePart) * count(own) });
  }
  const nameOf = (group: Group): true | null => group.some(({ supplied }) => supplied.body) || null;
  return { bodies: mergeGroups(bodies, matches, { nameOf, conflicts: () => true }, reasons), hosts };
}

function isOfSeries(group: Group, series: readonly Group[], wordsOf: WordsOf): boolean {
  const others = series.filter((known) => known !== group);
  const all = others.flat();
  const [first, host] = [group[0], all[0]];
  if (!first || !host || isAssembly(first.body ?? '') !== isAssembly(host.body ?? '')) return false;
  // Two bodies can meet on one day, often with the same members.
  const days = new Set(all.map(({ date }) => date));
  const meetsBeside = 2 * group.filter(({ date }) => date !== null && days.has(date)).length > group.length;
  const evidence = evidenceNear(group, all);
  const hasOtherMembers = evidence.some((one) => one.otherMembers) && !evidence.some((one) => one.sharesMembers);
  const hasSameMembers = evidence.some(({ sameMembers }) => sameMembers);
  const topicOf = ([one]: Group): Set<string> =>
    new Set(topicWords(one ? wordsOf(one) : []).map((word) => stemOf(word, first.language)));
  const sharesTopic = others.some((known) => !topicOf(known).isDisjointFrom(topicOf(group)));
  const isSeries = group.length >= rules.series;
  if (!isSeries && group.some(({ isBodyConfirmed }) => isBodyConfirmed)) return false;
  if (others.every((known) => areConsecutive(known, group))) {
    // "School Building Committee" and "Library Building Committee" are two bodies, if their members differ too.
    const isSister = (known: Group): boolean =>
      !topicOf(known).isSubsetOf(topicOf(group)) && !topicOf(known).isSupersetOf(topicOf(group));
    if (sharesTopic && !(hasOtherMembers && others.every(isSister))) return true;
    // A wholly new name of a body needs the old members. Any other text is more likely a misread heading.
    const namesTwo = [first, host].every(({ body }) => hasBodyNoun(body ?? ''));
    if (isSeries && (namesTwo ? evidence.some(({ sharesMembers }) => sharesMembers) : !hasOtherMembers)) return true;
  }
  const isRare = group.length <= Math.max(rules.rareName, rules.namingPart * all.length);
  if (others.some((known) => relationOf(known, group, wordsOf) !== 'different'))
    return (isRare && sharesTopic) || (!meetsBeside && (hasSameMembers || (isRare && !hasOtherMembers)));
  if (meetsBeside || !isRare) return false;
  // A rare name is taken from the text. One of a body counts if it recurs, or if the meeting shows other people.
  if (!hasBodyNoun(first.body ?? '')) return !hasOtherMembers;
  // Committees can share all members, so the folder must name its own body: "LibraryBoard", unlike "Minutes".
  const namesHost = topicWords(wordsOf(host)).some(
    (word) => word.length >= rules.minFuzzyWord && slug(host.folder).includes(word),
  );
  return !isSeries && hasSameMembers && namesHost;
}
