// Adds and removes a mask for the whole archive, and brings the stored records up to date with it.

import { textKey } from '#extractors/annotations/quotes.ts';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { matchesIn, searchable } from '#extractors/privacy/masks/matches.ts';
import { matchesOnPages } from '#extractors/privacy/masks/page-matches.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { retryInput } from '#pipeline/stages/edits/boundary-edits.ts';
import { appendCopy, copyOf, isFrom, unprintedText } from '#pipeline/stages/edits/mask-copies.ts';
import {
  deleteArchiveMask,
  markApplied,
  putArchiveMask,
  readArchiveMasks,
} from '#pipeline/store/edits/archive-masks.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import {
  type DocumentState,
  documentState,
  listDocuments,
  readRecord,
  readText,
} from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { correctionVersion } from '#schemas/edits/correction.ts';
import type { ArchiveMask, ArchiveMaskUpdate, MaskRemoval } from '#schemas/edits/masks.ts';
import type { Archive } from './corrections/save.ts';
import { rebuildExtracted } from './metadata.ts';

/** Takes the number of files to search, and returns a function to call after each. */
type OnStart = (files: number) => () => void;

/** Resolves once the records are current. Repeating the call finishes an interrupted one. */
export async function addArchiveMask(
  archive: Archive,
  quote: string,
  author: string,
  onStart?: OnStart,
): Promise<ArchiveMaskUpdate> {
  const { store } = archive;
  const mask = await putArchiveMask(store, quote, author);
  const documents: ArchiveMaskUpdate['documents'] = [];
  const failed = await eachFile(store, onStart, async (fileId, meetings) => {
    let copy = copyOf(mask, await readInputs(store, fileId));
    if (!copy && (await mayHave(store, meetings, mask))) await appendCopy(store, fileId, mask);
    // A job that is running may have read the masks before this one was added. A new input makes it start again.
    else if (!copy && meetings.some(({ pending }) => pending)) await appendInput(store, fileId, () => retryInput);
    copy = copyOf(mask, await readInputs(store, fileId));
    if (!copy && !meetings.some(({ pending }) => pending)) return;
    await rebuildExtracted(store, archive.rebuilder, fileId);
    for (const { id } of meetings) {
      const record = (await readRecord(store, (await documentState(store, id)).record))?.record;
      const places = record?.review?.masks?.filter(({ correction }) => correction === copy?.number).length ?? 0;
      const doubts = record?.review?.doubtfulMatches?.filter((match) => match.quote === mask.quote).length ?? 0;
      if (record && places + doubts > 0)
        documents.push({ id, name: record.file.name, date: record.meeting.date, places, doubts });
    }
  });
  if (failed.length === 0) await markApplied(store, mask);
  return { mask: { ...mask, applied: mask.applied || failed.length === 0 }, documents, failed };
}

/** By id or words. The mask stays listed until every copy is undone. Throws `bad_args` if there is none. */
export async function removeArchiveMask(
  archive: Archive,
  subject: string,
  author: string,
  onStart?: OnStart,
): Promise<ArchiveMaskUpdate> {
  const { store } = archive;
  const mask = await findMask(store, subject);
  const failed = await eachFile(store, onStart, async (fileId) => {
    const copies = correctionLog(await readInputs(store, fileId)).filter((entry) => isFrom(mask, entry));
    if (copies.length === 0) return;
    for (const { number } of copies)
      await appendInput(store, fileId, (inputs) => {
        const signature = { formatVersion: correctionVersion, author, time: new Date().toISOString() };
        const data = { ...signature, changes: [{ op: 'undo', number }] };
        const isInForce = correctionLog(inputs).some((entry) => entry.number === number && !entry.undone);
        return isInForce ? { kind: 'correction', at: null, data } : null;
      });
    await rebuildExtracted(store, archive.rebuilder, fileId);
  });
  if (failed.length === 0) await deleteArchiveMask(store, mask);
  return { mask, documents: [], failed };
}

/** The meetings in which the mask hides text. Throws `bad_args` if there is no such mask. */
export async function maskedMeetings(store: Store, subject: string): Promise<MaskRemoval> {
  const mask = await findMask(store, subject);
  const meetings: MaskRemoval['meetings'] = [];
  await eachFile(store, undefined, async (fileId, documents) => {
    const log = correctionLog(await readInputs(store, fileId)).filter(({ undone }) => !undone);
    const copy = log.find((entry) => isFrom(mask, entry))?.number;
    if (copy === undefined) return;
    // An earlier approval covers the name.
    const isApprovedSince = log.some(
      ({ number, changes }) => number > copy && changes.some(({ op }) => op === 'clear'),
    );
    for (const { id, record: ref } of documents) {
      const record = (await readRecord(store, ref))?.record;
      if (!record?.review?.masks?.some(({ correction }) => correction === copy)) continue;
      const losesApproval = isCleared(record) && isApprovedSince;
      meetings.push({ id, fileId, name: record.file.name, date: record.meeting.date, losesApproval });
    }
  });
  return { mask, meetings };
}

async function findMask(store: Store, subject: string): Promise<ArchiveMask> {
  const masks = await readArchiveMasks(store);
  const mask = masks.find(({ id, quote }) => id === subject || textKey(quote) === textKey(subject));
  if (!mask) throw new MinutebookError('bad_args', `${JSON.stringify(subject)} is not masked in the whole archive.`);
  return mask;
}

/** Goes on after a file that fails, and returns those. */
async function eachFile(
  store: Store,
  onStart: OnStart | undefined,
  update: (fileId: string, meetings: readonly DocumentState[]) => Promise<void>,
): Promise<ArchiveMaskUpdate['failed']> {
  const failed: ArchiveMaskUpdate['failed'] = [];
  const files = Map.groupBy(await Array.fromAsync(listDocuments(store)), ({ fileId }) => fileId);
  const advance = onStart?.(files.size);
  for (const [id, meetings] of files) {
    await update(id, meetings).catch((error: unknown) => {
      if (!(error instanceof MinutebookError)) throw error;
      failed.push({ id, message: error.message });
    });
    advance?.();
  }
  return failed;
}

/** Searches the stored texts, which is far quicker than extracting every file again. */
async function mayHave(store: Store, meetings: readonly DocumentState[], { quote }: ArchiveMask): Promise<boolean> {
  for (const { id, fileId, record: ref } of meetings) {
    const loaded = await orCorruption(readRecord(store, ref));
    // A damaged record is not served, and its repair copies the masks.
    if (!ref || !loaded || loaded instanceof Error) continue;
    const { record } = loaded;
    const bytes = await orCorruption(readText(store, record, ref.version));
    if (bytes instanceof Error) return true;
    const source = searchable(
      `${Buffer.from(bytes)}\f${unprintedText(record.file.name, await readInputs(store, fileId))}`,
    );
    if (matchesIn(source, quote, record.language).length > 0) return true;
    // Only the pages show whether words that are apart in the text are one table cell.
    const hasWords = searchable(quote).words.every(({ key }) =>
      source.words.some((word) => word.key.startsWith(key.slice(0, 4))),
    );
    if (hasWords && matchesOnPages(layOut((await readMeeting(store, id)).pages), quote, record.language).length > 0)
      return true;
  }
  return false;
}
