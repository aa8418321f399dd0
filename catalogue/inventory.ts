// Lists the current record or failure of each document, with a fingerprint for detecting changes.

import type { DatabaseSync } from 'node:sqlite';
import type { Checked, CheckedDocument } from '#pipeline/public/protected-store.ts';
import { readAnswer, readAnswers } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { listOtherNames } from '#pipeline/store/originals/other-names.ts';
import { type DocumentState, documentState, listDocuments } from '#pipeline/store/records/repository.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';

export interface Inputs extends Pick<DocumentState, 'id' | 'record' | 'failure' | 'damage'> {
  /** In bytes; 0 if the original is missing. */
  readonly originalSize: number;
  /** The number of the stored inputs of its file. */
  readonly revision: number;
  /** Omitted for the public catalogue, which follows the answers that were checked. */
  readonly answer?: PublicationAnswer | undefined;
  /** The keys of the other names of its file. The public catalogue needs none. */
  readonly nameKeys?: readonly string[] | undefined;
  /** Changes when any of the other fields changes. It contains `unsettled` if the record lags behind its history. */
  readonly fingerprint: string;
}

/** All documents of a store by id, or only those in the same files as the given ones. `checked` is for the public catalogue. */
export async function inventoryOf(
  store: Store,
  only?: readonly string[],
  checked?: Checked,
): Promise<ReadonlyMap<string, Inputs>> {
  const inventory = new Map<string, Inputs>();
  const files = new Map<string, string>();
  for await (const { id, fileId, record, failure, originalSize: size, damage, unapplied, history } of only
    ? documentsInFiles(store, only)
    : listDocuments(store)) {
    const originalSize = size ?? 0;
    const attempt = failure === null ? '' : `${failure.attemptsBefore} ${failure.size}`;
    const hasLostRecord = record === null && history.checksums.size > 0;
    const isUnsettled = damage.length > 0 || unapplied > 0 || hasLostRecord;
    const fingerprint =
      JSON.stringify([
        originalSize,
        record?.version,
        record?.size,
        failure?.version,
        attempt,
        ...(isUnsettled ? ['unsettled', damage.length, unapplied] : []),
      ]) + (checked ? viewKey(checked[id]) : '');
    inventory.set(id, { id, originalSize, record, failure, damage, fingerprint, revision: history.revision });
    files.set(id, fileId);
  }
  if (checked) return inventory;
  // An import stores the answer before the record, so they are read in the opposite order.
  const answers = only ? await answersOf(store, new Set(files.values())) : await readAnswers(store);
  const names = await listOtherNames(store, only && new Set(files.values()));
  for (const [id, inputs] of inventory) {
    const file = files.get(id) ?? id;
    const [answer, nameKeys] = [answers.get(file), names.get(file)];
    const fingerprint = [inputs.fingerprint, answer ?? [], nameKeys?.length ?? []].flat().join(' ');
    if (answer || nameKeys) inventory.set(id, { ...inputs, answer, nameKeys, fingerprint });
  }
  return inventory;
}

/** False for the fingerprint of a damaged record, or of one that lags behind its history. */
export const isSettled = (fingerprint: string): boolean => fingerprint !== '' && !fingerprint.includes('unsettled');

/** Ends the fingerprint in a public catalogue: what the privacy check has found. */
function viewKey(document: Partial<CheckedDocument> = {}): string {
  const { version, hold, answer, isStale, isTakenDown, isUnordered, successor, sharedParts, volumeKey } = document;
  return ` ${JSON.stringify([version, hold, answer, isStale, isTakenDown, isUnordered, !!successor, sharedParts, volumeKey])}`;
}

const fingerprintsIn = (db: DatabaseSync): Map<string, string> =>
  new Map(
    db
      .prepare('SELECT * FROM document_inputs')
      .all()
      .map((row) => [String(row.document), String(row.fingerprint)]),
  );

/** By id, the documents of the full catalogue. */
export type Listing = Readonly<Record<string, Pick<CheckedDocument, 'version' | 'fingerprint'>>>;

export function listingIn(db: DatabaseSync): Listing {
  const sql = 'SELECT id, version, fingerprint FROM documents JOIN document_inputs ON document = id ORDER BY id';
  const rows = db.prepare(sql).all();
  return Object.fromEntries(rows.map(({ id, ...row }) => [id, row]));
}

/** The documents in which a public catalogue differs from the privacy check. It takes no request to the store. */
export function differingFromCheck(db: DatabaseSync, checked: Checked): string[] {
  const known = fingerprintsIn(db);
  return [...new Set([...known.keys(), ...Object.keys(checked)])].filter(
    (id) => known.get(id) !== `${checked[id]?.fingerprint.split(' ')[0]}${viewKey(checked[id])}`,
  );
}

/** False if a public catalogue was written after a check that found something else. */
export const agreesWithCheck = (db: DatabaseSync, checked: Checked): boolean =>
  fingerprintsIn(db)
    .entries()
    .every(([id, own]) => own === '' || own.endsWith(viewKey(checked[id])));

async function answersOf(store: Store, files: Iterable<string>): Promise<Map<string, PublicationAnswer | undefined>> {
  return new Map(await Array.fromAsync(files, async (file) => [file, await readAnswer(store, file)] as const));
}

async function* documentsInFiles(store: Store, ids: readonly string[]): AsyncIterable<DocumentState> {
  // Iterating a Set also visits the ids that are added meanwhile.
  const related = new Set(ids);
  for (const id of related) {
    const document = await documentState(store, id);
    for (const other of [document.fileId, ...document.history.meetingIds]) related.add(other);
    if (document.originalSize !== null || document.record !== null || document.failure !== null) yield document;
  }
}
