// Sends what has changed since the last push to a search index, once or until it is stopped.

import * as z from 'zod';
import { lastingFeed, openChangeFeed } from '#exports/changes/feed.ts';
import { indexName, passageIndexName } from '#exports/opensearch/index-template.ts';
import { credentialVariables, type Engine, engines, validIndexName } from '#exports/push/engines.ts';
import { followChanges } from '#exports/push/follow.ts';
import { pushLimits } from '#exports/push/limits.ts';
import { type PushOrder, type PushSummary, pushChanges } from '#exports/push/push.ts';
import { withBackoff } from '#exports/push/retry.ts';
import type { SearchIndex } from '#exports/push/search-index.ts';
import { rememberPlace } from '#operations/updates/places.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { lockOutput } from '../../updates/lock.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';
import { type Named, withNames } from './lacking.ts';
import { rememberOption, siteUrl } from './options.ts';

const flag = z.boolean().default(false);

interface Hooks extends ProgressHooks {
  /** An update repeats it, and has chosen how the store is looked at. */
  readonly isRepeated?: boolean;
  readonly onRetry?: (message: string) => void;
  /** With `follow`: called after the first push, and after each that found changes. */
  readonly onPush?: (summary: PushSummary & Named) => void;
}

const input = z.strictObject({
  to: z.enum(Object.keys(engines) as Engine[]),
  url: z.string(),
  index: z.string().regex(validIndexName).optional(),
  siteUrl,
  sitePdf: z.boolean().optional(),
  passages: flag,
  all: flag,
  cleared: flag,
  reset: flag,
  follow: flag,
  remember: rememberOption,
  /** Seconds between the checks of `follow`. */
  interval: z.number().min(0.1).max(86_400).default(10),
});
type Input = z.output<typeof input>;

async function openIndex(options: Input, { signal, onRetry = () => undefined }: Call<Hooks>): Promise<SearchIndex> {
  const { passages, index = passages ? passageIndexName : indexName } = options;
  const address = { url: parseUrl(options.url), index, environment: process.env, passages: passages || undefined };
  // While it waits for the engine, it holds the lock of the output. `follow` rather starts the push again.
  const policy = { ...pushLimits.retry, signal, ...(options.follow && { retries: pushLimits.followRetries }) };
  return (await engines[options.to]())(address, withBackoff(policy, onRetry));
}

/** A value that changes if the index is emptied, replaced or restored from an older copy. */
export async function askIndex(options: Input, signal: AbortSignal): Promise<unknown> {
  const index = await openIndex(options, { signal });
  return [await index.open(), await index.count()];
}

export const push = defineTask({
  input,
  /** With `follow`, it only ends by rejecting. */
  async run({ store, protectAll, catalogue }, options, call: Call<Hooks>): Promise<PushSummary & Named> {
    const { signal, startProgress, onRetry = () => undefined, onPush = () => undefined } = call;
    if (options.all && options.cleared)
      throw new MinutebookError('bad_args', 'An index of everything cannot be public. Give only one of the options.');
    const index = await openIndex(options, call);
    const { reset, follow, interval, remember, ...kept } = options;
    // A query could hold a key, and no engine needs one.
    const { origin, pathname } = parseUrl(options.url);
    const url = origin + pathname.replace(/\/$/, '');
    const output = {
      kind: 'index',
      place: `${url}/${index.name}`,
      options: { ...kept, url, index: index.name },
    } as const;
    if (!call.isRepeated && !reset && isS3Address(store.place)) catalogue.followLogs?.();
    const order: PushOrder = {
      store,
      catalogue: catalogue.customFile(),
      feed: call.isRepeated ? lastingFeed(store) : openChangeFeed(store),
      index,
      onlyPublic: !options.all,
      onlyCleared: options.cleared,
      siteUrl: options.siteUrl,
      sitePdf: options.sitePdf,
      protect: protectAll,
      listFromLogs: catalogue.listFromLogs,
      beforeWrite: remember ? () => rememberPlace(store, output) : undefined,
      reset,
      signal,
      ...(startProgress && { startProgress }),
    };
    async function pushAlone(own: PushOrder): Promise<PushSummary & Named> {
      await using _lock = remember ? await lockOutput(store, output, signal) : undefined;
      return await withNames(store, catalogue, await pushChanges(own));
    }
    if (!follow) return pushAlone(order);
    return followChanges(order, { intervalMilliseconds: interval * 1000, push: pushAlone, onPush, onRetry });
  },
});

/** Its errors never repeat the address, which may hold a password. */
function parseUrl(text: string): URL {
  const url = URL.parse(text);
  if (url === null || !['http:', 'https:'].includes(url.protocol))
    throw new MinutebookError('bad_args', '--url must start with http:// or https://.');
  if (url.username === '' && url.password === '') return url;
  throw new MinutebookError('bad_args', `Other users can see a password in --url. Set ${credentialVariables}.`);
}
