// Finds the items that handle the same matter, by their words or by a rare title.
//
//   Harbour Committee, 4 March   Mooring fees 2025   "The fees have not changed since …"   Recommended
//   Council, 25 March            Mooring fees 2025   "The fees have not changed since …"   Adopted
//
// Each item chooses the most similar one of every other body, and of its own body's earlier and later meetings. Two that
// choose each other are linked, so a report of this quarter is not joined to that of the last.
import { termsOf } from '../facets/terms.ts';
import { sameRareTitle, sameWords } from '../outcomes.ts';
import { bodyNouns } from './bodies/name-similarity.ts';
import type { ItemIndex, Period } from './business/item-index.ts';
import { type IndexedItem, inOrder, key, keysWith, numberOf } from './business/items.ts';
import { sharedWords, type Wording, wordingOf } from './business/wording.ts';
import { type ItemLink, unrevisedKey } from './cases.ts';
import { nameWords } from './names.ts';
import { rules } from './rules.ts';
import { titleMatch } from './titles.ts';

type Index = Pick<ItemIndex, 'withKey' | 'withTitle' | 'wordingOf'>;

/** Each day between two items weighs like this much of their text, so that the nearer of two equal ones is chosen. */
const costOfDay = 0.002;

export const around = (day: number, days: number): Period => [day - days, day + days];

/** More items than this have a phrase only if it is part of their template. */
const maxHolders = 40;

export const sharingPhrase = (index: Index, item: IndexedItem, day: number, most = Infinity): IndexedItem[] =>
  keysWith(item, key.phrase).flatMap((name) => {
    const holders = [...index.withKey(name, around(day, rules.proposalDays)).take(most + 1)];
    return holders.length > most ? [] : holders;
  });

/** Whatever this reads of other items, `business/reach.ts` must follow the other way. */
export function choicesOf(index: Index, item: IndexedItem): ItemLink[] {
  const { day } = item;
  if (day === null || item.bodyId === null || item.isFormal) return [];
  const daysTo = (other: IndexedItem): number => Math.abs(Number(other.day) - day);
  const isShort = index.wordingOf(item).length < rules.paperWords;
  const series = isShort ? 2 : rules.series;
  const titled = withRareTitle(index, item, series).filter((other) => daysTo(other) <= rules.proposalDays);
  const near = new Set([item, ...titled, ...sharingPhrase(index, item, day, maxHolders)]);
  const possible = inOrder([...near].filter((other) => mayBeOneMatter(item, other)));
  if (possible.length === 0) return [];
  const similarities = new Map([...near].map((other) => [other, similarityOf(index, item, other)]));
  const standing = standingSimilarity(similarities, series);
  const scored = possible.flatMap((other) => {
    const similarity = similarities.get(other);
    const byWords =
      similarity !== undefined &&
      (!isShort || titled.includes(other)) &&
      similarity > standing + rules.wordsMargin &&
      hasSameWords(index, item, other, similarity);
    const byTitle = titled.includes(other) && isTitleEnough(index, item, other, similarity);
    const score = (similarity ?? titleMatch(item, other)) - costOfDay * daysTo(other);
    return byWords || byTitle ? [{ other, score, reason: byWords ? sameWords : sameRareTitle }] : [];
  });
  const groups = Map.groupBy(scored, ({ other }) =>
    other.bodyId === item.bodyId ? Number(other.day) > day : other.bodyId,
  );
  return Array.from(groups.values(), (own) => {
    const { other, reason } = own.reduce((best, each) => (each.score > best.score ? each : best));
    return { from: item.id, to: other.id, reason };
  });
}

/** The links from an item to those that have chosen it too. */
export function textLinks(index: ItemIndex, id: string): ItemLink[] {
  const choices = index.stepsOf(id).filter(({ kind }) => kind === 'text');
  const choosing = new Set(choices.map(({ from }) => from));
  return choices.filter(({ from, to }) => from === id && choosing.has(to));
}

