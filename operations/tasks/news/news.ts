// Says what is new since a moment.
import { readSearches } from '../../../catalogue/news/followed.ts';
import { latestImport, newsOf } from '../../../catalogue/news/news.ts';
import { newsQuery } from '../../../catalogue/news/schema.ts';
import { portable } from '../../../catalogue/portable.ts';
import type { TaskContext } from '../../archive/context.ts';
import { readUpdates } from '../../updates/history.ts';
import { defineTask } from '../task.ts';

export const news = defineTask({
  input: newsQuery,
  async run(context, { since, limit }) {
    const { store, catalogue } = context;
    // A day starts at local midnight.
    const moment = since
      ? new Date(since.includes('T') ? since : `${since}T00:00`).toISOString()
      : await latestDelivery(context);
    return catalogue.read(false, portable(newsOf, { since: moment, limit }, await readSearches(store)));
  },
});

/** An update imports each of its sources by itself, but is one delivery. */
async function latestDelivery({ store, catalogue }: TaskContext): Promise<string | null> {
  const run = await catalogue.read(false, latestImport);
  const update = (await readUpdates(store)).find(({ started, ended }) => run && started <= run && run <= ended);
  return update?.started ?? run;
}
