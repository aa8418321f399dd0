// Stores what `reread` has read, so that a record can be made again on a machine without the OCR models.
import { hash } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import { rereadings } from '#extractors/annotators/corrections/log.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { type OcrPage, ocrPage } from './ocr-page.ts';

/** Returns the hash by which a correction names it. A damaged copy is replaced. */
export async function storeRereading(store: Store, id: string, page: OcrPage): Promise<string> {
  const json = JSON.stringify(page);
  const content = hash('sha256', json);
  const key = keys.rereadPage(id, content);
  if ((await store.stat(key)) && (await orCorruption(readRereading(store, id, content))) instanceof Error)
    await store.delete(key);
  await store.putIfAbsent(key, gzipSync(json));
  return content;
}

/** The stored readings that replace OCR, by page number. A transcription outranks them. */
export async function rereadPagesOf(
  id: string,
  { info, pages }: ReadDocument,
  { store, inputs = [] }: { readonly store: Store; readonly inputs?: readonly DocumentInput[] | undefined },
): Promise<Map<number, OcrPage>> {
  // Pages with `lineInput` have passed the OCR stage before.
  const contents = rereadings(info.lineInput ? [] : inputs);
  const found = new Map<number, OcrPage>();
  for (const { number, transcription, failed } of pages) {
    const content = contents.get(number);
    if (content && !transcription && failed === null) found.set(number, await readRereading(store, id, content));
  }
  return found;
}

/** Throws `store_corrupt` if it is missing or damaged. */
export async function readRereading(store: Store, id: string, content: string): Promise<OcrPage> {
  const key = keys.rereadPage(id, content);
  const bytes = await store.get(key);
  try {
    const json = gunzipSync(bytes ?? '').toString();
    if (hash('sha256', json) === content) return ocrPage.parse(JSON.parse(json));
  } catch {
    // Reported below, like a wrong hash.
  }
  throw new MinutebookError(
    'store_corrupt',
    `A page that was read again is missing or damaged: ${key}. Restore it from a backup.`,
  );
}
