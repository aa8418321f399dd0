// Groups the meetings of one organization into bodies.
import { memoised } from '#catalogue/memoised.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { type Match, mergeGroups, type Naming, type Reasons } from './clusters.ts';
import { evidenceOf, sampleOf } from './evidence.ts';
import { joinByFolder } from './folder-series.ts';
import type { FolderOf } from './folders.ts';
import {
  bodyName,
  compareBodies,
  hasBodyNoun,
  initialsOf,
  isKindOfMeeting,
  organizationKey,
  stemmed,
} from './name-similarity.ts';
import { joinSeries } from './same-series.ts';
import { languageOf, overlapInTime } from './series.ts';
import { placeUnnamed } from './unnamed-meetings.ts';
import { type EditsOf, sameBodies, type WordsOf } from './volumes.ts';

/** A meeting that names no body and fits none is left out. */
export function groupBodies(
  meetings: readonly Signature[],
  organization: string | null,
  reasons: Reasons,
  editsOf: EditsOf,
  folderOf: FolderOf,
): Signature[][] {
  const printed = printedWords(organization);
  const respelled = volumeSpellings(meetings, printed, editsOf);
  for (const { id } of respelled.keys()) reasons.set(id, 'similar name, same volume');
  const wordsOf: WordsOf = (meeting) => respelled.get(meeting) ?? printed(meeting);
  // "Elm Rowing Club Meeting" and "ERC Meeting" name no body, unless the club calls a whole series so.
  const own = [organizationKey(organization ?? ''), initialsOf(organization ?? '')];
  const parent = new Set(
    meetings.filter((meeting) => own.includes(wordsOf(meeting).join('')) && !hasBodyNoun(meeting.body ?? '')),
  );
  if (parent.size > rules.namingPart * meetings.length) parent.clear();
  const isNamed = (meeting: Signature): boolean =>
    wordsOf(meeting).length > 0 &&
    (meeting.supplied.body || !(isKindOfMeeting(meeting.body ?? '') || parent.has(meeting)));
  const named = groupsByName(meetings.filter(isNamed), wordsOf);
  const naming: Naming<Signature> = {
    nameOf: (group) => group.find(({ supplied }) => supplied.body) ?? group[0] ?? null,
    conflicts: (one, other) =>
      (one.supplied.body && other.supplied.body) ||
      compareBodies(wordsOf(one), wordsOf(other), one.language) === 'different',
  };
  const matches = relatedNames(named, wordsOf).flatMap(([one, other]) => similarNames(one, other, wordsOf));
  const unnamed = meetings.filter((meeting) => !isNamed(meeting));
  const { bodies, hosts } = joinByFolder(
    mergeGroups(named, matches, naming, reasons),
    folderOf,
    wordsOf,
    editsOf,
    reasons,
  );
  const series = joinSeries(bodies, organization, wordsOf, editsOf, reasons);
  return placeUnnamed(series, unnamed, reasons, editsOf, (one) => hosts.get(folderOf(one)));
}

export function printedWords(organization: string | null): WordsOf {
  const cached = memoised((body) => bodyName(body, organization));
  return ({ body }) => cached(body ?? '');
}

/** For meetings with a less frequent spelling of their body, the most frequent one of their volume. */
function volumeSpellings(
  meetings: readonly Signature[],
  wordsOf: WordsOf,
  editsOf: EditsOf,
): Map<Signature, readonly string[]> {
  const bound = meetings.filter((one) => one.volume !== null && !one.supplied.body && wordsOf(one).length > 0);
  const bodies = [...Map.groupBy(bound, ({ volume }) => volume).values()].flatMap((volume) =>
    sameBodies(groupsByName(volume, wordsOf), wordsOf, editsOf),
  );
  return new Map(
    bodies.flatMap(([main, ...others]) => others.flat().map((one) => [one, wordsOf(main?.[0] ?? one)] as const)),
  );
}

/** By stems in the language of most of the meetings, so that a suffixed article makes no difference. */
export function groupsByName(meetings: readonly Signature[], wordsOf: WordsOf): Signature[][] {
  const language = languageOf(meetings);
  const keyOf = memoised((words) => stemmed(words.split(' '), language));
  return [...Map.groupBy(meetings, (meeting) => keyOf(wordsOf(meeting).join(' '))).values()];
}

/**
 * The pairs of groups in which one name may hold all words of the other. A name is looked up by its rarest word, of which
 * a misspelling or an inflection keeps the beginning or the end.
 */
function relatedNames(groups: readonly Signature[][], wordsOf: WordsOf): [Signature[], Signature[]][] {
  const keysOf = (word: string): string[] => [`${word.slice(0, 3)}-`, `-${word.slice(-3)}`];
  const names = groups.map(([first]) => (first ? wordsOf(first) : []));
  const index = Map.groupBy(
    names.flatMap((words, at) => words.flatMap(keysOf).map((key) => ({ key, at }))),
    ({ key }) => key,
  );
  const countOf = (word: string): number => keysOf(word).reduce((sum, key) => sum + (index.get(key)?.length ?? 0), 0);
  const pairs = names.flatMap((words, at) => {
    const [rarest = ''] = words.toSorted((one, other) => countOf(one) - countOf(other));
    const others = keysOf(rarest).flatMap((key) => index.get(key) ?? []);
    return others.flatMap((other) =>
      other.at === at ? [] : Math.max(at, other.at) * groups.length + Math.min(at, other.at),
    );
  });
  return [...new Set(pairs)]
    .sort((one, other) => one - other)
    .map((pair) => [groups[pair % groups.length] ?? [], groups[Math.floor(pair / groups.length)] ?? []]);
}

function similarNames(group: readonly Signature[], others: readonly Signature[], wordsOf: WordsOf): Match[] {
  const [[first], [second]] = [group, others];
  if (first === undefined || second === undefined) return [];
  const relation = compareBodies(wordsOf(first), wordsOf(second), first.language);
  if (relation === 'different') return [];
  // A name that recurs beside the longer one is a body of its own, even with the same members.
  const recurs = Math.min(group.length, others.length) > rules.rareName;
  if (relation === 'shortened' && recurs && overlapInTime(group, others)) return [];
  const pairs = sampleOf(group).flatMap((one) => sampleOf(others).map((other) => [one, other] as const));
  return pairs.flatMap((pair) => {
    const { sameMembers, sharesMembers, sameTemplate, strength } = evidenceOf(...pair);
    const isSame =
      relation === 'variant' ? sharesMembers || sameTemplate : sameMembers && pair[0].date !== pair[1].date;
    return isSame
      ? [{ pair, strength, reason: `similar name, ${sharesMembers ? 'shared members' : 'same template'}` }]
      : [];
  });
}
