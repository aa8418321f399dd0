// What is new, and the searches that a person follows.

import * as z from 'zod';
import { matchingItems } from '#catalogue/browse/matching-items.ts';
import {
  forgetRemoved,
  readSearches,
  removedSearch,
  removeSearch,
  saveSearch,
  searchId,
} from '#catalogue/news/followed.ts';
import { latestImport, newsOf } from '#catalogue/news/news.ts';
import { publishedSearches } from '#catalogue/news/published.ts';
import {
  type FollowedList,
  type FollowedSearch,
  followRequest,
  type News,
  newsQuery,
  searchName,
} from '#catalogue/news/schema.ts';
import { timelineOf } from '#catalogue/news/timeline.ts';
import { organizationTest } from '#catalogue/organizations.ts';
import { portable } from '#catalogue/portable.ts';
import { earlierVersions } from '#catalogue/versions/lists.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { organizationFilter } from '#schemas/organization.ts';
import type { TaskContext } from '../archive/context.ts';
import { lostCorrectionsOf } from '../runs/successors.ts';
import { isDuring, readUpdates } from '../updates/history.ts';
import { type VanishedFile, vanishedFiles } from '../updates/vanished.ts';
import { NotFound } from './not-found.ts';
import { defineTask, InputError } from './task.ts';

/** Says what is new since a moment. */
export const news = defineTask({
  input: newsQuery,
  async run(context, { since, organization, limit }): Promise<News> {
    const { store, catalogue } = context;
    const versions = await catalogue.read(false, earlierVersions);
    const replaced = new Set(versions.map(({ file }) => file));
    const losses = (await vanishedFiles(store)).filter(({ id }) => !replaced.has(id));
    // A day starts at local midnight.
    const moment = since
      ? new Date(since.includes('T') ? since : `${since}T00:00`).toISOString()
      : await latestDelivery(context, losses);
    const byId = new Map(versions.map(({ successor, successorPath }) => [successor, successorPath]));
    const lost = [...(await lostCorrectionsOf(context, versions))].flatMap(([id, own]) =>
      own.map((each) => ({ ...each, id, file: byId.get(id) ?? '' })),
    );
    const vanished = losses
      .filter(({ since }) => moment !== null && since >= moment)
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

/** An update imports each of its sources by itself, but is one delivery, also if it only finds that a file is gone. */
async function latestDelivery(
  { store, catalogue }: TaskContext,
  losses: readonly VanishedFile[],
): Promise<string | null> {
  const [run, updates] = [await catalogue.read(false, latestImport), await readUpdates(store)];
  const startOf = (time: string): string | undefined => updates.find((update) => isDuring(update, time))?.started;
  const starts = [...losses.map(({ since }) => startOf(since)), run && (startOf(run) ?? run)];
  return (
    starts
      .flatMap((start) => start ?? [])
      .sort()
      .at(-1) ?? null
  );
}

// Follows a search under a name, lists the followed searches, gives the timeline of one, and removes or restores one.

const named = z.strictObject({ search: searchName.describe('the name or id of a followed search') });

export async function findFollowed(store: Store, search: string): Promise<FollowedSearch> {
  const found = (await readSearches(store)).find(({ id }) => id === search || id === searchId(search));
  if (found) return found;
  throw new NotFound(`No followed search is named ${JSON.stringify(search)}. \`minutebook follow\` lists them.`);
}

export const followSearch = defineTask({
  input: followRequest,
  async run({ store, catalogue }, search) {
    if (!Object.values(search.query).some(Boolean)) throw new InputError(['query'], 'Give words or a filter');
    // Refuses wrong syntax, dates and bodies now, instead of after each update.
    await catalogue.read(false, portable(matchingItems, search.query, 1));
    return saveSearch(store, search);
  },
});

export const publishSearch = defineTask({
  input: named.extend({ published: z.boolean() }),
  async run({ store }, { search, published }) {
    const { name, query } = await findFollowed(store, search);
    return saveSearch(store, { name, query, published });
  },
});

export const unfollowSearch = defineTask({
  input: named,
  async run({ store }, { search }) {
    const found = await findFollowed(store, search);
    await removeSearch(store, found);
    return found;
  },
});

export const restoreSearch = defineTask({
  input: z.strictObject({}),
  async run({ store }) {
    const search = await removedSearch(store);
    if (!search) throw new NotFound('There is no removal of a followed search to undo.');
    if ((await readSearches(store)).some(({ id }) => id === searchId(search.name)))
      throw new MinutebookError(
        'conflict',
        `A search named ${JSON.stringify(search.name)} is followed again, and stays as it is.`,
      );
    const restored = await saveSearch(store, search);
    await forgetRemoved(store);
    return restored;
  },
});

export const followedSearches = defineTask({
  input: z.strictObject({}),
  async run({ store, protect }): Promise<FollowedList> {
    const searches = await readSearches(store);
    // The user must be able to unpublish a search whatever is wrong with the archive.
    const checked = searches.some(({ published }) => published) && (await protect(null).catch(() => null));
    const masked = new Set<string>();
    if (checked) await publishedSearches(checked, ({ id }) => masked.add(id));
    return { searches: searches.map((search) => (masked.has(search.id) ? { ...search, masked: true } : search)) };
  },
});

export const searchTimeline = defineTask({
  input: named.extend({ organization: organizationFilter }),
  run: async ({ store, catalogue }, { search, organization }) =>
    catalogue.read(false, portable(timelineOf, await findFollowed(store, search), organization)),
});
