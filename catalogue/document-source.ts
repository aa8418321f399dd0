// Reads one document from the record repository and converts it to catalogue rows.

import { hash } from 'node:crypto';
import { asPublished } from '#extractors/privacy/closures/published.ts';
import { asAnswered, isUncheckedDocument } from '#extractors/privacy/closures/unchecked.ts';
import { linesOutsideItems } from '#extractors/privacy/publication/outside-lines.ts';
import type { EntryState } from '#pipeline/public/missing.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readOtherNames } from '#pipeline/store/originals/other-names.ts';
import { recordHash } from '#pipeline/store/records/content-hash.ts';
import { readFailure, readRecord, readText } from '#pipeline/store/records/repository.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { cappedExtraction } from '#schemas/contradictory-votes.ts';
import { shownAs } from '#schemas/papers.ts';
import type { DocumentKind, MinutesRecord } from '#schemas/record.ts';
import type { Inputs } from './inventory.ts';
import { masksDate } from './links/dates/evidence.ts';
import { failureRow, unreadRow } from './rows/document-rows.ts';
import { marginPassages, passageRows } from './rows/passage-rows.ts';
import { type DocumentRows, noRows, recordRows } from './rows/record-rows.ts';
import type { PassageRow } from './tables/items.ts';

export interface SourcedRows extends DocumentRows {
  /** The record or public view that the rows were made from. */
  readonly record?: MinutesRecord;
  /** The same before its kind is settled, and with the facts that a paper does not give. */
  readonly own?: MinutesRecord;
  /** The canonical text. The public view has none. */
  readonly text?: string | null;
  /** The further names under which its file was delivered. */
  readonly otherNames?: readonly string[];
  readonly isDateMasked?: boolean | undefined;
  /** The name of its file, which a public view may lack. */
  readonly storedName?: string | undefined;
  /** What an output has of it. Omitted if its record is damaged. */
  readonly entry?: EntryState & { readonly digest?: string; readonly revision?: number };
}

/** A damaged record does not stop the update: its document is listed as failed with `store_corrupt`.
 * `kind` replaces that of the record. */
export async function rowsOf(
  store: Store,
  inputs: Inputs,
  publicStore?: ProtectedStore,
  onlyCleared = false,
  kind?: DocumentKind,
): Promise<SourcedRows> {
  const isPublic = publicStore !== undefined;
  const failure = isPublic ? null : await readFailure(store, inputs.failure);
  const failures = failure === null ? [] : [failureRow(failure, inputs.failure?.version ?? '')];
  const answered = { publication_answer: inputs.answer ?? null };
  if (inputs.record === null) {
    const isLost = publicStore ? publicStore.checked[inputs.id]?.hold === 'damaged' : inputs.damage.length > 0;
    const documents = [{ ...unreadRow(inputs.id, inputs.originalSize, failure), ...answered }];
    const absence = inputs.failure ? 'failed' : 'unread';
    return { ...noRows, documents, failures, entry: { absence: isLost ? 'damaged' : absence } };
  }
  const loaded = await orCorruption(readRecord(store, inputs.record));
  if (loaded === null) return damagedRows(inputs, 'The record was deleted during the catalogue update.');
  if (loaded instanceof Error) return damagedRows(inputs, isPublic ? 'Details are withheld.' : loaded.message);
  const { version } = inputs.record;
  const text = isPublic ? null : await textOf(store, loaded.record, version);
  const {
    record: own,
    passages,
    isDateMasked,
    state: parts = { items: loaded.record.items.length },
    digest = loaded.contentHash(),
  } = isPublic ? await publicParts(publicStore, loaded.record, version, onlyCleared) : allParts(loaded.record, text);
  const state = isPublic ? { ...parts, revision: inputs.revision } : parts;
  if (own === null) {
    // The version that counts is public, or is counted as withheld itself.
    const withheld = publicStore?.checked[inputs.id]?.successor === undefined ? 1 : 0;
    return { ...noRows, documents: [{ ...unreadRow(inputs.id, 0, null), withheld }], entry: state };
  }
  const record = shownAs(own, kind);
  // The hash of the full record would let a reader confirm guesses at masked text.
  const sha256 = isPublic ? hash('sha256', JSON.stringify(own)) : loaded.sha256;
  const withheldItems = loaded.record.items.length - record.items.length;
  const isAlreadyPublic = inputs.answer === 'already-public';
  const listed = isAlreadyPublic ? asPublished(record) : record;
  const rows = recordRows({ ...listed, issues: own.issues }, version, sha256, { withheldItems });
  // An issue keeps its position in the record, although a paper leaves out others before it.
  const kept = new Set<unknown>(record.issues);
  const issues = rows.issues.filter(({ position }) => kept.has(own.issues[position - 1]));
  const published = isAlreadyPublic && ({ cleared: 1, withheld: await staysWithheld(store, own) } as const);
  // The public view has no `review`, which quotes masks.
  const documents = rows.documents.map((row) => ({
    ...row,
    review: loaded.record.review?.status ?? row.review,
    ...answered,
    ...published,
    ...((inputs.damage.length > 0 || isUncheckedDocument(asAnswered(own, inputs.answer))) && { withheld: 1 as const }),
  }));
  const otherNames = await readOtherNames(store, inputs.nameKeys);
  const storedName = isPublic ? loaded.record.file.name : undefined;
  const tables = { ...rows, documents, issues, passages, failures };
  return { ...tables, record, own, text, otherNames, isDateMasked, storedName, entry: { ...state, digest } };
}

