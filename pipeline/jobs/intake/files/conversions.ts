// Remembers the PDF that was made from each scan, so that a repeated import decodes nothing.

import { copyInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { isIntact } from '#pipeline/store/originals/original.ts';

/** Raise it after fixing a decoder: scans are then converted again when imported. Version 1 wrote no suffix. */
const decoderSuffix = '.3';

/** The PDF that the current decoders made from the scan, if the store has it. */
export async function storedPdf({ sha256, name }: Original, store: Store): Promise<Original | null> {
  for (const { id, isCurrent } of await conversionsOf(sha256, store)) {
    const pdf = isCurrent ? await store.stat(keys.original(id)) : null;
    if (pdf !== null && (await isIntact(store, id)))
      return { path: store.filePath(pdf.key) ?? '', name, sha256: id, size: pdf.size, stored: true };
  }
  return null;
}

/** True if the store has a PDF of the scan, from any decoder. */
export async function wasConverted(scan: string, store: Store): Promise<boolean> {
  for (const { id } of await conversionsOf(scan, store)) if (await store.stat(keys.original(id))) return true;
  return false;
}

/**
 * A scan that was decoded correctly before has the same PDF. Otherwise it is a new document, which takes over the
 * metadata and corrections of the old one, so that what was closed stays closed. Returns the old one's id.
 */
export async function noteConversion(scan: string, id: string, store: Store): Promise<string | null> {
  let superseded: string | null = null;
  const isStored = async (pdf: string): Promise<boolean> => (await store.stat(keys.original(pdf))) !== null;
  for (const earlier of (await isStored(id)) ? [] : await conversionsOf(scan, store)) {
    if (!(await isStored(earlier.id))) continue;
    await copyInputs(earlier.id, id, store);
    superseded = earlier.id;
    break;
  }
  await store.putIfAbsent(keys.scan(scan, id + decoderSuffix), new Uint8Array());
  return superseded;
}

/** Newest decoder first. */
async function conversionsOf(scan: string, store: Store): Promise<{ id: string; isCurrent: boolean }[]> {
  const prefix = keys.scan(scan, '');
  const names = await Array.fromAsync(store.list(prefix), ({ key }) => key.slice(prefix.length).split('.'));
  return names
    .sort(([, a = '1'], [, b = '1']) => Number(b) - Number(a))
    .map(([id = '', version]) => ({ id, isCurrent: `.${version}` === decoderSuffix }));
}
