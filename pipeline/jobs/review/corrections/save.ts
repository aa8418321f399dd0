// Saves a correction: checks the revision, anchors the edits, appends them and rebuilds the record.

import { isPublicationOp, lineCorrections } from '#extractors/annotators/corrections/log.ts';
import { isInRange, positionAt, startOfFile } from '#extractors/meetings/position.ts';
import type { Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import type { LaidOutRecord } from '#pipeline/stages/edits/targets.ts';
import { afterSaving, FailedAfterSaving } from '#pipeline/store/edits/after-saving.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, listedMeetings } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import {
  boundaryCorrection,
  type Change,
  type CorrectionEntry,
  type CorrectionState,
  correctionVersion,
  type Edit,
  kindCorrectionVersion,
  latestCorrectionVersion,
  printedCorrectionVersion,
  secondaryCorrectionVersion,
  sumCorrectionVersion,
} from '#schemas/edits/correction.ts';
import type { NewInput, Position } from '#schemas/edits/input.ts';
import type { BatchMark } from '#schemas/edits/look-alikes.ts';
import { type BoundaryEdit, boundaryChange, isBoundaryEdit, keptClosed } from './boundaries.ts';
import { anchorEdits, positionOf } from './changes.ts';
import { correctionHistory } from './history.ts';
import { correctedLine, restoredLine } from './lines.ts';
import { pictureInput } from './picture.ts';
import { type CorrectedMeeting, readCorrections, withLayout } from './state.ts';

export interface Archive {
  readonly store: Store;
  readonly rebuilder: Pick<Rebuilder, 'rebuild'>;
}

export interface NewCorrection {
  /** Without it, the edits refer to whichever record is current. */
  readonly revision?: string | undefined;
  readonly author: string;
  readonly edits: readonly Edit[];
  readonly batch?: BatchMark;
}

/** An input that still lacks its author and time. */
type Unsigned = NewInput & { readonly data: object };

interface Plan {
  readonly inputs: readonly Unsigned[];
  /** For an edit that may change the boundaries: a place in the meeting to answer with. */
  readonly follow?: Position | null | undefined;
}

const conflict = (): MinutebookError =>
  new MinutebookError('conflict', 'The document has changed since you loaded it, so your edit was not saved.');

/** Resolves once the corrected record is current. With `conflict` or `bad_args`, the edits were not saved. */
export async function saveCorrection(
  archive: Archive,
  id: string,
  { revision, author, edits, batch }: NewCorrection,
): Promise<CorrectionState> {
  const { store, rebuilder } = archive;
  const meeting = await upToDate(archive, id);
  const {
    document: { fileId },
    range,
    state,
  } = meeting;
  if (revision !== undefined && revision !== state.revision) throw conflict();
  const { inputs, follow } = await plan(archive, meeting, edits);
  const signature = {
    formatVersion: batch ? printedCorrectionVersion : correctionVersion,
    author,
    time: new Date().toISOString(),
  };
  let seen = meeting.inputs.at(-1)?.number ?? 0;
  for (const input of inputs) {
    const appended = await appendInput(store, fileId, (current) => {
      if (
        correctionHistory(
          current.filter(({ number }) => number > seen),
          range,
        ).length > 0
      )
        throw conflict();
      return { ...input, data: { ...signature, ...input.data, ...(batch && { batch }) } };
    }).catch((error: unknown) => {
      // The earlier inputs only prepare for the last.
      throw error instanceof FailedAfterSaving && input !== inputs.at(-1) ? error.cause : error;
    });
    seen = appended?.number ?? seen;
  }
  // A mask, or its undoing, can reach the other meetings of a volume.
  const reachesFile = follow || edits.some(({ op }) => op === 'mask' || op === 'undo');
  return afterSaving(rebuilder.rebuild(reachesFile ? fileId : id).then(() => stateAt(store, id, fileId, follow)));
}

async function stateAt(store: Store, id: string, fileId: string, follow: Plan['follow']): Promise<CorrectionState> {
  const meetings = follow ? await listedMeetings(store, await documentState(store, fileId)) : [];
  const holder = follow && meetings.find((each) => each.range === null || isInRange(follow, each.range));
  return (await readCorrections(store, holder?.id ?? id)).state;
}

/** An edit must not be based on a record that lacks a saved correction. */
export async function upToDate({ store, rebuilder }: Archive, id: string): Promise<CorrectedMeeting> {
  const meeting = await readCorrections(store, id);
  if (meeting.document.pending === null) return meeting;
  await rebuilder.rebuild(id);
  return readCorrections(store, id);
}

/** Throws `conflict` if the record is from an older version, which it then replaces. */
export async function laidOut({ store, rebuilder }: Archive, state: CorrectionState): Promise<LaidOutRecord> {
  const source = await withLayout(store, state);
  if (source !== null) return source;
  await rebuilder.rebuild(state.id);
  throw new MinutebookError(
    'conflict',
    'The record was from an older version and has been extracted again, so your edit was not saved.',
  );
}

async function plan(archive: Archive, meeting: CorrectedMeeting, edits: readonly Edit[]): Promise<Plan> {
  const only = edits.length === 1 ? edits[0] : undefined;
  if (only?.op === 'undo') {
    const number = only.number ?? meeting.state.undoable;
    return (await planLineUndo(archive, meeting, number)) ?? planUndo(meeting, number);
  }
  const source = await laidOut(archive, meeting.state);
  if (only?.op === 'line' || only?.op === 'read-picture') {
    const input =
      only.op === 'line'
        ? correctedLine(source, only)
        : await pictureInput(archive.store, source, meeting.range, only.page);
    return { inputs: [input], follow: input.at };
  }
  if (only && isBoundaryEdit(only)) return planBoundary(archive, meeting, source, only);
  // These are two corrections, so that the clearance can be undone without the review.
  const groups = edits.map(({ op }) => op).join() === 'review,clear' ? edits.map((edit) => [edit]) : [edits];
  return { inputs: groups.flatMap((own) => correctionOf(source, anchorEdits(source, own, meeting.range), meeting)) };
}

