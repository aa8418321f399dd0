// A Meilisearch index as the target of `push`. An index has no metadata, so the state is in a second one, `<index>-state`.
import { setTimeout as sleep } from 'node:timers/promises';
import { type EnqueuedTask, Meilisearch, MeilisearchApiError, MeilisearchRequestError } from 'meilisearch';
import * as z from 'zod';
import { MinutebookError } from '../../pipeline/errors.ts';
import { describeNetworkError } from '../../pipeline/network-errors.ts';
import { localizedAttributes, settings } from '../meilisearch/meilisearch.ts';
import { pushLimits } from './limits.ts';
import type { Attempt, RequestFailure } from './retry.ts';
import type { IndexAddress, SearchIndex } from './search-index.ts';

const primaryKey = 'id';
const stateId = 'state';
const description = z.object({ createdAt: z.string() });

export function openIndex({ url, index: name, environment }: IndexAddress, attempt: Attempt): SearchIndex {
  const apiKey = environment.MINUTEBOOK_MEILISEARCH_KEY;
  const client = new Meilisearch({ host: url.href, timeout: pushLimits.requestTimeout, ...(apiKey && { apiKey }) });
  const index = client.index(name);
  const states = client.index(`${name}-state`);
  const call = <Result>(request: () => Promise<Result>): Promise<Result> =>
    attempt(request, (error) => explain(error, url));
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
  return {
    name,
    async open() {
      if (!(await exists())) await complete(() => client.createIndex(name, { primaryKey }));
      const { createdAt } = await call(async () => description.parse(await index.getRawInfo()));
      const saved = await call(() => states.getDocument(stateId).catch(nullIfMissing));
      return { identity: createdAt, state: saved?.state };
    },
    isEmpty: async () => (await call(() => index.getDocuments({ limit: 0 }))).total === 0,
    async configure() {
      await complete(() => index.updateSettings(settings));
      // This route is missing before Meilisearch 1.10.
      await complete(() => index.updateLocalizedAttributes(localizedAttributes).catch(nullIfMissing));
    },
    async drop() {
      if (await exists()) await complete(() => index.delete());
    },
    encode: (document) => `${JSON.stringify(document)}\n`,
    async send({ upserts, deletions }) {
      const tasks: EnqueuedTask[] = [];
      if (deletions.length > 0) tasks.push(await call(() => index.deleteDocuments([...deletions])));
      if (upserts.length > 0)
        tasks.push(
          await call(
            index.addDocumentsFromString.bind(index, upserts.join(''), 'application/x-ndjson', { primaryKey }),
          ),
        );
      // No closure here may capture `upserts`, which would keep every unconfirmed batch in memory.
      return async () => (await Promise.all(tasks.map(errorsOf))).flat();
    },
    saveState: (state) => complete(() => states.addDocuments([{ id: stateId, state }], { primaryKey })),
  };
}

function nullIfMissing(error: unknown): null {
  if (error instanceof MeilisearchApiError && error.response.status === 404) return null;
  throw error;
}

function explain(error: Error, { host }: URL): RequestFailure {
  if (error instanceof MeilisearchRequestError)
    return { status: null, message: `Meilisearch at ${host} ${describeNetworkError(error)}.` };
  // The client throws a SyntaxError for a proxy's HTML error page, which is worth a retry.
  if (!(error instanceof MeilisearchApiError))
    return {
      status: error instanceof SyntaxError ? null : 200,
      message: `${host} does not respond like Meilisearch. Check --to and --url.`,
    };
  const { status } = error.response;
  const advice = status === 401 || status === 403 ? ' Check MINUTEBOOK_MEILISEARCH_KEY and its permissions.' : '';
  return { status, message: `Meilisearch at ${host} responded with ${status}: ${error.message}${advice}` };
}
