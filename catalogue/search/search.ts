// Runs a search and returns ranked items with snippets and page locations.

import type { DatabaseSync, SQLInputValue } from 'node:sqlite';
import type { ItemSummary } from '#schemas/decision-summary.ts';
import { type Box, boxSchema } from '#schemas/pages.ts';
import { parseFilter } from '../filter.ts';
import { textOrNull } from '../links/values.ts';
import { outcomesFoundBy } from '../outcomes.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import { organizationName } from '../tables/views.ts';
import { summaryReader } from './decision-summaries.ts';
import { isPassages, passagesSuffix } from './definitions.ts';
import { type ExpandedQuery, expandQuery } from './expansion.ts';
import { type Condition, conditionsOf, type Filters } from './filters.ts';
import { searchLimits } from './limits.ts';
import type { SortOrder } from './options.ts';
import { partialItems } from './partial.ts';
import { parseQuery } from './query-syntax.ts';
import { rank } from './relevance.ts';
import { type Marked, marked, openingOf, type Snippet, snippetOf } from './snippet.ts';
import { suggestionFor } from './suggestions.ts';
import { passageReader } from './texts.ts';

export interface Hit extends ItemSummary {
  /** Id of the item, and of its document. Text outside the items has the document's id followed by `.text`. */
  readonly item: string;
  readonly document: string;
  readonly number: string | null;
  readonly title: Marked;
  readonly organization: string | null;
  readonly body: string | null;
  readonly date: string | null;
  readonly closed: boolean;
  readonly caseNumber: string | null;
  readonly outcomes: readonly string[];
  /** Of the heading: page, and [x, y, width, height] on it. */
  readonly page: number;
  readonly box: Box | null;
  /** Where only the title matches, the start of its text. Null without text, and in a search without words. */
  readonly snippet: Snippet | null;
  /** True if it matched only through a compound. */
  readonly byCompound: boolean;
}

export interface PartialHit extends Hit {
  /** The words of the query that it lacks, as typed. Stop words and question words are not listed. */
  readonly missing: readonly string[];
}

export interface Found {
  readonly hits: readonly Hit[];
  /** Items that match; `searchLimits.ranked` means that many or more. */
  readonly total: number;
  /** If nothing matches: the query with its typing errors corrected, provided that it then has matches. */
  readonly suggestion?: string;
  /** If few items match: the best that have some of the words, up to the limit. Absent if there are none. */
  readonly partial?: readonly PartialHit[];
}

/** Undated meetings come last, and the items of a meeting in printed order. */
export const dateOrder = (sort: SortOrder): string =>
  `s.date ${sort === 'oldest' ? 'NULLS LAST' : 'DESC'}, s.meeting, s.key`;

export interface SearchOptions extends Filters {
  readonly sort?: SortOrder | undefined;
}

/** Searches an open catalogue; throws `bad_args` for invalid syntax. */
export function search(db: DatabaseSync, typed: string, options: SearchOptions, limit: number): Found {
  const prepared = prepare(db, typed, options);
  const found = completeMatches(db, prepared, limit);
  if (found.total >= Math.min(limit, searchLimits.fewHits)) return found;
  const complete = found.hits.map(({ item }) => item);
  const room = Math.min(limit - complete.length, searchLimits.partialHits);
  const { wanted, items } = partialItems(db, { ...prepared, complete }, room);
  if (items.length === 0) return found;
  const view = hitReader(db, { wanted, outcome: options.outcome });
  return { ...found, partial: items.map(({ item, byCompound, missing }) => ({ ...view(item, byCompound), missing })) };
}

/** The ids of the items that the filters select, by date. Text outside the items is matched only by words. */
export function filteredItems(db: DatabaseSync, options: SearchOptions, limit = -1): string[] {
  const conditions = [...conditionsOf(db, options), { sql: 's.item <> s.meeting || ?', values: [passagesSuffix] }];
  return db
    .prepare(
      `SELECT s.item FROM search_items s CROSS JOIN search_items f ON s.key = f.rowid
        WHERE ${conditions.map(({ sql }) => sql).join(' AND ')} ORDER BY ${dateOrder(options.sort ?? 'newest')} LIMIT ?`,
    )
    .all(...conditions.flatMap(({ values }) => values), limit)
    .map(({ item }) => String(item));
}

/** A search without words. */
export function listItems(db: DatabaseSync, options: SearchOptions, limit: number): Found {
  const items = filteredItems(db, options, searchLimits.ranked);
  const view = hitReader(db, { wanted: [] });
  return { hits: items.slice(0, limit).map((item) => view(item, false)), total: items.length };
}

