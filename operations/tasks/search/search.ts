// Searches the text of the items. Without words, it lists the items that the filters select.
import * as z from 'zod';
import { searchOptions } from '../../../catalogue/search/options.ts';
import { type Found, listItems, search as searchWords } from '../../../catalogue/search/search.ts';
import { defineTask, publicFlag } from '../task.ts';

export const search = defineTask({
  input: searchOptions.extend({
    query: z.string().default(''),
    public: publicFlag,
    limit: z.int().min(1).max(1_000).default(10),
  }),
  run({ catalogue }, { query, public: publicOnly, limit, ...filters }): Promise<Found> {
    const options = { ...filters, publicOnly };
    return catalogue.read(publicOnly, (db) =>
      query.trim() === '' ? listItems(db, options, limit) : searchWords(db, query, options, limit),
    );
  },
});
