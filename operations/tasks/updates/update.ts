// Imports what is new at each remembered source, and publishes and pushes before and after that. See docs/updating.md.
import PQueue from 'p-queue';
import * as z from 'zod';
import type { TaskContext } from '#operations/archive/context.ts';
import { noteUpdate, readUpdates } from '#operations/updates/history.ts';
import { hostOf, joinedProgress, mapByHost, type ProgressHooks, sourcesInOrder } from '#operations/updates/hosts.ts';
import { lockUpdates } from '#operations/updates/lock.ts';
import { OutputWriter } from '#operations/updates/output-writer.ts';
import type { PlaceHooks } from '#operations/updates/outputs.ts';
import { isPaused, readPlaces } from '#operations/updates/places.ts';
import { failedWith, pausedResult, saveResult } from '#operations/updates/results.ts';
import { openSharedPool } from '#pipeline/jobs/intake/local/pools.ts';
import type { WorkerPool } from '#pipeline/jobs/workers/pool.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Place, PlaceResult } from '#schemas/updates.ts';
import { news } from '../news.ts';
import { importFiles } from '../process/import.ts';
import { type Call, defineTask, parseInput } from '../task.ts';

const input = z.strictObject({
  /** A source must allow them too. */
  allowPrivateAddresses: z.boolean().default(false),
  /** False keeps files away from LibreOffice. */
  mayConvert: z.boolean().default(true),
  /** Also publishes and pushes if nothing has changed. */
  force: z.boolean().default(false),
  /** The address of the queue whose workers read the files. */
  redis: z.string().optional(),
});

type Hooks = PlaceHooks & ProgressHooks;

export const update = defineTask({
  input,
  async run(context, options, call: Call<Hooks>) {
    const { store } = context;
    const { signal } = call;
    await using _lock = await lockUpdates(store);
    const started = new Date().toISOString();
    const { places, damaged } = await readPlaces(store);
    requireAny(context, places);
    // What an interrupted update has read is reported by the next one, also if it was the first.
    const [last] = await readUpdates(store);
    if (!last) await noteUpdate(store, { started, ended: started, added: 0 });
    const since = last?.ended ?? started;
    await using writer = new OutputWriter(context, call);
    const sources = await importAll(context, sourcesInOrder(places), options, call, writer);
    const outputs = await writer.write(options.force);
    const found = await news.run(context, parseInput(news.input, { since }), { signal });
    const added = sources.reduce((sum, { count }) => sum + count, 0);
    await noteUpdate(store, { started, ended: new Date().toISOString(), added });
    const warnings = damaged.map((id) => ({
      code: 'damaged_source',
      message: `The source or output ${id} is damaged. Run \`minutebook sources remove ${id}\`, and import, publish or push it again.`,
    }));
    return { sources, outputs, news: found, warnings };
  },
});

function requireAny({ store }: TaskContext, places: readonly Place[]): void {
  const [first] = places;
  if (first === undefined)
    throw new MinutebookError('bad_args', 'This store remembers no source, website or index.', {
      advice: 'Import a folder or an address, publish or push once. From then on, `minutebook update` repeats it.',
    });
  if (places.every((place) => isPaused(store, place)))
    throw new MinutebookError(
      'bad_args',
      `The sources and outputs were remembered when this store was at ${first.home.store}${first.home.machine ? `, on ${first.home.machine}` : ''}. A copy would overwrite the website of its original, so they are paused.`,
      { advice: 'Check them with `minutebook sources`. If the store has moved, run `minutebook sources resume`.' },
    );
}

async function importAll(
  context: TaskContext,
  sources: readonly Place[],
  { allowPrivateAddresses, mayConvert, redis }: z.output<typeof input>,
  call: Call<Hooks>,
  writer: OutputWriter,
): Promise<PlaceResult[]> {
  const { store } = context;
  const { signal } = call;
  const waiting = new Set(sources.filter((source) => !isPaused(store, source)));
  // Hiding never waits for a source, which may take hours.
  if (waiting.size > 0) await writer.write();
  const isShared = redis !== undefined || new Set([...waiting].map(hostOf)).size > 1;
  const pool = isShared ? await openPool(context, redis, signal) : undefined;
  const model = new PQueue({ concurrency: 1 });
  const shared = { mayConvert, pool, inTurn: <Value>(work: () => Promise<Value>) => model.add(work) };
  const hooks = { ...call, ...joinedProgress(call) };

  async function importAgain(source: Place): Promise<PlaceResult> {
    const { options, place } = source;
    const given = parseInput(importFiles.input, {
      ...options,
      paths: [place],
      allowPrivateAddresses: allowPrivateAddresses && options.allowPrivateAddresses === true,
    });
    const { remembered } = await importFiles.run(context, given, { ...hooks, repeats: { ...shared, source } });
    return remembered[0] ?? pausedResult(source);
  }

  return mapByHost(sources, async (source) => {
    if (!waiting.has(source)) return pausedResult(source);
    signal.throwIfAborted();
    call.onPlace?.(source);
    const result = await importAgain(source).catch((error: unknown) => {
      signal.throwIfAborted();
      return saveResult(store, source, failedWith(error));
    });
    signal.throwIfAborted();
    waiting.delete(source);
    const mayHide =
      result.replaced || result.problems.some(({ code, isNew }) => isNew && ['taken_down', 'restored'].includes(code));
    if (waiting.size > 0 && mayHide) await writer.write();
    else if (waiting.size > 0 && result.count > 0) writer.writeSoon();
    return result;
  }).finally(() => pool?.close());
}

async function openPool(
  { store, address, jobs }: TaskContext,
  redis: string | undefined,
  signal: AbortSignal,
): Promise<WorkerPool> {
  const local = openSharedPool(address, jobs, signal);
  if (redis === undefined) return local;
  const { openQueuePool } = await import('#pipeline/jobs/intake/local/queue-pool.ts');
  return openQueuePool(new URL(redis), store, local, signal);
}