/** The same as `search` without `partial`. */
export function strictSearch(db: DatabaseSync, typed: string, options: SearchOptions, limit: number): Found {
  return completeMatches(db, prepare(db, typed, options), limit);
}

/** The ids of the nearest results of a search that has no complete match. */
export function nearestItems(db: DatabaseSync, typed: string, options: SearchOptions): string[] {
  const { items } = partialItems(db, { ...prepare(db, typed, options), complete: [] }, searchLimits.partialHits);
  return items.map(({ item }) => item);
}

interface Prepared {
  readonly typed: string;
  readonly query: ExpandedQuery & Pick<Filters, 'outcome'>;
  readonly conditions: readonly Condition[];
  readonly language: string | null;
  readonly sort: SortOrder;
}

export function prepare(db: DatabaseSync, typed: string, options: SearchOptions): Prepared {
  const { language } = parseFilter(options);
  const query = { ...expandQuery(db, parseQuery(typed), language), outcome: options.outcome };
  return { typed, query, conditions: conditionsOf(db, options), language, sort: options.sort ?? 'relevance' };
}

function completeMatches(
  db: DatabaseSync,
  { typed, query, conditions, language, sort }: Prepared,
  limit: number,
): Found {
  const found =
    sort === 'relevance' ? byRelevance(db, query, conditions, limit) : byDate(db, query, conditions, limit, sort);
  if (found.total > 0) return found;
  const suggestion = suggestionFor(db, typed, query, language, (words) => {
    const { wide, wanted } = expandQuery(db, parseQuery(words), language);
    const { sql, values } = matching('(SELECT item FROM search_items WHERE key = f.rowid) AS item', {
      expression: wide,
      conditions,
    });
    const item = textOrNull(db.prepare(`${sql} LIMIT 1`).get(...values)?.item);
    return item === null ? null : hitReader(db, { wanted })(item, false);
  });
  return suggestion === null ? found : { ...found, suggestion };
}

function byDate(
  db: DatabaseSync,
  query: ExpandedQuery,
  conditions: readonly Condition[],
  limit: number,
  sort: SortOrder,
): Found {
  const isCompound = 'f.rowid NOT IN (SELECT rowid FROM search_index WHERE search_index MATCH ?)';
  const all = { expression: query.wide, conditions: [...conditions, { sql: 'true', values: [] }] };
  const { sql, values } = matching(`s.item, ${isCompound} AS compound`, all);
  const rows = db.prepare(`${sql} ORDER BY ${dateOrder(sort)} LIMIT ?`).all(query.narrow, ...values, limit);
  const view = hitReader(db, query);
  return { hits: rows.map(({ item, compound }) => view(String(item), compound === 1)), total: countOf(db, all) };
}

/** Matches of the words or their inflections rank before matches in compounds. */
function byRelevance(db: DatabaseSync, query: ExpandedQuery, conditions: readonly Condition[], limit: number): Found {
  const narrow = ranked(db, { expression: query.narrow, conditions }, limit);
  const all = { expression: query.wide, conditions };
  const isWider = narrow.items.length < limit && query.wide !== query.narrow;
  const wide = isWider ? ranked(db, all, limit + narrow.items.length) : narrow;
  const known = new Set(narrow.items);
  const more = wide.items.filter((item) => !known.has(item)).slice(0, limit - narrow.items.length);
  const view = hitReader(db, query);
  return {
    hits: [...narrow.items.map((item) => view(item, false)), ...more.map((item) => view(item, true))],
    total:
      isWider || query.wide === query.narrow || narrow.total === searchLimits.ranked ? wide.total : countOf(db, all),
  };
}

/** An FTS5 expression with filter conditions. */
interface IndexQuery {
  readonly expression: string;
  readonly conditions: readonly Condition[];
}

interface Ranking {
  /** Ids of the best, best first. */
  readonly items: readonly string[];
  /** Number of matches; `searchLimits.ranked` means that many or more. */
  readonly total: number;
}

/**
 * The top items. With very many matches, only title matches are ranked if there are enough: titles weigh
 * most, and ranking everything would take a second.
 */
function ranked(db: DatabaseSync, indexQuery: IndexQuery, limit: number): Ranking {
  const found = matches(db, indexQuery);
  const total = Math.min(found.length, searchLimits.ranked);
  if (found.length <= searchLimits.ranked) return { items: best(db, indexQuery, found, limit), total };
  const titled = { ...indexQuery, expression: `{title} : (${indexQuery.expression})` };
  const inTitles = matches(db, titled);
  const isEnough = inTitles.length >= limit;
  return { items: isEnough ? best(db, titled, inTitles, limit) : best(db, indexQuery, found, limit), total };
}

