// Keeps a network's scores for each window on disk, because benchmarks read the same documents many times.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { kernelsInBase64 } from '#pipeline/stages/tagger/kernels/compiled.ts';
import { modelFolder } from '#pipeline/stages/tagger/model-files.ts';
import type { Network } from '#pipeline/stages/tagger/network.ts';
import { networkIn } from '#training/model-folder.ts';

export function cachedNetwork(work: string, model: string = modelFolder): Network {
  const graph = fs.readFileSync(path.join(model, 'network.onnx'), 'base64');
  const folder = path.join(work, 'scores', hash('sha256', graph + kernelsInBase64));
  fs.mkdirSync(folder, { recursive: true });
  let network: Promise<Network> | undefined;
  return {
    async run(window) {
      const file = path.join(folder, hash('sha1', JSON.stringify([window.bags, window.form])));
      if (!fs.existsSync(file)) {
        network ??= networkIn(model);
        fs.writeFileSync(`${file}.part`, (await (await network).run(window)).scores);
        fs.renameSync(`${file}.part`, file);
      }
      return { ...window, scores: new Float32Array(Uint8Array.from(fs.readFileSync(file)).buffer) };
    },
  };
}
