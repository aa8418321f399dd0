// Finds the best items that have only some of the words of a query. All that it knows of an item comes from the index,
// so in a public catalogue a hidden word is missing like any other.
import type { DatabaseSync } from 'node:sqlite';
import { anyOf, type ExpandedQuery, type Expansion, expandQuery } from './expansion.ts';
import type { Condition } from './filters.ts';
import { foldWord } from './folding.ts';
import { searchLimits } from './limits.ts';
import { minorWords } from './minor-words.ts';
import { markedByCapitals, partialMatches, type SoughtWord, soughtWords } from './partial-rules.ts';
import { parseQuery } from './query-syntax.ts';
import { rank } from './relevance.ts';
import { stemOf } from './stems.ts';
import { languagesIn } from './vocabulary.ts';

export interface PartialSearch {
  readonly query: ExpandedQuery;
  readonly conditions: readonly Condition[];
  /** The language filter. */
  readonly language: string | null;
  /** Ids of the items that have all the words. */
  readonly complete: readonly string[];
}

export interface PartialItems {
  /** The words to highlight. */
  readonly wanted: ExpandedQuery['wanted'];
  /** Best first. */
  readonly items: readonly {
    readonly item: string;
    readonly missing: string[];
    readonly byCompound: boolean;
    /** Of the weight of all the words, from 0 to 1. */
    readonly share: number;
    /** It has a required phrase, two of the main words, or half of them. */
    readonly hasSeveral: boolean;
  }[];
}

interface Word extends SoughtWord {
  readonly terms: readonly Expansion[];
  /** Keys of the items that have it, whatever the filters. */
  readonly entries: ReadonlySet<number>;
}

export function partialItems(db: DatabaseSync, search: PartialSearch, limit: number): PartialItems {
  const words = wordsOf(db, search);
  const wanted = words.filter(({ role }) => role !== 'common').map(({ terms }) => terms);
  if (wanted.length === 0) return { wanted, items: [] };
  const factors = partialMatches(words, Number(db.prepare('SELECT count(*) AS n FROM search_items').get()?.n));
  if (search.query.unwanted !== '') for (const key of keysOf(db, search.query.unwanted)) factors.delete(key);
  const expression = anyOf(wanted.flat(), true);
  const best = db
    .prepare(
      `SELECT f.rowid AS key, (SELECT item FROM search_items WHERE key = f.rowid) AS item, ${rank} AS rank
        FROM search_index f WHERE search_index MATCH ? AND +f.rowid IN (SELECT value FROM json_each(?))`,
    )
    .all(expression, JSON.stringify(candidatesOf(db, factors, expression, search)))
    .map((row) => ({ key: Number(row.key), item: String(row.item), rank: Number(row.rank) }))
    .map((row) => ({ ...row, rank: row.rank * (factors.get(row.key) ?? 0) }))
    .sort((one, other) => one.rank - other.rank || (one.item < other.item ? -1 : 1))
    .slice(0, limit);
  const inCompounds = words
    .filter(({ role, terms }) => role === 'main' && terms.some(({ compounds }) => compounds.size > 0))
    .map(({ terms, entries }) => ({ entries, forms: keysOf(db, anyOf(terms, false)) }));
  const main = words.filter(({ role }) => role === 'main');
  const needed = main.length < wanted.length ? 0 : Math.min(2, main.length / 2);
  const items = best.map(({ key, item }) => ({
    share: Math.sqrt(factors.get(key) ?? 0),
    hasSeveral: main.filter(({ entries }) => entries.has(key)).length >= needed,
    item,
    missing: words.filter(({ entries }) => !entries.has(key)).map(({ text }) => text),
    byCompound: inCompounds.some(({ entries, forms }) => entries.has(key) && !forms.has(key)),
  }));
  return { wanted, items };
}

/** None if a partial match would have to be a complete one. */
export function wordsOf(
  db: DatabaseSync,
  { query, language: only }: Pick<PartialSearch, 'query' | 'language'>,
): Word[] {
  const language = only ?? likeliestLanguage(db, query);
  const sought = soughtWords(query.typed, language, minorWords(), (word) => stemOf(word, language), markedByCapitals);
  if (query.typed.length === 1 && !sought[0]?.isShortened) return [];
  return sought.map((word) => {
    // In lowercase, a word cannot be an operator.
    const terms = word.isShortened
      ? expandQuery(db, parseQuery(word.text.toLowerCase()), only).wanted.flat()
      : (query.wanted[word.group] ?? []);
    return { ...word, terms, entries: keysOf(db, anyOf(terms, true)) };
  });
}

/** The language of the archive in which the typed words are most usual. */
function likeliestLanguage(db: DatabaseSync, { wanted }: ExpandedQuery): string {
  const typed = wanted.flat().flatMap(({ term }) => term.words);
  const count = db.prepare('SELECT items FROM search_words WHERE language = ? AND word = ?');
  const scores = languagesIn(db).map((language) => {
    const counts = typed.map((word) => Number(count.get(language, foldWord(word, language))?.items ?? 0));
    return { language, score: counts.reduce((sum, items) => sum + Math.log1p(items), 0) };
  });
  return scores.sort((one, other) => other.score - one.score)[0]?.language ?? 'und';
}

/** One JSON array is several times quicker to fetch than a row for each key. */
function keysOf(db: DatabaseSync, expression: string): Set<number> {
  const sql = 'SELECT json_group_array(rowid) AS keys FROM search_index WHERE search_index MATCH ?';
  return new Set(JSON.parse(String(db.prepare(sql).get(expression)?.keys)));
}

/** Keys of the items to rank: those within the filters that lack least. Of very many equal ones, title matches come first. */
function candidatesOf(
  db: DatabaseSync,
  factors: ReadonlyMap<number, number>,
  expression: string,
  { conditions, complete }: PartialSearch,
): number[] {
  const allowed = db.prepare(
    `SELECT s.key FROM json_each(?) j CROSS JOIN search_items s ON s.key = j.value CROSS JOIN search_items f ON s.key = f.rowid
      WHERE ${['s.item NOT IN (SELECT value FROM json_each(?))', ...conditions.map(({ sql }) => sql)].join(' AND ')} LIMIT ?`,
  );
  const values = [JSON.stringify(complete), ...conditions.flatMap((condition) => condition.values)];
  const groups = [...Map.groupBy(factors.keys(), (key) => factors.get(key) ?? 0)].sort(([one], [other]) => other - one);
  const first = (keys: readonly number[]): number[] =>
    allowed.all(JSON.stringify(keys), ...values, searchLimits.partialRanked).map(({ key }) => Number(key));
  const candidates = first(groups.flatMap(([, keys]) => keys));
  if (candidates.length < searchLimits.partialRanked) return candidates;
  const lowest = factors.get(candidates.at(-1) ?? 0);
  const better = candidates.filter((key) => factors.get(key) !== lowest);
  if (better.length >= searchLimits.partialHits) return better;
  const titled = [...keysOf(db, `{title} : (${expression})`)].filter((key) => factors.get(key) === lowest);
  return [...new Set([...better, ...first(titled), ...candidates])].slice(0, searchLimits.partialRanked);
}
