// A Meilisearch index as the target of `push`. An index has no metadata, so the state is in a second one, `<index>-state`.
import { hash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type EnqueuedTask,
  Meilisearch,
  MeilisearchApiError,
  MeilisearchRequestError,
  MeilisearchRequestTimeOutError,
} from 'meilisearch';
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { describeNetworkError } from '#pipeline/system/network-errors.ts';
import { localizedAttributes, passageSettings, replacedFilter, settings } from '../meilisearch/meilisearch.ts';
import { withStems } from '../meilisearch/stems.ts';
import { wordSettingsOf } from '../meilisearch/word-settings.ts';
import { pushLimits } from './limits.ts';
import { mergedSettings, missingWordSettings } from './meilisearch-settings.ts';
import type { Attempt, RequestFailure } from './retry.ts';
import type { IndexAddress, PassageIndex, SearchIndex } from './search-index.ts';

const primaryKey = 'id';
const stateId = 'state';
const description = z.object({ createdAt: z.string() });
const savedState = z.object({
  state: z.looseObject({ identity: z.string().optional() }),
  savedAt: z.number().default(0),
});
type SavedState = z.infer<typeof savedState>;

/** The id under which the state of an index is kept after another index has taken its name. */
const formerStateId = (identity = ''): string => hash('sha256', identity);

export function openIndex({ url, index: name, environment, passages }: IndexAddress, attempt: Attempt): SearchIndex {
  const apiKey = environment.MINUTEBOOK_MEILISEARCH_KEY;
  const client = new Meilisearch({
    host: url.href,
    httpClient,
    timeout: pushLimits.requestTimeout,
    ...(apiKey && { apiKey }),
  });
  const index = client.index(name);
  const states = client.index(`${name}-state`);
  const call = <Result>(request: () => Promise<Result>, canShrink?: boolean): Promise<Result> =>
    attempt(request, (error) => explain(unwrapped(error), url), canShrink);
  /** Writes are only queued. Each check is its own attempt, so that the wait survives a restart and can be aborted. */
  const errorsOf = async ({ taskUid }: EnqueuedTask): Promise<string[]> => {
    for (let wait: number = pushLimits.taskPoll.first; ; wait *= 2) {
      const { status, error } = await call(() => client.tasks.getTask(taskUid));
      if (status === 'succeeded' || error?.code === 'index_already_exists') return [];
      if (status !== 'enqueued' && status !== 'processing') return [`task ${taskUid}: ${error?.message ?? status}`];
      await sleep(Math.min(wait, pushLimits.taskPoll.max));
    }
  };
  const complete = async (request: () => Promise<EnqueuedTask | null>): Promise<void> => {
    const task = await call(request);
    const [error] = task === null ? [] : await errorsOf(task);
    if (error) throw new MinutebookError('index_unavailable', `Meilisearch at ${url.host} failed ${error}`);
  };
  const exists = async (): Promise<boolean> => (await call(() => index.getRawInfo().catch(nullIfMissing))) !== null;
  const identify = (): Promise<string> => call(async () => description.parse(await index.getRawInfo()).createdAt);
  const readState = async (uid: string, id: string): Promise<SavedState | undefined> =>
    savedState.safeParse(await call(() => client.index(uid).getDocument(id).catch(nullIfMissing))).data;
  /** `/swap-indexes` renames an index with its creation time, but leaves its state under the earlier name. */
  const findState = async (identity: string): Promise<SavedState | undefined> => {
    const { results } = await call(() => client.getRawIndexes({ limit: pushLimits.listedIndexes }));
    let latest: SavedState | undefined;
    for (const { uid } of results.filter((each) => each.uid.endsWith('-state')))
      for (const id of [stateId, formerStateId(identity)]) {
        const saved = await readState(uid, id);
        if (saved?.state.identity === identity && saved.savedAt >= (latest?.savedAt ?? 0)) latest = saved;
      }
    return latest;
  };
  const write = (id: string, saved: object): Promise<void> =>
    complete(() => states.addDocuments([{ id, ...saved }], { primaryKey }));
  let lastSent: EnqueuedTask | undefined;
  /** The passages are counted first, because the task's own count can include copies that were only replaced. */
  const prune: PassageIndex['prune'] = async (group, onDeleted) => {
    if (lastSent) await errorsOf(lastSent);
    onDeleted((await call(() => index.getDocuments({ ...replacedFilter(group), limit: 0 }))).total);
    const task = await call(() => index.deleteDocuments(replacedFilter(group)));
    return () => errorsOf(task);
  };
  let opened: string | undefined;
  return {
    name,
    ...(passages && { passages: { prune } }),
    missingStateAdvice: 'After a swap, push must be able to read the -state index of its earlier name.',
    async open() {
      if (!(await exists())) await complete(() => client.createIndex(name, { primaryKey }));
      const identity = await identify();
      opened = identity;
      const own = await readState(states.uid, stateId);
      if (own?.state.identity === identity) return { identity, state: own.state };
      const found = await findState(identity);
      if (own) await write(formerStateId(own.state.identity), own);
      if (found) await write(stateId, found);
      return { identity, state: (found ?? own)?.state };
    },
    count: async () => (await call(() => index.getDocuments({ limit: 0 }))).total,
    async configure(earlier) {
      const current = await call(() => index.getSettings());
      await complete(() =>
        index.updateSettings(mergedSettings(current, passages ? passageSettings : settings, earlier)),
      );
      // Before Meilisearch 1.10, this setting is missing.
      if (current.localizedAttributes === null)
        await complete(() => index.updateLocalizedAttributes(localizedAttributes));
    },
    async adapt(catalogue, isPublic) {
      const missing = missingWordSettings(
        await call(() => index.getSettings()),
        await wordSettingsOf(catalogue, isPublic),
      );
      if (Object.keys(missing).length > 0) await complete(() => index.updateSettings(missing));
    },
    async drop() {
      const info = await call(() => index.getRawInfo().catch(nullIfMissing));
      if (info === null) return;
      if ((info.primaryKey ?? primaryKey) !== primaryKey) return complete(() => index.delete());
      // Settings cannot be copied to a new index, because Meilisearch does not give out the API key of an embedder.
      const identity = await identify();
      const own = await readState(states.uid, stateId);
      if (own && own.state.identity !== identity) await write(formerStateId(own.state.identity), own);
      await write(stateId, { state: { identity }, savedAt: Date.now() });
      await complete(() => index.deleteAllDocuments());
    },
    encode: (document) => `${JSON.stringify(withStems(document))}\n`,
    async send({ upserts, deletions }) {
      const tasks: EnqueuedTask[] = [];
      if (deletions.length > 0) tasks.push(await call(() => index.deleteDocuments([...deletions])));
      if (upserts.length > 0)
        tasks.push(
          await call(
            index.addDocumentsFromString.bind(index, upserts.join(''), 'application/x-ndjson', { primaryKey }),
            upserts.length > 1,
          ),
        );
      lastSent = tasks.at(-1) ?? lastSent;
      // No closure here may capture `upserts`, which would keep every unconfirmed batch in memory.
      return async () => (await Promise.all(tasks.map(errorsOf))).flat();
    },
    async saveState(state) {
      if (opened !== undefined && (await identify()) !== opened)
        throw new MinutebookError('index_unavailable', `The index ${name} was swapped during the push. Push again.`);
      await write(stateId, { state, savedAt: Date.now() });
    },
  };
}

