// Entry point of the thread that runs the tagger's graph. ONNX Runtime's WebAssembly build gives the same bytes on every CPU.
import { parentPort, workerData } from 'node:worker_threads';
import { env, InferenceSession, Tensor } from 'onnxruntime-web';
import { compileCastUnoptimised } from './unoptimised-cast.ts';

/** The inputs of the graph, by name. */
export type Feeds = Record<string, { readonly values: Int32Array; readonly shape: readonly number[] }>;

// With one thread the runtime starts no others. In Node.js it reads its WebAssembly from its own package.
env.wasm.numThreads = 1;
env.logLevel = 'error';
await compileCastUnoptimised();
const session = await InferenceSession.create(workerData.graph, { graphOptimizationLevel: 'basic' });

parentPort?.on('message', async (feeds: Feeds) => {
  const tensors = Object.entries(feeds).map(([name, { values, shape }]) => [name, new Tensor(values, shape)]);
  const { scores } = await session.run(Object.fromEntries(tensors));
  parentPort?.postMessage(scores?.data);
});
parentPort?.postMessage('ready');
