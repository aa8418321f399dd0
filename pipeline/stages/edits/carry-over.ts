// Keeps corrections in effect, and withheld text withheld, when another version splits or reads a stored file differently.
import { isDeepStrictEqual } from 'node:util';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { startOfFile } from '#extractors/meetings/position.ts';
import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { ListedMeeting } from '#pipeline/store/records/manifest.ts';
import { documentState, hasRecord, listedMeetings, readRecord, readText } from '#pipeline/store/records/repository.ts';
import { baseVersion, isNewer } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Change } from '#schemas/edits/correction.ts';
import type { DocumentInput, MeetingRange, Position } from '#schemas/edits/input.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { addedCorrection } from './added-corrections.ts';
import { appendOnce } from './append-once.ts';
import { keepHiddenInScans, type NewReading } from './changed-scans.ts';
import { personalCorrections } from './correction-origins.ts';
import { keepKind } from './kept-kind.ts';
import { masksOfClosedNames, textOutsideItems } from './mentions-of-closed.ts';
import { inputsIn } from './plan.ts';
import { overlaps } from './routing.ts';
import { textTarget } from './targets.ts';
import { withheldSpans } from './withheld-spans.ts';

export interface NewSplit extends NewReading {
  /** False if the file is to be one record. */
  readonly isSplit: boolean;
  /** The text was typeset afresh, so positions in the stored PDF do not apply to it. */
  readonly isReflowed: boolean;
  /** The number of the input that the text comes from. */
  readonly transcriptionInput?: number | undefined;
}

/** The last release whose revised pages kept the stored places of menus, tables and footers. */
const lastInPlace = '0.9.0';

const wholeFile: MeetingRange = { from: startOfFile, to: null };

/** Appends inputs if the current records are of another version or transcription, and have other ranges or scanned text. Repeating it appends nothing. */
export async function carryOver(store: Store, fileId: string, version: string, split: NewSplit): Promise<void> {
  if (!(await hasRecord(store, fileId))) return;
  const file = await documentState(store, fileId);
  if (file.record === null) return;
  const applied = file.history.manifests.get(version)?.revision ?? 0;
  const hasNewText = (split.transcriptionInput ?? 0) > applied;
  if (baseVersion(file.record.version) === version && !hasNewText) return;
  const earlier = await orCorruption(listedMeetings(store, file));
  const inputs = await readInputs(store, fileId);
  const current = await orCorruption(readRecord(store, file.record));
  if (current && !(current instanceof Error) && !hasNewText) await keepKind(store, current.record, split);
  const old = split.isReflowed ? current : null;
  // Revised pages may have kept the stored places, or have been set without the style sheets.
  const isAfresh = (record: MinutesRecord): boolean =>
    !record.file.revised || hasNewText || !isNewer(record.extraction.pipelineVersion, lastInPlace);
  if (old && (old instanceof Error || isAfresh(old.record)))
    return closeReflowed(store, fileId, earlier instanceof Error ? [] : earlier, split);
  if (earlier instanceof Error) return;
  if (changed(earlier, split.plan(inputs)).length > 0) await keepRanges(store, fileId, earlier, inputs, split);
  const isReread = rereadNumbers(inputs).some((number) => number > applied);
  if (baseVersion(file.record.version) !== version || isReread) await keepHiddenInScans(store, fileId, earlier, split);
}

/** Of the rereadings of pages, and of their undoing. */
function rereadNumbers(inputs: readonly DocumentInput[]): number[] {
  const numbers: number[] = [];
  for (const {
    number,
    changes: [first],
  } of correctionLog(inputs))
    if (first?.op === 'reread' || (first?.op === 'undo' && numbers.includes(first.number))) numbers.push(number);
  return numbers;
}

