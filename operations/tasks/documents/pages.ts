// The pages of a stored document, and reading them again.

import * as z from 'zod';
import { localAuthor } from '#pipeline/jobs/review/corrections/local.ts';
import { type CorrectedMeeting, findCorrections, readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { type FilePages, poorFiles, poorPageCounts } from '#pipeline/jobs/review/poor-pages.ts';
import { rereadFiles } from '#pipeline/jobs/review/reread.ts';
import { textLayerReader } from '#pipeline/jobs/review/text-layers.ts';
import { revisedPdf } from '#pipeline/readers/formats/revised-pdf.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords, documentState } from '#pipeline/store/records/repository.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { ErrorCode } from '#schemas/failure.ts';
import { type Call, defineTask } from '../task.ts';
import { byId } from './stored.ts';

// Lets a task over many documents go on after a damaged one, and report it.

export interface DamagedDocument {
  readonly id: string;
  readonly code: ErrorCode;
  readonly message: string;
  readonly advice: string;
}

/** Null if the document is damaged, which is then added to `damaged`. */
export async function unlessDamaged<Result>(
  id: string,
  reading: Promise<Result>,
  damaged: DamagedDocument[],
): Promise<Result | null> {
  const result = await orCorruption(reading);
  if (!(result instanceof MinutebookError)) return result;
  damaged.push({ id, code: result.code, message: result.message, advice: result.advice });
  return null;
}

export async function* meetingsWithInputs(store: Store, damaged: DamagedDocument[]): AsyncIterable<CorrectedMeeting> {
  for await (const { id, version } of currentRecords(store)) {
    const meeting = inputsOfVersion(version) !== null && (await unlessDamaged(id, readCorrections(store, id), damaged));
    if (meeting) yield meeting;
  }
}

/** Each reader keeps the layers that were used last. */
const readers = new WeakMap<Store, ReturnType<typeof textLayerReader>>();

/** Gives the lines and words of a document's pages. Null if there is no record. */
export const textLayer = defineTask({
  input: byId,
  run({ store }, { id }) {
    const read = readers.getOrInsertComputed(store, () => textLayerReader(store));
    return read(id);
  },
});

/** Gives the PDF that the evidence refers to, where that is not the original. Otherwise null. */
export const revisedPages = defineTask({
  input: byId,
  async run({ store }, { id }) {
    const { fileId, originalSize } = await documentState(store, id);
    const pdf = originalSize === null ? null : await revisedPdf(store, fileId);
    return pdf && { name: `${fileId}.pdf`, pdf };
  },
});

interface Hooks {
  /** Takes the number of pages to read, and returns a function to call after each. */
  readonly onStart?: (pages: number) => () => void;
}

/** Reads the poor pages of scans again, or the pages that the user names, and updates their records. */
export const reread = defineTask({
  input: z.strictObject({
    ids: z.array(z.string()).default([]).describe('default: all documents'),
    pages: z.union([z.array(z.int().positive()).min(1), z.literal('all')]).optional(),
    engine: z.enum(['paddle', 'tesseract.js']).default('paddle'),
    author: z.string().optional(),
    countLeft: z.boolean().default(true).describe('count the poor pages that remain, which reads every record'),
  }),
  async run(context, { ids, pages, engine, author, countLeft }, { signal, onStart }: Call<Hooks>) {
    const { store, jobs } = context;
    const chosen = await chosenPages(store, ids, pages);
    const onPage = onStart?.(chosen.flatMap((file) => file.pages).length) ?? (() => undefined);
    const options = { author: localAuthor(author), engine, jobs, signal, onPage };
    const files = chosen.length > 0 ? await rereadFiles(context, chosen, options) : [];
    return { files, chosenFiles: chosen.length, left: countLeft ? poorPageCounts(await poorFiles(store)) : undefined };
  },
});

async function chosenPages(
  store: Store,
  prefixes: readonly string[],
  pages: readonly number[] | 'all' | undefined,
): Promise<FilePages[]> {
  const records = await Array.fromAsync(prefixes, async (prefix) => (await findCorrections(store, prefix)).record);
  if (!pages) {
    const files = await poorFiles(store, records.length > 0 ? records.map(({ id }) => id) : undefined);
    return files.filter((file) => file.pages.length > 0);
  }
  if (pages === 'all' && records.length > 0)
    return Array.from(
      Map.groupBy(records, ({ file }) => file.sha256),
      ([id, meetings]) => {
        const scanned = meetings
          .flatMap(({ extraction }) => extraction.pages)
          .filter((page) => page.textSource === 'ocr' && page.ocrConfidence !== null && !page.transcription);
        return { id, name: meetings[0]?.file.name ?? '', pages: [...new Set(scanned.map(({ number }) => number))] };
      },
    );
  if (pages === 'all' || records.length !== 1)
    throw new MinutebookError('bad_args', 'To choose the pages, give the id of one document.');
  return records.map(({ file }) => ({ id: file.sha256, name: file.name, pages }));
}
