// Follows a search under a name, lists the followed searches, gives the timeline of one, and removes or restores one.

import * as z from 'zod';
import { matchingItems } from '../../../catalogue/browse/matching-items.ts';
import {
  forgetRemoved,
  readSearches,
  removedSearch,
  removeSearch,
  saveSearch,
  searchId,
} from '../../../catalogue/news/followed.ts';
import { publishedSearches } from '../../../catalogue/news/published.ts';
import { type FollowedList, type FollowedSearch, followRequest, searchName } from '../../../catalogue/news/schema.ts';
import { timelineOf } from '../../../catalogue/news/timeline.ts';
import { portable } from '../../../catalogue/portable.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { organizationFilter } from '../../../schemas/organization.ts';
import { NotFound } from '../not-found.ts';
import { defineTask, InputError } from '../task.ts';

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
