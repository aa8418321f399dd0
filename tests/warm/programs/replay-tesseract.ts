// Loaded into an OCR process: records what Tesseract reads in an image, and replays it for the same pixels and settings.
//
// Rendering, erasing and all other code of the product still run, so a recording cannot hide a change in them.
import { createHash, randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { isMainThread } from 'node:worker_threads';
import type Tesseract from 'tesseract.js';

const folder = process.env.MINUTEBOOK_TEST_OCR ?? '';

function replaying(worker: Tesseract.Worker, firstLanguages: unknown, mode: unknown): Tesseract.Worker {
  const settings = { languages: [firstLanguages].flat().join('+'), mode, parameters: {} };
  return {
    ...worker,
    reinitialize(languages, ...rest) {
      Object.assign(settings, { languages, parameters: {} });
      return worker.reinitialize(languages, ...rest);
    },
    setParameters(parameters) {
      Object.assign(settings.parameters, parameters);
      return worker.setParameters(parameters);
    },
    async recognize(image, ...options) {
      const key = createHash('sha256').update(JSON.stringify([settings, options]));
      const file = path.join(folder, `${key.update(image as Buffer).digest('hex')}.json`);
      if (fs.existsSync(file)) return JSON.parse(fs.readFileSync(file, 'utf8'));
      const result = await worker.recognize(image, ...options);
      // Another process may be reading the same image.
      const part = path.join(folder, randomUUID());
      fs.writeFileSync(part, JSON.stringify(result));
      fs.renameSync(part, file);
      return result;
    },
  };
}

// Tesseract's own thread loads this module too.
if (isMainThread) {
  const { default: tesseract } = await import('tesseract.js');
  const { createWorker } = tesseract;
  tesseract.createWorker = async (languages, mode, ...rest) =>
    replaying(await createWorker(languages, mode, ...rest), languages, mode);
}