/** Keeps the boundaries of corrected meetings, and closes again what the meetings with other ranges withheld. */
async function keepRanges(
  store: Store,
  fileId: string,
  earlier: readonly ListedMeeting[],
  inputs: readonly DocumentInput[],
  split: NewSplit,
): Promise<void> {
  const rereads = rereadNumbers(inputs);
  const isCorrected = ({ range }: ListedMeeting): boolean =>
    personalCorrections(inputsIn(range, inputs)).some(({ number }) => !rereads.includes(number));
  const corrected = earlier.filter(isCorrected);
  if (corrected.length > 0 || inputs.some(({ kind }) => kind === 'boundary')) {
    // Joining a corrected meeting to another would mix their header fields and outdate its review.
    const edges = split.isSplit ? corrected.flatMap(({ range }) => [range?.from, range?.to]) : [];
    const add = earlier
      .slice(1)
      .map(startOf)
      .filter((start) => edges.some((edge) => isDeepStrictEqual(edge, start)));
    await appendOnce(store, fileId, {
      kind: 'boundary',
      at: null,
      data: { add, remove: [], earlierStarts: earlier.map(startOf) },
    });
  }
  const meetings = split.plan(await readInputs(store, fileId));
  const parts: KeptHidden[] = [];
  for (const meeting of changed(earlier, meetings)) parts.push(...(await hiddenBy(store, meeting, meetings, split)));
  for (const { at, masks } of parts) {
    // A mask of another meeting's text would not be found, so each meeting has a correction of its own.
    const isNew = (all: readonly DocumentInput[]): boolean =>
      masks.length > 0 &&
      !correctionLog(all).some(({ changes, undone }) => !undone && isDeepStrictEqual(changes, masks));
    await appendInput(store, fileId, (all) => (isNew(all) ? addedCorrection(at, { changes: masks }) : null));
  }
  const changes = parts.flatMap(({ closings }) => closings);
  if (changes.length === 0) return;
  await appendOnce(store, fileId, addedCorrection(startOfFile, { changes }));
}

/** Corrections and boundaries may now lie in the wrong meeting, so each is closed until a reviewer undoes that. */
async function closeReflowed(
  store: Store,
  fileId: string,
  earlier: readonly ListedMeeting[],
  split: NewSplit,
): Promise<void> {
  const inputs = await readInputs(store, fileId);
  const meetings = split.plan(inputs);
  const isCorrected =
    inputs.some(({ kind }) => kind === 'boundary') ||
    correctionLog(inputs).some(
      ({ undone, changes }) => !undone && changes.some(({ op }) => op !== 'clear' && op !== 'undo'),
    );
  const areInPlace = changed(earlier, meetings).length === 0;
  if (meetings.length === earlier.length && (areInPlace || !isCorrected)) return;
  for (const meeting of meetings) {
    const layout = split.layoutOf(meeting.range);
    const changes: Change[] = [{ op: 'close', ...textTarget(layout, { start: 0, end: layout.bodyEnd }) }];
    await appendOnce(store, fileId, addedCorrection(startOf(meeting), { changes }), meeting.range);
  }
}

function startOf({ range }: ListedMeeting): Position {
  return range?.from ?? startOfFile;
}

function changed(earlier: readonly ListedMeeting[], later: readonly ListedMeeting[]): ListedMeeting[] {
  const kept = new Set(later.map(({ range }) => JSON.stringify(range)));
  return earlier.filter(({ range }) => !kept.has(JSON.stringify(range)));
}

/** The changes for the meeting that starts `at` a position. */
interface KeptHidden {
  readonly at: Position;
  readonly closings: Change[];
  readonly masks: Change[];
}

/** Hides what an earlier record withheld, since the wording that closed it may now be in another meeting. */
async function hiddenBy(
  store: Store,
  { id, range }: ListedMeeting,
  meetings: readonly ListedMeeting[],
  { layoutOf }: NewSplit,
): Promise<KeptHidden[]> {
  const { record: ref } = await documentState(store, id);
  const loaded = await orCorruption(readRecord(store, ref));
  // A damaged record has not been served, and extracting it again is its repair.
  if (!ref || !loaded || loaded instanceof Error) return [];
  const { record } = loaded;
  const text = record.closures ? null : await orCorruption(readText(store, record, ref.version));
  const closures = closuresOf(record, text instanceof Uint8Array ? Buffer.from(text).toString() : null);
  if (record.supplied?.restricted || (closures.length === 0 && withheldItems(record, closures).size === 0)) return [];
  // A reviewer's `close` follows its text by itself, and must stay undoable.
  const byHand = closures.flatMap((closure) => (record.review && closure.evidence.length === 0 ? closure.items : []));
  return meetings
    .filter((meeting) => overlaps(meeting.range ?? wholeFile, range ?? wholeFile))
    .map((meeting) => {
      const layout = layoutOf(meeting.range);
      const whole = { ...record, closures };
      const withheld = withheldSpans(whole, range ?? wholeFile, layout);
      const spans =
        withheld.length > 0
          ? withheldSpans(whole, range ?? wholeFile, layout, byHand)
          : textOutsideItems(whole, range ?? wholeFile, layout);
      return {
        at: startOf(meeting),
        closings: spans.map((span): Change => ({ op: 'close', ...textTarget(layout, span) })),
        masks: masksOfClosedNames(whole, layout, withheld),
      };
    });
}
