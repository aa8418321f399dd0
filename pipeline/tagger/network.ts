// Scores windows of text with the tagger's network. It has a thread of its own, so other stages go on while it loads or runs.
import { once } from 'node:events';
import { setFlagsFromString } from 'node:v8';
import { Worker } from 'node:worker_threads';
import PQueue from 'p-queue';
import type { ScoredWindow } from '../../extractors/tagger/decode/candidates.ts';
import { bagNames, featureHash } from '../../extractors/tagger/features/bags.ts';
import type { Window } from '../../extractors/tagger/windows.ts';
import { compilerFlags } from '../config/compiler-flags.ts';
import { programPath } from '../config/installation.ts';
import { MinutebookError } from '../errors.ts';
import { type ModelFiles, readModelFiles } from './model-files.ts';
import type { Feeds } from './thread.ts';

export interface Network {
  run(window: Window): Promise<ScoredWindow>;
}

let installed: Promise<Network> | null = null;

/** The package's model, loaded once per process. Rejects with `tagger_unavailable` if it or the runtime is damaged. */
export async function installedNetwork(): Promise<Network> {
  installed ??= openNetwork(readModelFiles()).catch((cause: unknown) => {
    installed = null;
    throw new MinutebookError('tagger_unavailable', `ONNX Runtime cannot load the offline reader: ${cause}`, { cause });
  });
  return installed;
}

export async function openNetwork({ graph, vocabulary }: ModelFiles): Promise<Network> {
  // The runtime keeps the state of a run in one place, so runs must not overlap.
  const runs = new PQueue({ concurrency: 1 });
  let thread: Worker | null = await startThread(graph);
  const score = async (feeds: Feeds): Promise<unknown> => {
    try {
      thread ??= await startThread(graph);
      thread.postMessage(feeds);
      return await reply(thread);
    } catch (error) {
      // An error ends the thread, and must fail only this window.
      thread = null;
      throw error;
    }
  };
  return {
    async run(window) {
      const feeds = feedsOf(window, vocabulary);
      const scores = await runs.add(() => score(feeds));
      if (!(scores instanceof Float32Array)) throw new Error('The network of the tagger gave no scores.');
      return { ...window, scores };
    },
  };
}

async function startThread(graph: Uint8Array): Promise<Worker> {
  // A command that runs the tagger in its own process was not started with these.
  for (const flag of compilerFlags) if (flag.startsWith('--wasm-')) setFlagsFromString(flag);
  // The runtime compares `workerData` with a string, which would convert bare bytes to text.
  const thread = new Worker(programPath('tagger'), { workerData: { graph }, execArgv: [] });
  await reply(thread);
  return thread;
}

/** An idle thread does not keep the process alive. */
async function reply(thread: Worker): Promise<unknown> {
  thread.ref();
  const [message] = await once(thread, 'message');
  thread.unref();
  return message;
}

function feedsOf({ bags, form }: Window, vocabulary: Uint32Array): Feeds {
  const vector = (values: readonly number[]): Feeds[string] => ({
    values: Int32Array.from(values),
    shape: [values.length],
  });
  const feeds: Feeds = { form: vector(form) };
  for (const bag of bagNames) {
    const { rows, index } = bags[bag];
    const width = rows.reduce((max, row) => Math.max(max, row.length), 1);
    const values = new Int32Array(rows.length * width);
    for (const [i, row] of rows.entries())
      for (const [k, feature] of row.entries()) values[i * width + k] = idOf(featureHash(bag, feature), vocabulary);
    feeds[`${bag}.rows`] = { values, shape: [rows.length, width] };
    feeds[`${bag}.index`] = vector(index);
  }
  return feeds;
}

/** Ids count from 1 in the sorted hashes. An unknown feature is 0, which has no weights. */
function idOf(hash: number, vocabulary: Uint32Array): number {
  let [low, high] = [0, vocabulary.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((vocabulary[middle] ?? 0) < hash) low = middle + 1;
    else high = middle;
  }
  return vocabulary[low] === hash ? low + 1 : 0;
}