/** Matching row ids in index order. One extra row reveals that the ranking limit is exceeded. */
function matches(db: DatabaseSync, indexQuery: IndexQuery): number[] {
  const { sql, values } = matching('f.rowid AS key', indexQuery);
  const rows = db.prepare(`${sql} LIMIT ?`).all(...values, searchLimits.ranked + 1);
  return rows.map(({ key }) => Number(key));
}

/** Ties are ordered by id, which is independent of import order. */
function best(db: DatabaseSync, indexQuery: IndexQuery, found: readonly number[], limit: number): string[] {
  const last = found.at(-1);
  if (last === undefined) return [];
  const { sql, values } = matching(`f.rowid AS key, ${rank} AS rank`, indexQuery);
  const rows = db
    .prepare(
      `SELECT s.item FROM (${sql} AND f.rowid <= ? ORDER BY rank LIMIT ?) b JOIN search_items s ON s.key = b.key
        ORDER BY b.rank, s.item LIMIT ?`,
    )
    .all(...values, last, limit + searchLimits.ties, limit);
  return rows.map(({ item }) => String(item));
}

function countOf(db: DatabaseSync, indexQuery: IndexQuery): number {
  const { sql, values } = matching('1', indexQuery);
  const row = db.prepare(`SELECT count(*) AS n FROM (${sql} LIMIT ?)`).get(...values, searchLimits.ranked);
  return Number(row?.n ?? 0);
}

function matching(columns: string, { expression, conditions }: IndexQuery): { sql: string; values: SQLInputValue[] } {
  const join = conditions.length === 0 ? '' : 'CROSS JOIN search_items s ON s.key = f.rowid';
  const where = ['search_index MATCH ?', ...conditions.map(({ sql }) => sql)].join(' AND ');
  const values = [expression, ...conditions.flatMap((condition) => condition.values)];
  return { sql: `SELECT ${columns} FROM search_index f ${join} WHERE ${where}`, values };
}

const documentHead = `SELECT m.id AS meeting, coalesce(m.title, d.name) AS title, d.first_page AS page_start, NULL AS box,
  ${organizationName} AS organization, ${shownBodyName('m')} AS body,
   m.date, d.language FROM meetings m JOIN documents d ON d.id = m.id WHERE m.id = ?`;

export function hitReader(
  db: DatabaseSync,
  { wanted, outcome }: Pick<ExpandedQuery, 'wanted'> & Pick<Filters, 'outcome'>,
): (item: string, byCompound: boolean) => Hit {
  const head = db.prepare(
    `SELECT i.*, ${organizationName} AS organization, ${shownBodyName('m')} AS body,
      m.date, d.language FROM items i JOIN meetings m ON m.id = i.meeting
      JOIN documents d ON d.id = m.id WHERE i.id = ?`,
  );
  const passagesOf = passageReader(db);
  const summaryOf = summaryReader(db);
  return (item, byCompound) => {
    const row =
      (isPassages(item) ? db.prepare(documentHead).get(item.slice(0, -passagesSuffix.length)) : head.get(item)) ?? {};
    const language = textOrNull(row.language) ?? 'und';
    const passages = passagesOf(item);
    // A search for one outcome must not quote a decision that has another.
    const quotable = passages.filter(
      ({ kind, label }) => !outcome || kind !== 'decision' || outcomesFoundBy(outcome).includes(label ?? ''),
    );
    return {
      item,
      document: String(row.meeting),
      number: textOrNull(row.number),
      title: marked(String(row.title), wanted, language),
      organization: textOrNull(row.organization),
      body: textOrNull(row.body),
      date: textOrNull(row.date),
      closed: row.closed === 1,
      caseNumber: textOrNull(row.case_number),
      outcomes: passages.flatMap(({ kind, label }) => (kind === 'decision' && label !== null ? [label] : [])),
      ...summaryOf(item, (text) => marked(text, wanted, language).highlights.length > 0),
      page: Number(row.page_start),
      box: row.box === null ? null : boxSchema.parse(JSON.parse(String(row.box))),
      snippet:
        snippetOf(quotable, wanted, language) ?? (wanted.length > 0 ? openingOf(quotable, language, outcome) : null),
      byCompound,
    };
  };
}
