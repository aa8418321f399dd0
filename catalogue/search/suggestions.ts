// Corrects typing errors in a query from the vocabulary of the catalogue. A public catalogue has only public words.
import type { DatabaseSync } from 'node:sqlite';
import { DamerauLevenshteinDistance } from 'natural/lib/natural/distance/index.js';
import type { ExpandedQuery } from './expansion.ts';
import { foldWord } from './folding.ts';
import { searchLimits } from './limits.ts';
import { cleanedQuery } from './query-syntax.ts';
import type { Marked } from './snippet.ts';
import { languagesIn } from './vocabulary.ts';

/** The first match of a query under the filters of the search, or null. */
type FirstHit = (query: string) => { readonly title: Marked; readonly snippet: Marked | null } | null;

/** Replaces each word that no item has. Null unless the corrected query has a match. */
export function suggestionFor(
  db: DatabaseSync,
  typed: string,
  { wanted }: ExpandedQuery,
  language: string | null,
  firstHit: FirstHit,
): string | null {
  const corrections = new Map<string, string>();
  for (const { term, isKnown } of wanted.flat()) {
    const [word = ''] = term.words;
    if (term.kind !== 'word' || isKnown || !/^\p{L}+$/u.test(word)) continue;
    const nearest = nearestWord(db, word, language);
    // The vocabulary is folded, so the spelling is taken from a match.
    const hit = nearest === null ? null : firstHit(`"${nearest}"`);
    const [printed] = [hit?.title, hit?.snippet].flatMap(
      (text) => text?.highlights.map((range) => text.text.slice(...range)) ?? [],
    );
    if (printed !== undefined) corrections.set(word, word === word.toLowerCase() ? printed.toLowerCase() : printed);
  }
  if (corrections.size === 0) return null;
  const corrected = cleanedQuery(typed).replaceAll(/[\p{L}\p{N}]+/gu, (word) => corrections.get(word) ?? word);
  return corrected.length <= searchLimits.queryCharacters && firstHit(corrected) ? corrected : null;
}

/** The most frequent word at the smallest edit distance. An inflected form serves if the word itself does not occur. */
function nearestWord(db: DatabaseSync, typed: string, only: string | null): string | null {
  const languages = only === null ? languagesIn(db) : [only];
  for (const find of [withinOneEdit, withinTwoEdits]) {
    const found = languages.flatMap((language) => find(db, foldWord(typed, language), language));
    const [best] = found.sort((one, other) => other.items - one.items || (one.word < other.word ? -1 : 1));
    if (best !== undefined) return best.word;
  }
  return null;
}

interface Word {
  readonly word: string;
  readonly items: number;
}

const alphabet = [...'abcdefghijklmnopqrstuvwxyz'];

function withinOneEdit(db: DatabaseSync, word: string, language: string): Word[] {
  if (word.length < searchLimits.oneEditLetters) return [];
  const edits = Array.from({ length: word.length + 1 }, (_, at) => {
    const [head, tail] = [word.slice(0, at), word.slice(at)];
    const changed = alphabet.flatMap((letter) => [head + letter + tail, head + letter + tail.slice(1)]);
    return [...changed, head + tail.slice(1), head + tail.charAt(1) + tail.charAt(0) + tail.slice(2)];
  });
  const json = JSON.stringify(edits.flat());
  const having = (column: string): Word[] =>
    db
      .prepare(
        `SELECT w.word, w.items FROM json_each(?) e CROSS JOIN search_words w ON w.language = ? AND w.${column} = e.value`,
      )
      .all(json, language)
      .map((row) => ({ word: String(row.word), items: Number(row.items) }));
  const exact = having('word');
  return exact.length > 0 ? exact : having('stem');
}

/** Two edits leave one third of a word intact, unless one swaps the letters at a boundary. */
function withinTwoEdits(db: DatabaseSync, word: string, language: string): Word[] {
  if (word.length < searchLimits.twoEditLetters) return [];
  const thirds = [0, 1, 2].map((part) => `"${word.slice((part * word.length) / 3, ((part + 1) * word.length) / 3)}"`);
  const letters = new Set(word);
  return db
    .prepare(
      `SELECT w.word, w.items FROM search_fragments f CROSS JOIN search_words w ON w.key = f.rowid
        WHERE f.word MATCH ? AND w.language = ? AND abs(length(w.word) - ?) <= 2 ORDER BY w.items DESC, w.word LIMIT ?`,
    )
    .all(thirds.join(' OR '), language, word.length, searchLimits.compoundCandidates)
    .map((row) => ({ word: String(row.word), items: Number(row.items) }))
    .filter((found) => {
      // Comparing the letters first spares most of the slow distances.
      const others = new Set(found.word);
      const isNear = letters.difference(others).size <= 2 && others.difference(letters).size <= 2;
      return isNear && DamerauLevenshteinDistance(word, found.word, { restricted: true }) <= 2;
    });
}
