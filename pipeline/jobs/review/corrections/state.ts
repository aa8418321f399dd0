// Reads a meeting's current record together with its corrections.
import { hash } from 'node:crypto';
import { layOut } from '#extractors/layout/lay-out.ts';
import { isInRange } from '#extractors/meetings/position.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import type { LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { ListedMeeting } from '#pipeline/store/records/manifest.ts';
import {
  type DocumentState,
  documentState,
  findDocument,
  findResult,
  listedMeetings,
  readRecord,
} from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { CorrectionState } from '#schemas/edits/correction.ts';
import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import { correctionHistory, lastUndoable } from './history.ts';

export interface CorrectedMeeting {
  readonly state: CorrectionState;
  readonly document: DocumentState;
  readonly range: MeetingRange | null;
  /** Of the whole file, like `inputs`. */
  readonly meetings: readonly ListedMeeting[];
  readonly inputs: readonly DocumentInput[];
}

/** Throws `bad_args` if the document has no record. */
export async function readCorrections(store: Store, id: string): Promise<CorrectedMeeting> {
  // Inputs first: if the record read after them lacks one, the document shows as pending.
  const inputs = await readInputs(store, (await documentState(store, id)).fileId);
  const document = await documentState(store, id);
  const loaded = await readRecord(store, document.record);
  if (loaded === null) throw new MinutebookError('bad_args', `Document ${id} has no record to correct.`);
  const { record } = loaded;
  const meetings = await listedMeetings(store, document);
  const range = meetings.find((meeting) => meeting.id === id)?.range ?? null;
  const corrections = correctionHistory(inputs, range, record.review?.unanchored);
  // A mask that was made in another meeting of the volume is undone only by its number.
  const madeElsewhere = new Set(
    inputs.flatMap(({ at, number }) => (at && range && !isInRange(at, range) ? number : [])),
  );
  const state: CorrectionState = {
    id,
    revision: `${corrections.at(-1)?.number ?? 0}-${loaded.sha256.slice(0, 12)}`,
    status: record.review?.status ?? 'unreviewed',
    undoable: lastUndoable(corrections.filter(({ number }) => !madeElsewhere.has(number))),
    corrections,
    record,
  };
  return { state, document, range, meetings, inputs };
}

/** By id or unique id prefix. */
export async function findMeeting(store: Store, prefix: string): Promise<CorrectedMeeting> {
  const document = await findDocument(store, prefix);
  // Without a record, `findResult` says why there is none.
  return readCorrections(store, document?.record ? document.id : ((await findResult(store, prefix)).id ?? prefix));
}

export const findCorrections = async (store: Store, prefix: string): Promise<CorrectionState> =>
  (await findMeeting(store, prefix)).state;

/** Null if an older pipeline made the record from another text, so that its offsets do not fit the layout. */
export async function withLayout(store: Store, { id, record }: CorrectionState): Promise<LaidOutRecord | null> {
  const layout = layOut((await readMeeting(store, id)).pages);
  return hash('sha256', layout.text) === record.extraction.textSha256 ? { record, layout } : null;
}
