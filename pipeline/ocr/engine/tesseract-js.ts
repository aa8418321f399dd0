// The default OCR engine: tesseract.js in a worker thread, offline. docs/architecture.md explains which core it loads.
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import Tesseract from 'tesseract.js';
import type { OcrLanguage } from '../languages.ts';
import { type Engine, tesseractParameters } from './engine.ts';
import { linesOfHocr } from './hocr.ts';
import { languageFile } from './language-data.ts';
import { encodeTiff } from './tiff.ts';

export function openTesseractJs(): Engine {
  let current: { readonly key: string; readonly worker: Tesseract.Worker } | null = null;
  const workerFor = async (languages: readonly OcrLanguage[]): Promise<Tesseract.Worker> => {
    const key = languages.join('+');
    if (current?.key === key) return current.worker;
    // V8 shares optimised WebAssembly code between live threads, so the old worker ends after the new one starts.
    const worker = await startWorker(languages);
    await current?.worker.terminate();
    current = { key, worker };
    return worker;
  };
  return {
    async read(image, resolution, languages, options) {
      const worker = await workerFor(languages);
      await worker.setParameters(tesseractParameters(resolution, options));
      const { data } = await worker.recognize(encodeTiff(image), {}, { text: false, hocr: true });
      return linesOfHocr(data.hocr ?? '');
    },
    async close() {
      await current?.worker.terminate();
      current = null;
    },
  };
}

/**
 * A worker loads its languages from one folder, but each language is a package of its own. Several languages are
 * therefore copied into the sandbox's working folder until they are loaded.
 */
async function startWorker(languages: readonly OcrLanguage[]): Promise<Tesseract.Worker> {
  const files = languages.map(languageFile);
  if (files[0] !== undefined && files.length === 1) return createWorker(languages, path.dirname(files[0]));
  const folder = fs.mkdtempSync(path.resolve('tessdata-'));
  try {
    for (const file of files) fs.copyFileSync(file, path.join(folder, path.basename(file)));
    return await createWorker(languages, folder);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

/** With an `errorHandler`, a failed start would never settle. Without one it ends the process, which the pool replaces. */
async function createWorker(languages: readonly OcrLanguage[], langPath: string): Promise<Tesseract.Worker> {
  const [[thread], worker] = await Promise.all([
    once(process, 'worker'),
    Tesseract.createWorker([...languages], Tesseract.OEM.LSTM_ONLY, { langPath, cacheMethod: 'none' }),
  ]);
  // Standard output carries the messages to the parent process, so whatever Tesseract prints is discarded.
  thread.stdout.unpipe().resume();
  return worker;
}
