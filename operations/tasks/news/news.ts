// Says what is new since a moment.
import { readSearches } from '../../../catalogue/news/followed.ts';
import { newsOf } from '../../../catalogue/news/news.ts';
import { newsQuery } from '../../../catalogue/news/schema.ts';
import { portable } from '../../../catalogue/portable.ts';
import { defineTask } from '../task.ts';

export const news = defineTask({
  input: newsQuery,
  async run({ store, catalogue }, { since, limit }) {
    // A day starts at local midnight.
    const moment = since && new Date(since.includes('T') ? since : `${since}T00:00`).toISOString();
    return catalogue.read(false, portable(newsOf, { since: moment, limit }, await readSearches(store)));
  },
});
