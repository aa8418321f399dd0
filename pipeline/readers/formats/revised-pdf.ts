// Has the converter revise the stored PDF of a text. See sandboxed/revision/revise.ts.
import { readFile, writeFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import * as z from 'zod';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { acquireConverter, type Converter } from './converter.ts';
import { isTypesetPdf, typesetStart } from './formats.ts';
import { companionsIn } from './transcriptions/repository.ts';

/** The pages that are read and shown. Null unless the file is a typeset text. */
export function revisedPdf(store: Store, fileId: string): Promise<Buffer | null> {
  return withTypesetPdf(store, fileId, async (file, converter) => {
    const companions = companionsIn(await readInputs(store, fileId));
    const output = converter.temporaryFile();
    await converter.run(file, { kind: 'revise', output, companions }, z.boolean());
    return readFile(output);
  });
}

/** True if the stored pages of a text may show the public more than the revised ones. */
export async function revisionWithholdsMore(store: Store, fileId: string): Promise<boolean> {
  return (
    (await withTypesetPdf(store, fileId, (file, converter) => converter.run(file, { kind: 'revise' }, z.boolean()))) ===
    true
  );
}

async function withTypesetPdf<Value>(
  store: Store,
  fileId: string,
  use: (file: string, converter: Converter) => Promise<Value>,
): Promise<Value | null> {
  const key = keys.original(fileId);
  const head = await store.open(key, { start: 0, end: typesetStart.length - 1 });
  if (head === null) throw new MinutebookError('store_corrupt', 'The original is not in the store any more.');
  if (!isTypesetPdf(await buffer(head))) return null;
  const converter = await acquireConverter();
  try {
    const kept = store.filePath(key);
    const file = kept ?? converter.temporaryFile();
    if (kept === null) await writeFile(file, (await store.open(key)) ?? []);
    return await use(file, converter);
  } finally {
    await converter.release();
  }
}
