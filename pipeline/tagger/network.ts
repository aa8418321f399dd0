// Runs the tagger's network with ONNX Runtime. Its WebAssembly build gives the same bytes on every CPU.
import type { Tensor } from 'onnxruntime-web';
import type { ScoredWindow } from '../../extractors/sources/tagger/decode/candidates.ts';
import { bagNames, featureHash, type Window } from '../../extractors/sources/tagger/windows.ts';
import { MinutebookError } from '../errors.ts';
import { type ModelFiles, readModelFiles } from './model-files.ts';

export interface Network {
  run(window: Window): Promise<ScoredWindow>;
}

let installed: Promise<Network> | null = null;

/** The package's model, loaded once per process. Rejects with `tagger_unavailable` if it or the runtime is damaged. */
export async function installedNetwork(): Promise<Network> {
  installed ??= openNetwork(readModelFiles()).catch((cause: unknown) => {
    installed = null;
    throw new MinutebookError('tagger_unavailable', `ONNX Runtime cannot load the tagger's model: ${cause}`, { cause });
  });
  return installed;
}

export async function openNetwork({ graph, vocabulary }: ModelFiles): Promise<Network> {
  const runtime = await import('onnxruntime-web');
  // With one thread the runtime starts no worker. In Node.js it reads its WebAssembly from its own package.
  runtime.env.wasm.numThreads = 1;
  runtime.env.logLevel = 'error';
  const session = await runtime.InferenceSession.create(graph, { graphOptimizationLevel: 'basic' });
  const vector = (values: readonly number[]): Tensor => new runtime.Tensor(Int32Array.from(values), [values.length]);
  return {
    async run(window) {
      const { bags, form } = window;
      const feeds: Record<string, Tensor> = { form: vector(form) };
      for (const bag of bagNames) {
        const { rows, index } = bags[bag];
        const width = rows.reduce((max, row) => Math.max(max, row.length), 1);
        const ids = new Int32Array(rows.length * width);
        for (const [i, row] of rows.entries())
          for (const [k, feature] of row.entries()) ids[i * width + k] = idOf(featureHash(bag, feature), vocabulary);
        feeds[`${bag}.rows`] = new runtime.Tensor(ids, [rows.length, width]);
        feeds[`${bag}.index`] = vector(index);
      }
      const { scores } = await session.run(feeds);
      if (!(scores?.data instanceof Float32Array)) throw new Error('The network of the tagger gave no scores.');
      return { ...window, scores: scores.data };
    },
  };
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
