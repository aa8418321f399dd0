// The items most similar to one that is named by its document and number.
import * as z from 'zod';
import { similarItems } from '../../../catalogue/facets/similar.ts';
import { findItem } from '../../../catalogue/lookup.ts';
import { defineQuery } from '../task.ts';

export const similar = defineQuery(
  z.strictObject({
    document: z.string(),
    item: z.string().default('i1'),
    limit: z.int().min(1).max(1_000).default(10),
  }),
  (db, input) => {
    const item = findItem(db, input.document, input.item);
    return { item, similar: similarItems(db, item, input.limit) };
  },
);
