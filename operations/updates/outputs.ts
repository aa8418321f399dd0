// Writes the remembered outputs whose inputs have changed, or that no longer hold what was written.
import fs from 'node:fs';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type OutputKind, outputKind, type Place, type PlaceResult, type Problem } from '#schemas/updates.ts';
import type { TaskContext } from '../archive/context.ts';
import type { Call } from '../tasks/task.ts';
import { internalInputs, publicInputs, stampOf } from './inputs.ts';
import { lockOutput } from './lock.ts';
import { outputKinds, type Written } from './output-kinds.ts';
import {
  changePlace,
  deviceOf,
  digestOf,
  forgetPlace,
  isPaused,
  mayBeDisconnected,
  readPlaces,
  readSources,
} from './places.ts';
import { type Attempt, failedWith, joinResults, pausedResult, saveResult } from './results.ts';

export interface PlaceHooks {
  /** Called before a source is looked at, and before an output is written. */
  readonly onPlace?: ((place: Pick<Place, 'kind' | 'place'>) => void) | undefined;
}

interface Scope {
  /** Also writes those in which nothing has changed. */
  readonly force: boolean;
  /** Default: all. */
  readonly kinds?: readonly OutputKind[] | undefined;
  /** No output is asked what it holds. */
  readonly followsLogs?: boolean;
}

type Outcome = Attempt & Pick<Written, 'isSame'>;

/** A failure of one output stops no other. `earlier` are the results of this update so far. */
export async function updateEachOutput(
  context: TaskContext,
  { force, kinds = outputKind.options, followsLogs = false }: Scope,
  { signal, onPlace }: Call<PlaceHooks>,
  earlier: readonly PlaceResult[] = [],
): Promise<PlaceResult[]> {
  const { store } = context;
  let check: Promise<ProtectedStore> | undefined;
  let isFresh = true;
  // The first output takes over the check that has found it outdated.
  const protectAll: TaskContext['protectAll'] = (id) => {
    const reused = isFresh && check;
    isFresh = false;
    return reused || context.protectAll(id);
  };
  async function inputsOf({ options }: Place): Promise<string> {
    if (options.all) return internalInputs(store, await context.catalogue.listFromLogs?.());
    if (check === undefined) [check, isFresh] = [context.protectAll(), true];
    return publicInputs(await check);
  }
  /** Null if it is gone, and has been forgotten. */
  async function attempt(output: Place): Promise<Outcome | null> {
    const { ask, isGone, write } = outputKinds[outputKind.parse(output.kind)];
    if (await isGone?.(store, output)) {
      // Another run may be writing it for the first time.
      await using _lock = await lockOutput(store, output, signal);
      if (await isGone?.(store, output)) return await forget(store, output);
    }
    await noteDevice(store, output);
    const stamp = stampOf(output, await inputsOf(output));
    const held = async (): Promise<string[]> =>
      followsLogs || !ask ? [] : [digestOf(await ask(store, output, signal))];
    if (!force && output.stamps.includes(stamp) && (await held()).every((each) => output.stamps.includes(each)))
      return { state: 'unchanged', count: output.last?.count ?? 0, problems: [] };
    onPlace?.(output);
    await using _alarm = alarmIfSlow(store, output);
    await using _lock = await lockOutput(store, output, signal);
    const writing = write({ ...context, protectAll }, output, { signal, followsLogs });
    const { problems, isComplete, ...written } = await writing.finally(() => {
      isFresh = false;
    });
    const stamps = isComplete ? [stamp, ...(await held())] : [];
    // A server always has uploads on their way.
    const lasting = (await withoutThoseOfSources(store, problems)).filter(
      ({ code }) => !followsLogs || !['unread', 'unfinished-import'].includes(code),
    );
    return { state: 'updated', ...written, stamps, problems: lasting.map((problem) => ({ ...problem, stamp })) };
  }
  const outputs = (await readPlaces(store)).places.filter((place) => kinds.some((kind) => kind === place.kind));
  const results = await Array.fromAsync(outputs, async (output) => {
    if (isPaused(store, output)) return pausedResult(output);
    const result: Outcome | null = await attempt(output).catch((error: unknown) => ({
      ...failedWith(error),
      stamps: [],
    }));
    signal.throwIfAborted();
    if (result === null) return { ...pausedResult(output), state: 'forgotten' as const, problems: [forgotten] };
    const saved = await saveResult(store, output, result);
    const before = earlier.find(({ id }) => id === output.id);
    return joinResults(before, result.isSame && !force ? { ...saved, state: 'unchanged' } : saved);
  });
  return [...earlier.filter(({ state }) => state === 'forgotten'), ...results];
}

const forgotten = {
  code: 'gone',
  message: 'It was moved, deleted or replaced, so later masks do not reach it.',
  advice: 'If a copy is public, delete that and write the output again.',
  isNew: true,
};

/** A file that could not be read is a problem of its source, with its own exit code. An upload has no source. */
async function withoutThoseOfSources(store: Store, problems: readonly Problem[]): Promise<readonly Problem[]> {
  if (!problems.some(({ code }) => code === 'failed')) return problems;
  const { sources } = await readSources(store);
  const reported = new Set(sources.flatMap(({ last }) => last?.problems.map(({ document }) => document) ?? []));
  return problems.filter(({ code, document }) => code !== 'failed' || !reported.has(document));
}

/** The number of a drive may change when it is connected again. */
async function noteDevice(store: Store, { id, place, device: known }: Place): Promise<void> {
  const device = fs.existsSync(place) ? deviceOf(place) : undefined;
  if (device !== undefined && device !== known) await changePlace(store, id, (output) => ({ ...output, device }));
}

async function forget(store: Store, output: Place): Promise<null> {
  if (mayBeDisconnected(output))
    throw new MinutebookError('bad_args', 'Its drive is not connected. Connect it, or remove this output.');
  await forgetPlace(store, output.id);
  return null;
}

/** With the wait for its batch, a change has then taken about a minute. */
const slowMilliseconds = 45_000;

/** Says that an output is behind while it takes long to write. Its next result ends that. */
function alarmIfSlow(store: Store, { id }: Place): AsyncDisposable {
  let saving: Promise<unknown> | undefined;
  const timer = setTimeout(() => {
    const time = new Date().toISOString();
    const alarm = {
      code: 'behind',
      message: 'It is still being written, and lacks the latest changes.',
      isAlarm: true,
      since: time,
    };
    saving = changePlace(store, id, ({ last = { time, count: 0, problems: [] }, ...place }) => ({
      ...place,
      last: { ...last, problems: [...last.problems, alarm] },
    })).catch(() => undefined);
  }, slowMilliseconds);
  return {
    async [Symbol.asyncDispose]() {
      clearTimeout(timer);
      await saving;
    },
  };
}