function mayBeOneMatter(item: IndexedItem, other: IndexedItem): boolean {
  const [own, others] = [numberOf(item), numberOf(other)];
  return (
    other.bodyId !== null &&
    (other.bodyId !== item.bodyId || other.day !== item.day) &&
    other.meeting !== item.meeting &&
    other.separated === item.separated &&
    (own === null || others === null || unrevisedKey(own) === unrevisedKey(others)) &&
    (item.measure === null || other.measure === null || item.measure === other.measure)
  );
}

/** The Jaccard index of their words. Undefined if one has too few. */
function similarityOf(index: Index, item: IndexedItem, other: IndexedItem): number | undefined {
  const [own, others] = [index.wordingOf(item), index.wordingOf(other)];
  if (Math.min(own.length, others.length) < rules.comparedWords) return undefined;
  const shared = sharedWords(own, others);
  return shared / (own.length + others.length - shared);
}

/** A postponed item comes back with its title and text, which does not make those standing ones. */
const isHandled = ({ effect }: IndexedItem): boolean => effect !== 'defers';

/** How much of an item's text one body prints at a series of meetings. That much proves nothing. */
function standingSimilarity(similarities: ReadonlyMap<IndexedItem, number | undefined>, series: number): number {
  const meetings = new Map<string | null, Set<string>>();
  const ranked = [...similarities].sort(([, one = 0], [, other = 0]) => other - one);
  const last = ranked.find(
    ([each]) => isHandled(each) && meetings.getOrInsert(each.bodyId, new Set()).add(each.meeting).size >= series,
  );
  return last?.[1] ?? 0;
}

/** The items with its title. None if a body has that at a series of meetings, or its own body in another year. */
function withRareTitle(index: Index, item: IndexedItem, series: number): IndexedItem[] {
  const [meetings, found] = [new Map<string | null, Set<string>>(), [] as IndexedItem[]];
  for (const other of index.withTitle(item, around(Number(item.day), rules.routineDays))) {
    if (other.isFormal) continue;
    found.push(other);
    if (!isHandled(other)) continue;
    const isAnnual =
      other.bodyId === item.bodyId && Math.abs(Number(other.day) - Number(item.day)) > rules.proposalDays;
    if (isAnnual || meetings.getOrInsert(other.bodyId, new Set()).add(other.meeting).size >= series) return [];
  }
  return found;
}

/** Two papers on one template differ in their titles: neither mentions the other's street or applicant. */
function hasSameWords(index: Index, item: IndexedItem, other: IndexedItem, similarity: number): boolean {
  const isNamedIn = ({ title }: IndexedItem, text: Wording): boolean => {
    const words = wordingOf(title);
    return words.length - sharedWords(words, text) <= Math.floor(words.length / rules.titleWordsPerSlip);
  };
  return (
    similarity >= (item.bodyId === other.bodyId ? rules.repeatedWords : rules.sameWords) &&
    !(namesAnotherBody(item, other) && namesAnotherBody(other, item)) &&
    (isNamedIn(item, index.wordingOf(other)) || isNamedIn(other, index.wordingOf(item)))
  );
}

/** Each committee may get its own edition of a paper: "Budget of the Harbour Committee". */
function namesAnotherBody(item: IndexedItem, other: IndexedItem): boolean {
  const own = nameWords(item.title);
  const added = new Set(own).difference(new Set(nameWords(other.title)));
  // The noun may be a word by itself, which both titles then have.
  return bodyNouns(own.filter((word, at) => added.has(word) || added.has(own[at - 1] ?? ''))).length > 0;
}

/** Every committee may have its "Applications" or "Work programme", and a closed item may have a stock title. */
function isTitleEnough(index: Index, item: IndexedItem, other: IndexedItem, similarity: number | undefined): boolean {
  if (item.isClosed || other.isClosed || item.bodyId === other.bodyId) return false;
  if (numberOf(item) !== null && numberOf(other) !== null) return true;
  if (similarity !== undefined) {
    const [own, others] = [index.wordingOf(item), index.wordingOf(other)];
    const contained = sharedWords(own, others) / Math.min(own.length, others.length);
    return similarity >= rules.relatedWords || contained >= rules.containedWords;
  }
  const terms = Math.min(...[item, other].map(({ title, language }) => termsOf(title, language).length));
  return terms >= rules.specificTitle + Number(item.isGoverning === other.isGoverning);
}
