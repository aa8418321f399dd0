// Sends what has changed since the last push to a search index, once or until it is stopped.
import * as z from 'zod';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { indexName, passageIndexName } from '#exports/opensearch/index-template.ts';
import { credentialVariables, type Engine, engines, validIndexName } from '#exports/push/engines.ts';
import { followChanges } from '#exports/push/follow.ts';
import { pushLimits } from '#exports/push/limits.ts';
import { type PushOrder, type PushSummary, pushChanges } from '#exports/push/push.ts';
import { withBackoff } from '#exports/push/retry.ts';
import { rememberPlace } from '#operations/updates/places.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';
import { rememberOption, siteUrl } from './options.ts';

const flag = z.boolean().default(false);

interface Hooks extends ProgressHooks {
  readonly onRetry?: (message: string) => void;
  /** With `follow`: called after the first push, and after each that found changes. */
  readonly onPush?: (summary: PushSummary) => void;
}

export const push = defineTask({
  input: z.strictObject({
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
  }),
  /** With `follow`, it only ends by rejecting. */
  async run({ store, protectAll, catalogue }, options, call: Call<Hooks>): Promise<PushSummary> {
    const { signal, startProgress, onRetry = () => undefined, onPush = () => undefined } = call;
    const { passages, index = passages ? passageIndexName : indexName } = options;
    if (options.all && options.cleared)
      throw new MinutebookError('bad_args', 'An index of everything cannot be public. Give only one of the options.');
    const address = { url: parseUrl(options.url), index, environment: process.env, passages: passages || undefined };
    const openIndex = await engines[options.to]();
    const policy = { ...pushLimits.retry, signal, ...(options.follow && { retries: Number.POSITIVE_INFINITY }) };
    const order: PushOrder = {
      store,
      catalogue: catalogue.customFile(),
      feed: openChangeFeed(store),
      index: openIndex(address, withBackoff(policy, onRetry)),
      onlyPublic: !options.all,
      onlyCleared: options.cleared,
      siteUrl: options.siteUrl,
      sitePdf: options.sitePdf,
      protect: protectAll,
      reset: options.reset,
      signal,
      ...(startProgress && { startProgress }),
    };
    const { reset: _, follow, interval, remember, ...kept } = options;
    if (follow) return followChanges(order, { intervalMilliseconds: interval * 1000, onPush, onRetry });
    const summary = await pushChanges(order);
    // A query could hold a key, and no engine needs one.
    const url = address.url.origin + address.url.pathname.replace(/\/$/, '');
    if (remember)
      await rememberPlace(store, { kind: 'index', place: `${url}/${index}`, options: { ...kept, url, index } });
    return summary;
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
