// Decides the meetings of a file, their ids and which inputs each of them gets.

import { hash } from 'node:crypto';
import * as z from 'zod';
import { lineCorrections } from '#extractors/annotators/corrections/log.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { meetingDates, type VolumeDate } from '#extractors/meetings/dates.ts';
import {
  apartFrom,
  compareColumns,
  comparePositions,
  isInRange,
  isOnEitherSide,
  startOfFile,
} from '#extractors/meetings/position.ts';
import type { ListedMeeting } from '#pipeline/store/records/manifest.ts';
import { sortedJson } from '#pipeline/system/config/build.ts';
import { type DocumentInput, type MeetingRange, type Position, position } from '#schemas/edits/input.ts';
import { boundaryEditsIn } from './boundary-edits.ts';
import { routeCorrections } from './routing.ts';

export interface PlannedMeeting extends ListedMeeting {
  readonly inputs: readonly DocumentInput[];
  /** In a volume, the date that its place among the other meetings suggests. */
  readonly date?: VolumeDate | undefined;
}

/** A mask applies to each meeting that has one of its lines, or to all if it is for everywhere. So does its undoing. */
const reach = z.object({
  changes: z.array(
    z.object({ everywhere: z.unknown(), lines: z.array(z.object({ at: position })), number: z.number() }).partial(),
  ),
});

type Reach = z.infer<typeof reach>['changes'];

/** As a share of the page height, about two lines: new OCR moves a detected boundary by less. */
const sameBoundaryDistance = 0.035;

/** Without the file's `layout`, boundaries and corrections are compared by their stored positions alone. */
export function planMeetings(
  fileId: string,
  detected: readonly Position[],
  inputs: readonly DocumentInput[],
  layout?: Layout,
): PlannedMeeting[] {
  const retries = inputs
    .filter(({ kind, data }) => kind === 'boundary' && Object(data).retry)
    .map(({ number }) => number);
  const starts = [startOfFile, ...correctedBoundaries(assignable(detected, inputs), inputs, layout)];
  const ranges = starts.map((from, index) => ({ from, to: starts[index + 1] ?? null }));
  const dates = layout && ranges.length > 1 ? meetingDates(layout, ranges) : [];
  const routed = routeCorrections(inputs, layout?.origins ?? []);
  const lines = lineCorrections(inputs).inForce;
  return ranges.map(({ from, to }, index) => {
    const range = ranges.length === 1 ? null : { from, to };
    const [own, date] = [inputsIn(range, range ? routed(range) : inputs), dates[index]];
    const onPage = index - starts.findIndex(({ page }) => page === from.page);
    const read = lines.filter(({ page, shared }) => shared || page === from.page || page === to?.page);
    const content = sortedJson([range, own, ...retries, ...read.map(({ number }) => number), ...(date ? [date] : [])]);
    return {
      // The page rather than the index, so that a boundary added elsewhere does not change the id.
      id: index === 0 ? fileId : hash('sha256', `${fileId}:${from.page}:${onPage}`),
      range,
      digest: range === null && own.length + retries.length === 0 ? null : hash('sha256', content).slice(0, 12),
      inputs: own,
      date,
    };
  });
}

export function inputsIn(range: MeetingRange | null, inputs: readonly DocumentInput[]): DocumentInput[] {
  const shared = new Set<number>();
  for (const { data, number } of range ? inputs : []) {
    const changes = changesOf(data);
    const reaches = changes.some(
      (change) =>
        change.everywhere !== undefined ||
        change.lines?.some(({ at }) => range && isInRange(at, range)) ||
        shared.has(change.number ?? 0),
    );
    if (reaches) shared.add(number);
  }
  return inputs.filter(
    ({ kind, at, number }) => kind !== 'boundary' && (!at || !range || isInRange(at, range) || shared.has(number)),
  );
}

const parsed = new WeakMap<object, Reach>();

/** Cached, because every meeting of a volume asks about every input. */
function changesOf(data: unknown): Reach {
  if (typeof data !== 'object' || data === null) return [];
  const changes = parsed.get(data) ?? reach.safeParse(data).data?.changes ?? [];
  parsed.set(data, changes);
  return changes;
}

/** Columns stay uncut if an earlier release has stored an input in them, since its meeting would be unknown. */
function assignable(detected: readonly Position[], inputs: readonly DocumentInput[]): readonly Position[] {
  if (!detected.some(({ column }) => column)) return detected;
  const stored = [
    ...inputs.flatMap(({ at, data }) => [
      at,
      ...changesOf(data).flatMap(({ lines = [] }) => lines.map(({ at }) => at)),
    ]),
    ...boundaryEditsIn(inputs).flatMap(({ add }) => add),
  ];
  return detected.filter((boundary) => !stored.some((at) => at && isOnEitherSide(at, boundary)));
}

/** An earlier edit also overrules a boundary that a later version newly detects a few lines away. */
function correctedBoundaries(
  detected: readonly Position[],
  inputs: readonly DocumentInput[],
  layout: Layout | undefined,
): Position[] {
  const edits = boundaryEditsIn(inputs);
  const undone = new Set<number | undefined>();
  for (const { number, undoes } of edits.toReversed()) if (!undone.has(number)) undone.add(undoes);
  const resplit = edits.findLast(({ earlierStarts }) => earlierStarts);
  const decided = edits.flatMap(({ number, undoes, add, remove }) =>
    number > (resplit?.number ?? 0) || undone.has(number) || undoes !== undefined ? [] : [...add, ...remove],
  );
  const apart = new Set(layout && decided.length > 0 ? apartFrom(layout, detected, decided) : detected);
  let boundaries = detected.filter(
    (one) => apart.has(one) || resplit?.earlierStarts?.some((start) => isSameBoundary(one, start)),
  );
  for (const { add, remove } of edits) {
    const edited = [...add, ...remove];
    boundaries = [...boundaries.filter((one) => !edited.some((other) => isSameBoundary(one, other))), ...add];
  }
  return boundaries.filter((one) => !isSameBoundary(one, startOfFile)).sort(comparePositions);
}

function isSameBoundary(one: Position, other: Position): boolean {
  if (compareColumns(one, other) !== 0) return false;
  return one.page === other.page && one.side === other.side && Math.abs(one.y - other.y) < sameBoundaryDistance;
}
