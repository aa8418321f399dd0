// Appends a journal entry for every document whose current record is new, changed, gone, held or released,
// or whose file has another answer to whether the public may see it. On request, it also enters the failures.

import path from 'node:path';
import { isSettled, type Listing } from '#catalogue/inventory.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { needsReextraction } from '#pipeline/public/earlier/outdated.ts';
import { historyFault } from '#pipeline/public/history.ts';
import { holdOn, type ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readAnswer } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import {
  type DocumentState,
  documentState,
  listDocuments,
  type RecordRef,
  readRecord,
  storedRecord,
} from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { contradictoryVotes } from '#schemas/contradictory-votes.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { exportLimits } from '../limits.ts';
import { itemHashes } from './content-hash.ts';
import type { JournalEntry } from './entry.ts';
import { appendEntries, entriesAfter } from './journal.ts';

/** What the journal last said of each document, and the number of its last entry. */
export interface Known {
  last: number;
  /** Version, hash and number of items: all that is needed to tell a change. */
  readonly documents: Map<string, Pick<JournalEntry, 'version' | 'sha256' | 'items' | 'held' | 'answer'>>;
  /** The name of each document's failure in the store, without its extension. */
  readonly failures: Map<string, string | null>;
}

export const nothingKnown = (): Known => ({ last: 0, documents: new Map(), failures: new Map() });

/** Public output passes its store. Failures are for the archive's own programs only. */
export interface Reader {
  readonly publicStore?: ProtectedStore | undefined;
  readonly failures?: boolean;
  /** Looks only at the documents in which the journal differs from the privacy check, instead of listing the store. */
  readonly trustsCheck?: boolean;
  /** Likewise, for a reader without that check. */
  readonly listing?: Listing | undefined;
}

/**
 * Brings the journal up to the records, and `known` up to the journal. Any number of processes may do so at once, and any
 * of them may be killed: an object of the journal is whole or not there, and who comes second begins again from what the
 * first one wrote.
 */
export async function updateJournal(store: Store, known: Known, reader: Reader = {}): Promise<void> {
  do await catchUp(store, known);
  while (!(await writeChanges(store, known, reader)));
}

async function catchUp(store: Store, known: Known): Promise<void> {
  for await (const { number, entry } of entriesAfter(store, known.last)) {
    note(known, [entry]);
    known.last = number;
  }
}

/** Writes all changes; false as soon as another writer was first. */
async function writeChanges(store: Store, known: Known, reader: Reader): Promise<boolean> {
  let batch: JournalEntry[] = [];
  const write = async (): Promise<boolean> => {
    const entries = batch;
    batch = [];
    if (entries.length === 0) return true;
    if (!(await appendEntries(store, known.last, entries))) return false;
    note(known, entries);
    return true;
  };
  for await (const entry of changesIn(store, known, reader)) {
    batch.push(entry);
    if (batch.length >= exportLimits.changesPerObject && !(await write())) return false;
  }
  return write();
}

function note(known: Known, entries: readonly JournalEntry[]): void {
  known.last += entries.length;
  for (const { op, document, version, sha256, items, held, answer } of entries)
    if (op === 'delete') known.documents.delete(document);
    else if (op === 'failure') known.failures.set(document, version);
    else if (op === 'resolved') known.failures.delete(document);
    else known.documents.set(document, { version, sha256, items, held, answer });
}

async function* changesIn(store: Store, known: Known, reader: Reader): AsyncIterable<JournalEntry> {
  const { publicStore, failures, listing } = reader;
  const ids =
    publicStore && reader.trustsCheck ? differing(known, publicStore) : listing && otherVersions(known, listing);
  const only = ids && ids.length <= exportLimits.maxLookups ? ids : undefined;
  const gone = new Set(known.documents.keys().filter((id) => only?.includes(id) ?? true));
  const failed = new Map<string, string>();
  for await (const state of only ? statesOf(store, only) : listDocuments(store)) {
    const { id, record, failure } = state;
    if (failure !== null) failed.set(id, path.posix.basename(failure.key, '.json'));
    if (record === null) continue;
    gone.delete(id);
    const held = publicStore ? await isHeld(publicStore, state, record) : !!known.documents.get(id)?.held;
    const before = known.documents.get(id);
    // A new record is entered with its answer whoever asks, so that the first public reader finds nothing to repeat.
    const checked = publicStore?.checked[id] ?? (before?.version === record.version ? before : undefined);
    const given = checked ? checked.answer : await readAnswer(store, state.fileId);
    // An entry without an answer goes by wording, as in earlier releases. A file that has no answer is held instead.
    const answer = given === 'by-wording' ? undefined : given;
    const entry = await changeOf(store, record, known, { held, answer });
    if (entry !== null) yield entry;
  }
  for (const document of gone) yield tombstone(document, known.documents.get(document)?.items ?? 0);
  if (!failures) return;
  for (const document of new Set([...known.failures.keys(), ...failed.keys()])) {
    const version = failed.get(document) ?? null;
    if (version !== (known.failures.get(document) ?? null))
      yield { ...tombstone(document, 0), op: version === null ? 'resolved' : 'failure', version };
  }
}