/** The client's own requests lose the status of an error page that is not JSON, such as a proxy's 413. */
async function httpClient(...request: Parameters<typeof fetch>): Promise<unknown> {
  const response = await fetch(...request);
  const text = await response.text();
  // A 404 page must not pass for a missing index.
  const isErrorPage = !response.ok && response.status !== 404 && !text.startsWith('{');
  const body = text === '' || isErrorPage ? undefined : JSON.parse(text);
  if (!response.ok) throw new MeilisearchApiError(response, body);
  return body;
}

/** The client wraps whatever `httpClient` throws. */
function unwrapped(error: unknown): unknown {
  const cause = error instanceof MeilisearchRequestError ? error.cause : null;
  return cause instanceof MeilisearchApiError || cause instanceof SyntaxError ? cause : error;
}

function nullIfMissing(error: unknown): null {
  const cause = unwrapped(error);
  if (cause instanceof MeilisearchApiError && cause.response.status === 404) return null;
  throw error;
}

function explain(error: unknown, { host }: URL): RequestFailure {
  if (error instanceof MeilisearchRequestError)
    return {
      status: null,
      isTimeout: error.cause instanceof MeilisearchRequestTimeOutError,
      message: `Meilisearch at ${host} ${describeNetworkError(error)}.`,
    };
  // A SyntaxError may come from a proxy's own page, which is worth a retry.
  if (!(error instanceof MeilisearchApiError))
    return {
      status: error instanceof SyntaxError ? null : 200,
      message: `${host} does not respond like Meilisearch. Check --to and --url.`,
    };
  const { status } = error.response;
  const advice = status === 401 || status === 403 ? ' Check MINUTEBOOK_MEILISEARCH_KEY and its permissions.' : '';
  return { status, message: `Meilisearch at ${host} responded with ${status}: ${error.message}${advice}` };
}
