// Keeps V8 from optimising ONNX Runtime's Cast operator. It is one WebAssembly function of 490 kB, which becomes hot after
// some 200 pages and takes 350 MB to optimise.
import { setFlagsFromString } from 'node:v8';
import { InferenceSession, Tensor } from 'onnxruntime-web';

/** The ONNX model `int64 y = Cast(int32 x)`, opset 18. */
const model = 'CAg6MgoXCgF4EgF5IgRDYXN0KgkKAnRvGAegAQISAWdaCQoBeBIECgIIBmIJCgF5EgQKAggHQgIQEg==';

/** Call before any other session. V8 compiles a function at its first call, and reads the filter only then. */
export async function compileCastUnoptimised(): Promise<void> {
  const session = await InferenceSession.create(Buffer.from(model, 'base64'), { graphOptimizationLevel: 'disabled' });
  setFlagsFromString('--wasm-tier-up-filter=0');
  try {
    await session.run({ x: new Tensor(Int32Array.of(0)) });
  } finally {
    setFlagsFromString('--wasm-tier-up-filter=-1');
  }
  await session.release();
}
