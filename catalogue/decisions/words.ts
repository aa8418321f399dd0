// Finds the decisions that have the words of a query in their own text or in their item's title.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../check-up/rows.ts';
import { type Expansion, expandQuery } from '../search/expansion.ts';
import { parseQuery } from '../search/query-syntax.ts';
import { marked } from '../search/snippet.ts';
import { fullDecision } from '../search/texts.ts';
import type { Entry } from './entries.ts';

/** The words usually stay while other filters change. */
const latest = new WeakMap<readonly Entry[], { readonly typed: string; readonly ids: ReadonlySet<string> }>();

/** Throws `bad_args` for invalid syntax. */
export function decisionsWithWords(db: DatabaseSync, entries: readonly Entry[], typed: string): ReadonlySet<string> {
  const known = latest.get(entries);
  if (known?.typed === typed) return known.ids;
  const ids = findIds(db, entries, typed);
  latest.set(entries, { typed, ids });
  return ids;
}

/** The index has one row for each item, so the texts are read where an item has several decisions. */
const candidates = `SELECT x.id, s.language, iif(f.rowid IN (SELECT rowid FROM search_index WHERE search_index MATCH ?2)
    OR NOT EXISTS (SELECT 1 FROM decisions o WHERE o.item = x.item AND o.id <> x.id), NULL,
    (SELECT title FROM items WHERE id = x.item) || char(10) || ${fullDecision.replace('text,', 'x.text,')}) AS text
  FROM search_index f CROSS JOIN search_items s ON s.key = f.rowid CROSS JOIN decisions x ON x.item = s.item
  WHERE search_index MATCH ?1
  UNION ALL SELECT x.id, s.language, NULL FROM search_index f CROSS JOIN search_items s ON s.key = f.rowid
    CROSS JOIN items i ON i.subject_item = s.item CROSS JOIN decisions x ON x.item = i.id WHERE search_index MATCH ?2`;

function findIds(db: DatabaseSync, entries: readonly Entry[], typed: string): Set<string> {
  const query = parseQuery(typed, { mayOnlyExclude: true });
  if (query.wanted.length > 0) {
    const { wide, wanted } = expandQuery(db, query, null);
    return idsMatching(db, wide, wanted);
  }
  // As in a search, a compound that contains an excluded word stays.
  const { narrow, wanted } = expandQuery(db, { ...query, wanted: [query.excluded], excluded: [] }, null);
  return new Set(entries.map(({ id }) => id)).difference(idsMatching(db, narrow, wanted));
}

function idsMatching(db: DatabaseSync, expression: string, wanted: readonly (readonly Expansion[])[]): Set<string> {
  const rows = rowsOf<{ id: string; language: string; text: string | null }>(
    db,
    candidates,
    `{title decisions} : (${expression})`,
    `{title} : (${expression})`,
  );
  const matching = rows.filter(
    ({ text, language }) =>
      text === null || wanted.every((part) => marked(text, [part], language).highlights.length > 0),
  );
  return new Set(matching.map(({ id }) => id));
}