function differing({ documents }: Known, { checked }: ProtectedStore): string[] {
  return [...new Set([...documents.keys(), ...Object.keys(checked)])].sort().filter((id) => {
    const [before, now] = [documents.get(id), checked[id]];
    if (!before || !now) return !!(before ?? now?.version);
    const held = !!(now.hold || now.isStale || now.awaits === 'answer' || now.isTakenDown);
    const isSame =
      before.version === now.version &&
      !!before.held === held &&
      (before.answer ?? 'by-wording') === (now.answer ?? 'by-wording');
    return !isSame || !isSettled(now.fingerprint);
  });
}

const otherVersions = ({ documents }: Known, listing: Listing): string[] =>
  [...new Set([...documents.keys(), ...Object.keys(listing)])]
    .filter((id) => (documents.get(id)?.version ?? null) !== (listing[id]?.version ?? null))
    .sort();

async function* statesOf(store: Store, ids: readonly string[]): AsyncIterable<DocumentState> {
  for (const id of ids) yield await documentState(store, id);
}

async function isHeld(store: ProtectedStore, { damage, unapplied }: DocumentState, ref: RecordRef): Promise<boolean> {
  const { awaits, isTakenDown } = store.checked[ref.id] ?? {};
  if (damage.length > 0 || holdOn(store, ref.id, ref.version) || awaits === 'answer' || isTakenDown) return true;
  const loaded = unapplied > 0 ? await readRecord(store, ref) : null;
  return loaded !== null && (await historyFault(store, loaded.record, ref.version)) !== null;
}

/** Records never change once they are there, so one of the version that is known need not be read. */
async function changeOf(
  store: Store,
  ref: RecordRef,
  known: Known,
  { held, answer }: { readonly held: boolean } & Pick<JournalEntry, 'answer'>,
): Promise<JournalEntry | null> {
  const { id, version } = ref;
  const before = known.documents.get(id);
  const hasSameHold = held === !!before?.held;
  if (before?.version === version && hasSameHold && before.answer === answer) return null;
  if (before?.version === version && held)
    return { op: 'upsert', document: id, ...before, changed: [], removed: [], held, answer };
  const loaded = await readRecord(store, ref);
  // Deleted between listing and reading: the next update sees that it is gone.
  if (loaded === null) return null;
  const { record } = loaded;
  const sha256 = loaded.contentHash();
  const hasSameAnswer = before?.answer === answer;
  // With an answer, a person's closure changes the public view of items that are the same in the record.
  const same = before?.sha256 === sha256 && hasSameHold && hasSameAnswer && !(answer && record.review);
  const { changed, removed } = same
    ? { changed: [], removed: [] }
    : await itemChanges(store, record, before && !hasSameAnswer ? { ...before, version: null } : before);
  return {
    op: same ? 'kept' : 'upsert',
    document: id,
    version,
    sha256,
    items: record.items.length,
    changed,
    removed,
    ...(held && { held }),
    ...(answer && { answer }),
  };
}

type ItemChanges = Pick<JournalEntry, 'changed' | 'removed'>;

/** Every item counts as changed if the previous record is missing or damaged, or if all of it was or is withheld. */
async function itemChanges(
  store: Store,
  record: MinutesRecord,
  before: Pick<JournalEntry, 'version' | 'items' | 'held' | 'answer'> | undefined,
): Promise<ItemChanges> {
  const { version = null, items = 0, answer } = before ?? {};
  const old = version === null || before?.held ? null : await orCorruption(storedRecord(store, record.id, version));
  // An earlier release may have published more of the old record than its public view shows now.
  const isUnknown = old === null || old instanceof Error || contradictoryVotes(old).length > 0;
  const isComparable = !isUnknown && !(answer === 'needs-approval' && isCleared(old) !== isCleared(record));
  const hashes = isComparable && !(await needsReextraction(store, old)) ? itemHashes(old) : null;
  const restricted = new Set<string>();
  const now = itemHashes(record, restricted);
  // Where the wording closes something in a file that is already public, the record does not say if a person has too.
  const mayBeClosed = (item: string): boolean => answer === 'already-public' && restricted.has(item);
  return {
    changed: [...now]
      .map(([item, sha256]) => ({ item, sha256 }))
      .filter(({ item, sha256 }) => hashes?.get(item) !== sha256 || mayBeClosed(item)),
    removed: itemIds(items).filter((id) => !now.has(id)),
  };
}

function tombstone(document: string, items: number): JournalEntry {
  return { op: 'delete', document, version: null, sha256: null, items: 0, changed: [], removed: itemIds(items) };
}

/** Items are numbered from 1 in every record. */
function itemIds(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `i${i + 1}`);
}
