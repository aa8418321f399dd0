// Detects which reading of a measure an item is.
//
//   4. Ordinance 2024-07, a new fire engine – FIRST READING        Moved to approve on second reading …
import { type Cue, cuesIn } from '#extractors/assemble/details/words.ts';
import { fold } from '#extractors/text/folding.ts';
import { phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Item } from '#schemas/record.ts';
import { memoised } from '../memoised.ts';
import { adopted } from '../outcomes.ts';
import { wordList } from '../word-lists.ts';

const lists = ['firstReading', 'secondReading', 'lastReading'] as const;
const matcherOf = memoised((language) => phraseMatcher(lists.map((list, at) => [at + 1, wordList(list, language)])));

/** The readings that a folded text names, in printed order. */
export function readingsIn(folded: string, language: string): Cue<number>[] {
  return cuesIn(matcherOf(language), folded, { start: 0, end: folded.length });
}

/** The reading that the title names. Otherwise the highest of the adopted decisions, of any decision, or that of the parent. */
export function readingOf({ title, decisions, parent }: Item, items: readonly Item[], language: string): number | null {
  // After the reading that is held, a motion often schedules the next.
  const readingIn = (text = ''): number => readingsIn(fold(text), language)[0]?.meaning ?? 0;
  const ofDecisions = (chosen: Item['decisions']): number[] =>
    chosen.map(({ text, operative = [] }) => readingIn([text, ...operative.map((point) => point.text)].join('. ')));
  return (
    readingIn(title) ||
    Math.max(0, ...ofDecisions(decisions.filter(({ outcome }) => adopted.includes(outcome)))) ||
    Math.max(0, ...ofDecisions(decisions)) ||
    (decisions.length > 0 && parent !== null && readingIn(items.find(({ id }) => id === parent)?.title)) ||
    null
  );
}