async function staysWithheld(store: Store, record: MinutesRecord): Promise<0 | 1> {
  const { isWithheld } = await import('#pipeline/public/view.ts');
  const { withoutWording } = await import('#pipeline/public/wording.ts');
  return isWithheld(record) && isWithheld(await withoutWording(store, record)) ? 1 : 0;
}

/** A damaged text costs only the passages; `minutebook verify` reports it. */
async function textOf(store: Store, record: MinutesRecord, version: string): Promise<string | null> {
  const bytes = await orCorruption(readText(store, record, version));
  return bytes instanceof Uint8Array ? Buffer.from(bytes).toString() : null;
}

interface Parts {
  readonly record: MinutesRecord | null;
  readonly passages: readonly PassageRow[];
  readonly isDateMasked?: boolean;
  readonly state?: EntryState;
  readonly digest?: string;
}

export function allParts(stored: MinutesRecord, text: string | null): Parts {
  const record = { ...stored, extraction: cappedExtraction(stored) };
  if (text === null) return { record, passages: [] };
  const passages = passageRows(record, text, linesOutsideItems(record, text));
  return { record, passages: [...passages, ...marginPassages(record, text, passages.length)] };
}

/** The public view is imported on demand, because it loads the word lists of all languages. */
async function publicParts(
  store: ProtectedStore,
  record: MinutesRecord,
  version: string,
  onlyCleared: boolean,
): Promise<Parts> {
  const { readPublicEntry } = await import('#pipeline/public/entry.ts');
  const { state, document, view } = await readPublicEntry(store, record, version, onlyCleared);
  const { text = null, outside = [] } = document ?? {};
  // A mask on a page's image changes only the inputs.
  const shown = [view.record && recordHash(view.record), text, view.withheld, inputsOfVersion(version)];
  return {
    state,
    digest: hash('sha256', JSON.stringify(shown)),
    record: view.record,
    passages: text === null ? [] : passageRows(record, text, outside),
    isDateMasked: view.record !== null && masksDate(record, view.record, view.fullText()),
  };
}

/** The rows of a document whose record cannot be used. */
export function damagedRows({ id, originalSize, record, answer }: Inputs, message: string): DocumentRows {
  const { advice } = errorTable.store_corrupt;
  const fault = { id, code: 'store_corrupt', message, advice, stage: 'catalogue', attempts: 1 } as const;
  return {
    ...noRows,
    documents: [
      {
        ...unreadRow(id, originalSize, { file: { name: `${id}.pdf`, size: originalSize } }),
        publication_answer: answer ?? null,
      },
    ],
    failures: [failureRow({ ...fault, pipelineVersion: '' }, record?.version ?? '')],
  };
}
