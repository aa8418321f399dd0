// Reads one document from the record repository and converts it to catalogue rows.

import { errorTable } from '../pipeline/errors.ts';
import type { PublicView } from '../pipeline/public/view.ts';
import { readFailure, readRecord } from '../pipeline/records/repository.ts';
import { orCorruption } from '../pipeline/store/faults.ts';
import type { Store } from '../pipeline/store/store.ts';
import type { MinutesRecord } from '../schemas/record.ts';
import type { Inputs } from './inventory.ts';
import { failureRow, unreadRow } from './rows/document-rows.ts';
import { type DocumentRows, noRows, recordRows } from './rows/record-rows.ts';

export interface SourcedRows extends DocumentRows {
  /** The record or public view that the rows were made from. */
  readonly record?: MinutesRecord;
}

/** A damaged record does not stop the update: its document is listed as failed with `store_corrupt`. */
export async function rowsOf(store: Store, inputs: Inputs, isPublic: boolean): Promise<SourcedRows> {
  const failure = isPublic ? null : await readFailure(store, inputs.failure);
  const failures = failure === null ? [] : [failureRow(failure, inputs.failure?.version ?? '')];
  if (inputs.record === null)
    return { ...noRows, documents: [unreadRow(inputs.id, inputs.originalSize, failure)], failures };
  const loaded = await orCorruption(readRecord(store, inputs.record));
  if (loaded === null) return damagedRows(inputs, 'The record was deleted during the catalogue update.');
  if (loaded instanceof Error) return damagedRows(inputs, loaded.message);
  const { record } = isPublic ? await publicViewOf(store, loaded.record, inputs.record.version) : loaded;
  if (record === null) return { ...noRows, documents: [unreadRow(inputs.id, inputs.originalSize, null)] };
  return { ...recordRows(record, inputs.record.version, loaded.sha256), failures, record };
}

/** Imported on demand, because it loads the word lists of all languages. */
async function publicViewOf(store: Store, record: MinutesRecord, version: string): Promise<PublicView> {
  const { readPublicView } = await import('../pipeline/public/view.ts');
  return readPublicView(store, record, version);
}

interface Damaged extends Pick<Inputs, 'id' | 'originalSize'> {
  readonly record: { readonly version: string } | null;
}

/** The rows of a document whose record cannot be used. */
export function damagedRows({ id, originalSize, record }: Damaged, message: string): DocumentRows {
  const { advice } = errorTable.store_corrupt;
  const fault = { id, code: 'store_corrupt', message, advice, stage: 'catalogue', attempts: 1 } as const;
  return {
    ...noRows,
    documents: [unreadRow(id, originalSize, { file: { name: `${id}.pdf`, size: originalSize } })],
    failures: [failureRow({ ...fault, pipelineVersion: '' }, record?.version ?? '')],
  };
}
