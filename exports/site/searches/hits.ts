// Runs the published searches in the site's own catalogue, so that no hit rests on text that the site lacks.
import type { DatabaseSync } from 'node:sqlite';
import { setImmediate } from 'node:timers/promises';
import type { ItemsQuery } from '#catalogue/browse/matching-items.ts';
import { inTransaction } from '#catalogue/database.ts';
import { hitsOf } from '#catalogue/news/timeline.ts';
import { openSearchIndex } from '#catalogue/search/search-index.ts';

/** Only a site with a published search needs the index, so documents enter it here, and not when they are read. */
export async function completeIndex(db: DatabaseSync, signal: AbortSignal): Promise<void> {
  const missing = db.prepare('SELECT id FROM meetings EXCEPT SELECT meeting FROM search_items').all();
  await inTransaction(db, async () => {
    const index = openSearchIndex(db);
    for (const { id } of missing) {
      index.addDocument(String(id));
      await setImmediate();
      signal.throwIfAborted();
    }
    index.finish();
  });
}

/** Item ids. There are none if a filter names a body that the site lacks. */
export function itemsFound(db: DatabaseSync, { keyword, ...query }: ItemsQuery): string[] {
  const find = (wanted: ItemsQuery): string[] => {
    const hits = hitsOf(db, wanted);
    return hits instanceof Error ? [] : hits;
  };
  if (keyword === undefined) return find(query);
  // Finding keywords would slow every build, so here a keyword finds the items that have its words.
  const withKeyword = new Set(find({ q: `"${keyword.replaceAll('"', ' ')}"` }));
  return find(query).filter((item) => withKeyword.has(item));
}
