// Says what is new since a moment.

import { readSearches } from '../../../catalogue/news/followed.ts';
import { latestImport, newsOf } from '../../../catalogue/news/news.ts';
import { type News, newsQuery } from '../../../catalogue/news/schema.ts';
import { organizationTest } from '../../../catalogue/organizations.ts';
import { portable } from '../../../catalogue/portable.ts';
import { earlierVersions } from '../../../catalogue/versions/lists.ts';
import type { TaskContext } from '../../archive/context.ts';
import { lostCorrectionsOf } from '../../runs/successors.ts';
import { readUpdates } from '../../updates/history.ts';
import { vanishedFiles } from '../../updates/vanished.ts';
import { defineTask } from '../task.ts';

export const news = defineTask({
  input: newsQuery,
  async run(context, { since, organization, limit }): Promise<News> {
    const { store, catalogue } = context;
    // A day starts at local midnight.
    const moment = since
      ? new Date(since.includes('T') ? since : `${since}T00:00`).toISOString()
      : await latestDelivery(context);
    const versions = await catalogue.read(false, earlierVersions);
    const byId = new Map(versions.map(({ successor, successorPath }) => [successor, successorPath]));
    const lost = [...(await lostCorrectionsOf(context, versions))].flatMap(([id, own]) =>
      own.map((each) => ({ ...each, id, file: byId.get(id) ?? '' })),
    );
    const replaced = new Set(versions.map(({ file }) => file));
    const vanished = (await vanishedFiles(store))
      .filter(({ id, since }) => !replaced.has(id) && moment !== null && since >= moment)
      .map(({ id, path, isWithdrawn }) => ({ id, file: path, isWithdrawn }));
    const ids = [...lost, ...vanished].map(({ id }) => id);
    const chosen = new Set(await catalogue.read(false, (db) => ids.filter(organizationTest(db, organization))));
    const counted = <Entry extends { id: string }>(all: Entry[]) => {
      const own = all.filter(({ id }) => chosen.has(id));
      return { total: own.length, listed: own.slice(0, limit) };
    };
    const found = await catalogue.read(
      false,
      portable(newsOf, { since: moment, organization, limit }, await readSearches(store)),
    );
    return { ...found, lostCorrections: counted(lost), vanished: counted(vanished) };
  },
});

/** An update imports each of its sources by itself, but is one delivery. */
async function latestDelivery({ store, catalogue }: TaskContext): Promise<string | null> {
  const run = await catalogue.read(false, latestImport);
  const update = (await readUpdates(store)).find(({ started, ended }) => run && started <= run && run <= ended);
  return update?.started ?? run;
}
