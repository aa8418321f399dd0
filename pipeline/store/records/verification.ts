// Checks that a stored record is intact, and finds files that do not belong among the originals and records.

import { MinutebookError } from '#pipeline/system/errors.ts';
import { isPlaceholder } from '#pipeline/system/local-paths.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { keys, partsOfKey } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import { damageTexts } from './damage.ts';
import { type RecordRef, readRecord, readText } from './repository.ts';

export interface Checked {
  readonly key: string;
  /** Null if no damage was found. */
  readonly fault: string | null;
  /** How to repair the fault. */
  readonly advice?: string;
  /** Set for a valid record that has no hash to be compared with. */
  readonly unverified?: true;
}

export interface VerifyOptions {
  /** The content hash that the change journal holds for a record. Only called for records without a checksum. */
  readonly journalHash?: (id: string, version: string) => Promise<string | null>;
  /** Move damaged objects to `quarantine/`, so that `retry` or `import` can write them again. */
  readonly repair?: boolean;
}

export async function checkRecord(
  store: Store,
  ref: RecordRef,
  { journalHash }: VerifyOptions,
): Promise<Checked | null> {
  const { id, version, key, checksums } = ref;
  const loaded = await readRecord(store, ref);
  if (loaded === null) return null;
  await readText(store, loaded.record, version);
  if (checksums.length > 0) return { key, fault: null };
  // A damaged journal proves nothing about the record.
  const expected = journalHash && (await orCorruption(journalHash(id, version)));
  if (typeof expected !== 'string') return { key, fault: null, unverified: true };
  if (expected === loaded.contentHash()) return { key, fault: null };
  throw new MinutebookError('store_corrupt', `${key} does not match its hash in the change journal.`);
}

export async function* strayFiles(store: Store): AsyncIterable<Checked> {
  for await (const { key } of store.list('history/', { strays: true }))
    if (key.includes('/input.') && partsOfKey(key.split('/', 2).join('/')) === null)
      yield {
        key,
        fault: "This correction is in a copy of a document's folder.",
        advice: 'Move it into the folder of the document. If its name is taken there, add "-copy" to the name.',
      };
  for (const folder of ['originals/', 'records/'])
    for await (const { key } of store.list(folder, { strays: true })) {
      const { id = '', version = null } = partsOfKey(key) ?? {};
      if (isPlaceholder(key))
        yield { key, fault: 'This file is kept only in the cloud.', advice: damageTexts.placeholder.advice };
      else if (key !== (version === null ? keys.original(id) : keys.record(id, version)))
        yield { key, fault: 'This is not the name of an original or a record.', advice: 'Move it out of the store.' };
    }
}

/** The folder to name in a report when a file's corrections or metadata are damaged. */
export function historyFolder(id: string): string {
  return keys.history(id, '');
}
