// Tells a question from keywords, and makes a search of one.
import type { DatabaseSync } from 'node:sqlite';
import { expandQuery } from './expansion.ts';
import { searchLimits } from './limits.ts';
import { minorWords } from './minor-words.ts';
import { type PartialItems, partialItems, wordsOf } from './partial.ts';
import { parseQuery } from './query-syntax.ts';
import { prepare, type SearchOptions } from './search.ts';

/** So many words are seldom all in one item. */
const questionWords = 4;

/** "Who got the roof?", "hvornår åbnede hallen", "cost of the new bridge". Throws `bad_args` for invalid syntax. */
export function isQuestion(query: string): boolean {
  const { typed } = parseQuery(query);
  const first = typed[0]?.toLowerCase() ?? '';
  const opensQuestion =
    typed.length > 2 && Object.values(minorWords()).some(({ questions }) => questions.includes(first));
  return query.includes('?') || typed.length >= questionWords || opensQuestion;
}

/** Of the weight that the best hit has. */
const goodShare = 3 / 4;

/** The partial matches that may answer a question: those with several of its words, which weigh nearly as much as the best. */
export function nearAnswers(
  db: DatabaseSync,
  question: string,
  options: SearchOptions,
  complete: readonly string[],
): PartialItems {
  const { wanted, items } = partialItems(
    db,
    { ...prepare(db, question, options), complete },
    searchLimits.partialRanked,
  );
  const near = items.filter(({ hasSeveral }) => hasSeveral);
  const best = complete.length > 0 ? 1 : Math.max(...near.map(({ share }) => share));
  return { wanted, items: near.filter(({ share }) => share >= goodShare * best) };
}

const word = /[\p{L}\p{N}][\p{L}\p{N}\p{M}.,'’-]*/gu;
const phrases = /["“„«»]([^"“”„«»]{1,200})["”“«»]/u;

/** Makes a query of a question in ordinary words. A quoted phrase stays whole. Words past the limit are left out. */
export function withoutOperators(question: string): string {
  const terms = question
    .toLowerCase()
    .split(phrases)
    .flatMap((piece, at) => {
      const words = piece.match(word) ?? [];
      return at % 2 === 1 && words.length > 1 ? `"${words.join(' ')}"` : words;
    });
  return terms.slice(0, searchLimits.terms).join(' ');
}

/** The query for the subject of a question: its phrases, and its words without those that any minutes have. */
export function keywordsOf(db: DatabaseSync, question: string): string {
  const all = withoutOperators(question);
  const sought = all === '' ? [] : wordsOf(db, { query: expandQuery(db, parseQuery(all), null), language: null });
  return sought.flatMap(({ role, text }) => (role === 'common' ? [] : text)).join(' ') || all;
}
