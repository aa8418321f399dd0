// The results of the tools that search and list. They are generated lazily, because a reply takes only one page.
import type { DatabaseSync } from 'node:sqlite';
import { listDecisions } from '../decisions/list.ts';
import type { DecisionsQuery } from '../decisions/options.ts';
import type { ListedDecision } from '../decisions/schema.ts';
import { isPassages } from '../search/definitions.ts';
import { type ExpandedQuery, expandQuery } from '../search/expansion.ts';
import { conditionsOf } from '../search/filters.ts';
import { searchLimits } from '../search/limits.ts';
import { parseQuery } from '../search/query-syntax.ts';
import { dateOrder, filteredItems, type Hit, type SearchOptions, search, strictSearch } from '../search/search.ts';
import { facts, itemSummary, select, sourceOf } from './facts.ts';
import { withFullIds } from './ids.ts';
import { caseOf, headed, type Results } from './results.ts';
import { pageTexts, snippetsOf } from './text.ts';
import { withheldSummary } from './withheld.ts';

type Search = SearchOptions & { readonly query: string };

const expanded = (db: DatabaseSync, words: string): ExpandedQuery => expandQuery(db, parseQuery(words), null);

/** The ranking depends on the limit, so every page repeats the same steps. */
const searchSteps = [30, 200, searchLimits.ranked];

/** Items with all the words, and then the nearest ones. */
function* matches(db: DatabaseSync, { query, ...options }: Search, show: (item: string, hit?: Hit) => object): Results {
  const withheld = withheldSummary(db, options);
  if (query === '') {
    const items = filteredItems(db, options);
    yield { total: items.length, withheld };
    for (const item of items) yield show(item);
    return;
  }
  const seen = new Set<string>();
  let nearest: ReturnType<typeof search>['partial'];
  for (const limit of searchSteps) {
    const { hits, total, suggestion } = strictSearch(db, query, options, limit);
    const note = total < searchLimits.ranked ? undefined : 'More may match than are listed. Add filters, or use sql.';
    if (seen.size === 0) {
      if (total < searchLimits.fewHits) nearest = search(db, query, options, searchLimits.fewHits).partial;
      yield { total, nearest: nearest?.length || undefined, suggestion, note, withheld };
    }
    for (const hit of hits.filter(({ item }) => !seen.has(item))) {
      seen.add(hit.item);
      yield show(hit.item, hit);
    }
    if (hits.length < limit) break;
  }
  for (const hit of nearest ?? []) yield { missing: hit.missing, ...show(hit.item, hit) };
}

export function searchResults(db: DatabaseSync, input: Search): Results {
  const wanted = input.query === '' ? [] : expanded(db, input.query).wanted;
  return matches(db, input, (item, hit) => {
    const isQuoted =
      !hit || (hit.snippet?.highlights.length ? hit.snippet.kind === 'decision' : hit.decisions.length > 0);
    const [match] = isQuoted ? [] : snippetsOf(db, item, wanted, 1);
    if (isPassages(item)) return { ...sourceOf(db, item), item, match };
    return { ...sourceOf(db, item), ...itemSummary(db, item), case: caseOf(db, item), match };
  });
}

const headOf = (db: DatabaseSync, item: string): object => ({
  item,
  ...sourceOf(db, item),
  ...select(db, 'SELECT title FROM items WHERE id = ?', item)[0],
});

const snippetsPerItem = 3;

export function snippetResults(db: DatabaseSync, input: Search): Results {
  const { wanted } = expanded(db, input.query);
  return matches(db, input, (item) => ({
    ...headOf(db, item),
    snippets: snippetsOf(db, item, wanted, snippetsPerItem),
  }));
}

/** All matches of an FTS5 expression, oldest first unless the options say otherwise. */
function itemsMatching(db: DatabaseSync, expression: string, options: SearchOptions): string[] {
  const conditions = conditionsOf(db, options);
  const sql = `SELECT s.item FROM search_index f CROSS JOIN search_items s ON s.key = f.rowid
    WHERE ${['search_index MATCH ?', ...conditions.map(({ sql }) => sql)].join(' AND ')}
    ORDER BY ${dateOrder(options.sort === 'newest' ? 'newest' : 'oldest')}`;
  return select(db, sql, expression, ...conditions.flatMap(({ values }) => values)).map(({ item }) => String(item));
}

export function* recurringResults(
  db: DatabaseSync,
  { title, words, ...options }: SearchOptions & { readonly title: string; readonly words?: string },
): Results {
  const titled = itemsMatching(db, `{title} : (${expanded(db, title).wide})`, options);
  const found = words ? expanded(db, words) : null;
  const matching = found && new Set(itemsMatching(db, found.wide, options));
  const withSubItems = `WITH RECURSIVE tree(id) AS (SELECT ? UNION SELECT i.id FROM items i JOIN tree ON i.parent = tree.id)
    SELECT id, title FROM tree JOIN items USING (id) ORDER BY position`;
  const trees = titled
    .map((top) => select(db, withSubItems, top).filter(({ id }) => !matching || matching.has(String(id))))
    .filter(({ length }) => length > 0);
  const withoutWords = titled.length - trees.length;
  yield {
    total: trees.length,
    without_words: (found && withoutWords) || undefined,
    withheld: withheldSummary(db, options),
  };
  const seen = new Set<unknown>();
  for (const tree of trees)
    for (const [at, { id, title: own }] of tree.entries()) {
      if (seen.has(id)) continue;
      seen.add(id);
      const item = String(id);
      const texts = found ? snippetsOf(db, item, found.wanted, snippetsPerItem) : pageTexts(db, item);
      yield* headed(at === 0 ? headOf(db, item) : { item, title: own }, texts);
    }
}

export function* decisionResults(db: DatabaseSync, input: Omit<DecisionsQuery, 'cursor' | 'limit'>): Results {
  const { countBy, ...selection } = { ...input, id: input.id && withFullIds(db, input.id) };
  const page = listDecisions(db, { ...selection, countBy, cursor: 0, limit: 0 });
  yield { ...page, otherKinds: null, hasTopics: page.hasTopics === undefined ? null : Number(page.hasTopics) };
  for (let cursor = 0; cursor < page.total; cursor += 100)
    for (const row of listDecisions(db, { ...selection, cursor, limit: 100 }).decisions) yield decisionRow(db, row);
}

function decisionRow(db: DatabaseSync, row: ListedDecision): object {
  const { id, title, topic, measure, rejection, divided, closed } = row;
  const names = (people: ListedDecision['moved']): string[] => people.map(({ name }) => name);
  return {
    ...{ id, ...sourceOf(db, id), title, ...facts(db, 'decisions', 'id = ?1', id)[0] },
    ...{ topic, measure, rejection, divided, closed },
    matter: row.matter?.status === 'final' ? null : row.matter,
    votes: row.votes.map(({ yes, no, abstain, result, unanimous, doubtful }) => ({
      ...{ yes, no, abstain: abstain || null, result, unanimous, doubtful },
    })),
    ...{ moved: names(row.moved), opposed: names(row.opposed), abstained: names(row.abstained) },
    absent: names(row.absent),
    sums: row.sums.map((sum) => ({ ...sum, kind: sum.counted ? null : sum.kind })),
  };
}
