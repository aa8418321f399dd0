// The default OCR engine: tesseract.js in a worker thread, offline. docs/ocr.md explains which core it loads.
import { once } from 'node:events';
import path from 'node:path';
import Tesseract from 'tesseract.js';
import type { OcrLanguage } from '../languages.ts';
import { type Engine, tesseractParameters } from './engine.ts';
import { linesOfHocr } from './hocr.ts';
import { languageData, languageFile } from './language-data.ts';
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
 * A worker loads languages from one folder, but each language is a package of its own. Further languages are therefore
 * copied to the worker's in-memory file system. There is no `errorHandler`: with one, a failed start never settles,
 * whereas without one any engine error ends the process, which the pool replaces.
 */
async function startWorker([primary = 'eng', ...others]: readonly OcrLanguage[]): Promise<Tesseract.Worker> {
  const mode = Tesseract.OEM.LSTM_ONLY;
  const langPath = path.dirname(languageFile(primary));
  const [[thread], worker] = await Promise.all([
    once(process, 'worker'),
    Tesseract.createWorker(primary, mode, { langPath, cacheMethod: 'none' }),
  ]);
  // Standard output carries the messages to the parent process, so whatever Tesseract prints is discarded.
  thread.stdout.unpipe().resume();
  if (others.length === 0) return worker;
  for (const language of others) await worker.FS('writeFile', [`${language}.traineddata`, languageData(language)]);
  await worker.reinitialize(primary, mode, `tessedit_load_sublangs ${others.join('+')}`);
  return worker;
}
