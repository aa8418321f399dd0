// Imports and corrects PDFs in this process, with real reader and OCR processes and any options.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll } from 'vitest';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { pipeline } from '#pipeline/pipeline.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { storeOptions } from '#pipeline/stages/edits/stored-options.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { appendRequest } from '#pipeline/store/records/history.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { emptyFolder } from '../exporting.ts';

export async function openImporter() {
  const [readers, ocr] = [await openReaderPool({ size: 1 }), await openOcrPool({ size: 1 })];
  afterAll(() => Promise.all([readers.close(), ocr.close()]));
  // Each page is read once, whichever store asks for it.
  const results = new Map<string, ReturnType<Context['recognise']>>();
  const recognise: Context['recognise'] = (request) => {
    const key = JSON.stringify({ ...request, path: path.basename(request.path) });
    results.set(key, results.get(key) ?? ocr.recognise(request));
    return results.get(key) ?? ocr.recognise(request);
  };
  return (store: Store, pdf: Uint8Array, name = 'minutes.pdf') => {
    const id = hash('sha256', pdf);
    const original = { path: path.join(emptyFolder(), id), name, sha256: id, size: pdf.length };
    fs.writeFileSync(original.path, pdf);
    let options: Partial<Configuration> = {};
    const extract = async (next = options) => {
      options = next;
      const configuration: Configuration = { ocr: 'auto', limits: {}, ocrLanguages: ['eng'], ...options };
      const build = describeBuild(pipeline.stages, configuration);
      await storeOptions(store, build, configuration);
      await appendRequest(store, await documentState(store, id), build.version);
      const signal = new AbortController().signal;
      const note = () => undefined;
      const context = { store, build, configuration, signal, read: readers.read, recognise, note };
      const [first] = (await pipeline.run(original, context, note)).meetings;
      if (!first) throw new Error('The extraction gave no meeting.');
      return first;
    };
    const rebuilder = { rebuild: async () => void (await extract()) };
    const correctMeeting = (meeting: string, ...edits: Edit[]) =>
      saveCorrection({ store, rebuilder }, meeting, { author: 'Zelda', edits });
    return { id, extract, correctMeeting, correct: (...edits: Edit[]) => correctMeeting(id, ...edits) };
  };
}
