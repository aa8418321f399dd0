// Reads the change feed: one page of it, or every change since a cursor.
import * as z from 'zod';
import type { Change, FailureChange } from '#exports/changes/entry.ts';
import { type ChangeFeed, type ChangePage, eachChange, openChangeFeed } from '#exports/changes/feed.ts';
import { publicChanges } from '#exports/changes/public-changes.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Call, defineTask, publicFlag } from '../task.ts';
import type { Warning } from '../warning.ts';
import { staleFeed } from './options.ts';

interface Hooks {
  /** Without it, a feed that cannot be brought up to date is an error. */
  readonly onWarning?: (warning: Warning) => void;
}

/** A feed remembers what it has read of the journal, so each store keeps one. */
const feeds = new WeakMap<Store, ChangeFeed>();

function feedOf(store: Store, { onWarning }: Hooks): ChangeFeed {
  return feeds.getOrInsertComputed(store, () => openChangeFeed(store, onWarning && (() => onWarning(staleFeed))));
}

const since = z.string().nullable().default(null);
const failures = z.boolean().default(false);

export const changes = defineTask({
  input: z.strictObject({ since, limit: z.int().positive().optional(), failures, public: publicFlag }),
  async run({ store, protect }, input, call: Call<Hooks>): Promise<ChangePage<Change | FailureChange>> {
    if (input.failures && input.public)
      throw new MinutebookError('bad_args', 'The public change feed has no failures. Leave out `failures`.');
    if (input.failures) return feedOf(store, call).withFailures(input.since, input.limit);
    const publicStore = input.public ? await protect() : undefined;
    const page = await feedOf(store, call).since(input.since, input.limit, publicStore);
    return publicStore ? publicChanges(publicStore, page) : page;
  },
});

export const allChanges = defineTask({
  input: z.strictObject({ since, failures }),
  run: async ({ store }, input, call: Call<Hooks>): Promise<AsyncIterable<Change | FailureChange>> => {
    const feed = feedOf(store, call);
    return input.failures ? eachChange(feed.withFailures, input.since) : feed.eachSince(input.since);
  },
});
