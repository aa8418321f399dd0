// Lists the current record or failure of each document, with a fingerprint for detecting changes.
import { type DocumentState, listDocuments } from '../pipeline/records/repository.ts';
import type { Store } from '../pipeline/store/store.ts';

export interface Inputs extends Pick<DocumentState, 'id' | 'record' | 'failure'> {
  /** In bytes; 0 if the original is missing. */
  readonly originalSize: number;
  /** Changes when any of the other fields changes. */
  readonly fingerprint: string;
}

/** All documents of a store, by id. */
export async function inventoryOf(store: Store): Promise<ReadonlyMap<string, Inputs>> {
  const inventory = new Map<string, Inputs>();
  for await (const { id, record, failure, originalSize: size } of listDocuments(store)) {
    const originalSize = size ?? 0;
    const attempt = failure === null ? '' : `${failure.attemptsBefore} ${failure.size}`;
    const fingerprint = JSON.stringify([originalSize, record?.version, record?.size, failure?.version, attempt]);
    inventory.set(id, { id, originalSize, record, failure, fingerprint });
  }
  return inventory;
}