function correctionOf(source: LaidOutRecord, changes: readonly Change[], { range }: CorrectedMeeting): Unsigned[] {
  const has = (wanted: Change['op']): boolean => changes.some(({ op }) => op === wanted);
  const setsKind = changes.some((change) => 'values' in change && change.values?.kind);
  const setsTopic = changes.some((change) => 'values' in change && change.values?.topic !== undefined);
  const hasPayee = JSON.stringify(changes).includes('"payee":');
  const formatVersion =
    (setsTopic && latestCorrectionVersion) ||
    ((setsKind || hasPayee) && kindCorrectionVersion) ||
    (has('sum') && sumCorrectionVersion) ||
    (has('secondary') && secondaryCorrectionVersion);
  const version = formatVersion && { formatVersion };
  return changes.length === 0
    ? []
    : [{ kind: 'correction', at: positionOf(source, changes, range), data: { ...version, changes } }];
}

/** Null unless the correction is one of this meeting's lines. */
async function planLineUndo(archive: Archive, meeting: CorrectedMeeting, number: number | null): Promise<Plan | null> {
  const { inForce, numbers } = lineCorrections(meeting.inputs);
  const { corrections, undoable } = meeting.state;
  const entry = corrections.find((each) => each.number === number && each.state === 'applied');
  if (!entry || !numbers.includes(entry.number)) return null;
  if (entry.changes[0]?.reread) {
    const undo: Unsigned = { kind: 'correction', at: null, data: { changes: [{ op: 'undo', number }] } };
    return { inputs: [undo], follow: meeting.range?.from ?? startOfFile };
  }
  const change = inForce.find((each) => each.number === number);
  if (!change) throw new MinutebookError('bad_args', 'This undo cannot be undone. Correct the line again.');
  if (change.picture && number !== undoable)
    throw new MinutebookError('bad_args', 'Later corrections may rest on the new text of this page. Undo them first.');
  const inputs =
    number === undoable || change.text === ''
      ? planUndo(meeting, number).inputs
      : [restoredLine(await laidOut(archive, meeting.state), change)];
  return { inputs, follow: inputs[0]?.at };
}

function planUndo({ state: { corrections }, inputs, range }: CorrectedMeeting, number: number | null): Plan {
  const inForce = corrections.filter(({ state }) => state !== 'undone');
  const entry = inForce.find((each) => each.number === number);
  const input = inputs.find((each) => each.number === number);
  if (!entry || !input)
    throw new MinutebookError(
      'bad_args',
      number === null ? 'There is nothing to undo.' : `This meeting has no correction ${number} in force.`,
    );
  if (input.kind === 'boundary') {
    const { add, remove } = boundaryCorrection.parse(input.data);
    const inverse: Unsigned = { kind: 'boundary', at: null, data: { add: remove, remove: add, undoes: number } };
    return { inputs: [inverse], ...(range && { follow: range.from }) };
  }
  const review = inForce.find((each) => each.number > entry.number && each.changes[0]?.op === 'review');
  if (review && entry.state === 'applied' && !isPublicationOp(undoneOp(corrections, entry)))
    throw new MinutebookError(
      'bad_args',
      `A review (${review.number}) has confirmed correction ${number}. Undo the review first, or correct the fact again.`,
    );
  return { inputs: [{ kind: 'correction', at: input.at, data: { changes: [{ op: 'undo', number }] } }] };
}

/** What a correction does, or what the correction that it undoes did. */
function undoneOp(corrections: readonly CorrectionEntry[], { changes: [first] }: CorrectionEntry): string | undefined {
  const undone = first?.op === 'undo' && corrections.find(({ number }) => number === first.number);
  if (undone) return undoneOp(corrections, undone);
  return first?.op === 'open' && first.role === undefined ? 'release' : first?.op;
}

/** The boundary is appended last, so that no record in between opens anything. */
async function planBoundary(
  archive: Archive,
  meeting: CorrectedMeeting,
  source: LaidOutRecord,
  edit: BoundaryEdit,
): Promise<Plan> {
  const { add, remove, cut } = boundaryChange(source, edit, meeting.range);
  const edge = 'edge' in edit ? edit.edge : null;
  const inputs = correctionOf(source, keptClosed(source, cut, Infinity), meeting);
  // A model's answer, with what it closed, may go to the later meeting.
  if (edge === 'start' || meeting.inputs.some(({ kind }) => kind === 'model'))
    inputs.push(...correctionOf(source, keptClosed(source, 0, cut), meeting));
  const next = meeting.meetings[meeting.meetings.findIndex(({ id }) => id === meeting.state.id) + 1];
  if (edge === 'end' && next) {
    const following = await readCorrections(archive.store, next.id);
    const joined = await laidOut(archive, following.state);
    inputs.push(...correctionOf(joined, keptClosed(joined, 0, Infinity), following));
  }
  return {
    inputs: [...inputs, { kind: 'boundary', at: null, data: { add, remove } }],
    follow: positionAt(source.layout, edge === 'start' ? cut : 0),
  };
}
