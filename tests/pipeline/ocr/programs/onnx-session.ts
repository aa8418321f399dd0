// Runs the OCR model that its first argument names, and prints the runtime. With `bare`, it bypasses minutebook.
import fs from 'node:fs';
import { openNetwork } from '#pipeline/readers/ocr/engine/paddle/network.ts';
import { loadRuntime } from '#pipeline/readers/ocr/engine/paddle/runtime.ts';

const [model = '', mode] = process.argv.slice(2);
if (mode === 'bare') await (await import('onnxruntime-node')).default.InferenceSession.create(model);
else {
  const network = await openNetwork(fs.readFileSync(model));
  const channels = Array.from({ length: 3 }, () => ({ mean: 0.5, deviation: 0.5 }));
  const { length } = await network.run({ width: 32, height: 32, pixels: new Uint8Array(1024) }, channels);
  console.log((await loadRuntime()).name, length);
}
