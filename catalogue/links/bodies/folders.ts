// Reads the arrangement of a delivery: the folder that each meeting is filed in, and the body whose series that is.
//
//   Library Board/2019/March/…      2019/Library Board/…      Library Board/2019-03-05 Budget hearing/…   → library-board
import { memoised } from '#catalogue/memoised.ts';
import { readFileName } from '../dates/file-names.ts';
import { slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { compareBodies } from './name-similarity.ts';
import { languageOf } from './series.ts';
import type { WordsOf } from './volumes.ts';

type Group = readonly Signature[];

/** Empty for the top of the delivery. */
export type FolderOf = (meeting: Signature) => string;

export const parentOf = (folder: string): string => folder.slice(0, Math.max(0, folder.lastIndexOf('/')));

/** A folder's name counts without its date, so the folders of several years are one. `Ward 2` has no date. */
const undatedIn = memoised((language) =>
  memoised((folder) =>
    folder
      .split('/')
      .map((name) => {
        const { pattern, readings } = readFileName(`${name}.pdf`, language);
        return slug(readings.length > 0 || pattern === '' ? pattern : name);
      })
      .filter(Boolean)
      .join('/'),
  ),
);

/** A folder that holds too few meetings for a series counts as its parent, unless the series lie beside it. */
export function foldersOf(meetings: Group): FolderOf {
  const keyOf = new Map<string, string>();
  const days = new Map<string, Set<string>>();
  for (const [folder, own] of Map.groupBy(meetings, (meeting) => meeting.folder)) {
    const key = undatedIn(languageOf(own))(folder);
    keyOf.set(folder, key);
    for (let above = key; above !== ''; above = parentOf(above)) {
      const known = days.get(above) ?? new Set();
      for (const { date, id } of own) known.add(date ?? id);
      days.set(above, known);
    }
  }
  const isLarge = (key: string): boolean => (days.get(key)?.size ?? 0) >= rules.series;
  const hasSeries = new Set(
    [...Map.groupBy(days.keys(), parentOf)].flatMap(([parent, keys]) => {
      const large = keys.filter(isLarge).length;
      return large > 1 && 2 * large >= keys.length ? parent : [];
    }),
  );
  const lifted = memoised((key): string =>
    key === '' || isLarge(key) || hasSeries.has(parentOf(key)) ? key : lifted(parentOf(key)),
  );
  return ({ folder }) => lifted(keyOf.get(folder) ?? '');
}

const filesIn = (meetings: Group): number => new Set(meetings.map(({ volume, id }) => volume ?? id)).size;

/**
 * Given the meetings of a folder by the name of their body, each in the order of their dates, returns the groups of
 * the body that most files name: the main one, then its shortened, earlier and later names. Empty if there is no such body.
 */
export function seriesAmong(groups: readonly Group[], wordsOf: WordsOf): Group[] {
  const [main, ...others] = groups.toSorted((one, other) => filesIn(other) - filesIn(one));
  if (main === undefined) return [];
  const series = [main];
  for (const group of others) {
    const isShortened = series.some((known) => relationOf(known, group, wordsOf) !== 'different');
    if (isShortened || (group.length >= rules.series && series.every((known) => areConsecutive(known, group))))
      series.push(group);
  }
  return 2 * filesIn(series.flat()) > filesIn(groups.flat()) ? series : [];
}

export function relationOf([one]: Group, [other]: Group, wordsOf: WordsOf): ReturnType<typeof compareBodies> {
  return one && other ? compareBodies(wordsOf(one), wordsOf(other), one.language) : 'different';
}

/** True if one name follows the other. A few meetings may be misdated, or print the old name out of habit. */
export function areConsecutive(one: Group, other: Group): boolean {
  const [first = [], second = []] = [one, other].map((group) => group.flatMap(({ date }) => date ?? []).sort());
  const slack = Math.floor((rules.outvotedPart / 2) * Math.min(first.length, second.length));
  const endsBefore = (earlier: string[], later: string[]): boolean =>
    (earlier.at(-1 - slack) ?? '9') < (later[slack] ?? '');
  return endsBefore(first, second) || endsBefore(second, first);
}
