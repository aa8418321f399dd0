// The items most similar to one item.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { similarItems } from '../facets/similar.ts';
import { optionalText, pageSize, typedText } from './parameters.ts';

export const similarQuery = z.strictObject({ item: typedText.describe('from a search result'), limit: pageSize(8) });

export const similarList = z.object({
  items: z.array(
    z.object({
      item: z.string(),
      title: z.string(),
      organization: optionalText,
      body: optionalText,
      date: optionalText,
      similarity: z.number().describe('from 0 to 1'),
    }),
  ),
});
export type SimilarList = z.infer<typeof similarList>;

export function listSimilar(db: DatabaseSync, { item, limit }: z.infer<typeof similarQuery>): SimilarList | null {
  const exists = db.prepare('SELECT 1 FROM search_items WHERE item = ?').get(item);
  return exists ? { items: similarItems(db, item, limit) } : null;
}
