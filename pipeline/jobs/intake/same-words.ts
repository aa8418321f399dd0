// Finds the stored file that has the words of a new one: many sites make a PDF or a Word file anew for each request.
//
//   pages/<id>/same.<hash>   empty; the PDF with that hash has its words
import { copyFile } from 'node:fs/promises';
import * as z from 'zod';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { type Original, storedOriginal } from '#pipeline/store/originals/original.ts';
import { type Arrival, digestOfPlace, isDelivered } from '#pipeline/store/records/arrivals.ts';
import { hasRecord } from '#pipeline/store/records/repository.ts';
import type { RunLog } from '#pipeline/store/records/run-log.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isTransient } from '#pipeline/system/faults.ts';
import { earlierArrivals, whereaboutsOf } from './arriving.ts';
import type { InputFile } from './files/input-files.ts';
import type { OpenSource } from './files/open.ts';

/** Files compared for each sign, and the share by which new dates and ids change the size of a PDF. */
const candidates = { byName: 3, bySize: 5, sizeChange: 0.02 } as const;

/** `opened` as the stored file with its words, if there is one. */
export async function asStoredFile(
  store: Store,
  log: RunLog,
  file: InputFile,
  opened: OpenSource,
): Promise<OpenSource> {
  const { original } = opened;
  // Other formats cannot be compared: a style sheet may hide a word of a web page, for example.
  const isConverted = 'kind' in file && (file.kind === 'scan' || file.kind === 'text');
  if ((isConverted && !/\.docx$/i.test(file.name)) || opened.replaces?.length) return opened;
  const isStored = async (): Promise<boolean> => (await store.stat(keys.original(original.sha256))) !== null;
  // In a folder, asking for the file is cheaper than searching the arrivals. In a bucket, it is a request.
  if (original.stored || (store.filePath(keys.original(original.sha256)) !== null && (await isStored()))) return opened;
  const ids = candidatesFor(file, original, (await earlierArrivals(store, log)).filter(isDelivered));
  if (ids.length === 0 || (await isStored())) return opened;
  const id = await firstWithWordsOf(store, original, ids);
  const stored = id && (await store.stat(keys.original(id)));
  if (!id || !stored) return opened;
  return {
    ...opened,
    original: { ...original, ...storedOriginal(store, id), size: stored.size },
    deliveredId: original.sha256,
  };
}

/** A site may give the same minutes another address and another name. */
function candidatesFor(file: InputFile, original: Original, earlier: readonly Arrival[]): string[] {
  const { place, relative } = whereaboutsOf(file, original);
  const [ownPlace, ownName] = [place, relative].map(digestOfPlace);
  const gap = ({ size }: Arrival): number => Math.abs(size - original.size);
  const similar = 'address' in file ? earlier.filter((each) => gap(each) <= candidates.sizeChange * each.size) : [];
  const found = [
    ...earlier.filter((each) => each.place === ownPlace).slice(-candidates.byName),
    ...earlier.filter((each) => each.name === ownName).slice(-candidates.byName),
    ...similar.sort((one, other) => gap(one) - gap(other)).slice(0, candidates.bySize),
  ];
  return [...new Set(found.map((each) => each.file))].filter((id) => id !== original.sha256);
}

async function firstWithWordsOf(store: Store, original: Original, ids: readonly string[]): Promise<string | null> {
  const noteOf = (id: string): string => `pages/${id}/same.${original.sha256}`;
  const read: string[] = [];
  for (const id of ids) {
    if (await store.stat(noteOf(id))) return id;
    if (await hasRecord(store, id)) read.push(id);
  }
  if (read.length === 0) return null;
  const writer = await (await import('#pipeline/public/pdf-writer/writer.ts')).openPdfWriter(store, {});
  try {
    for (const id of read) {
      const isSame = await writer
        .withOriginal(id, async (path, other) => {
          await copyFile(original.path, other);
          return writer.send({ kind: 'compare', path, other }, z.boolean());
        })
        .catch(notChecked);
      if (!isSame) continue;
      await store.putIfAbsent(noteOf(id), new Uint8Array());
      return id;
    }
    return null;
  } finally {
    await writer.close();
  }
}

/** Pages that cannot be checked are never equal. */
function notChecked(error: unknown): false {
  if (error instanceof MinutebookError && !isTransient(error.code)) return false;
  throw error;
}
