// The OCR engine that needs no download: tesseract.js in a worker thread, offline.
//
// On Node.js it loads its relaxed SIMD core, whatever `corePath` says. Relaxed instructions can give different
// results on different processors. Version 7.0.0 uses one, tests it at start-up, and falls back if it is not exact.
// Check this again when you upgrade. ARM is untested.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import Tesseract from 'tesseract.js';
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { type Engine, tesseractParameters } from './engine.ts';
import { linesOfHocr } from './hocr.ts';
import { languageFile } from './language-data.ts';
import { encodeTiff } from './tiff.ts';

export function openTesseractJs(): Engine {
  // The processes of a pool share the sandbox's working folder.
  const folder = path.resolve(`tessdata-${randomUUID()}`);
  let current: { readonly key: string; readonly worker: Tesseract.Worker } | null = null;
  const workerFor = async (languages: readonly OcrLanguage[]): Promise<Tesseract.Worker> => {
    const key = languages.join('+');
    if (current?.key === key) return current.worker;
    const worker = await withLanguageFiles(folder, languages, async () => {
      await current?.worker.reinitialize(key);
      return current?.worker ?? createWorker(languages, folder);
    });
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

/** A worker loads all its languages from one folder, but each language is a package of its own. */
async function withLanguageFiles<Result>(
  folder: string,
  languages: readonly OcrLanguage[],
  load: () => Promise<Result>,
): Promise<Result> {
  fs.mkdirSync(folder);
  try {
    for (const file of languages.map(languageFile)) fs.copyFileSync(file, path.join(folder, path.basename(file)));
    return await load();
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
