// Decides the meetings of a file, their ids and which inputs each of them gets.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { comparePositions, isInRange, startOfFile } from '../../extractors/split/position.ts';
import { type DocumentInput, type MeetingRange, type NewInput, type Position, position } from '../../schemas/input.ts';
import { sortedJson } from '../config/build.ts';
import type { ListedMeeting } from '../records/manifest.ts';

export interface PlannedMeeting extends ListedMeeting {
  readonly inputs: readonly DocumentInput[];
}

const boundaryEdit = z.looseObject({ add: z.array(position).default([]), remove: z.array(position).default([]) });

/**
 * Asks for new records from the same inputs, because pages may be readable now. A record is never overwritten, so this
 * changes its digest. It is an empty boundary edit, which earlier releases and the history of corrections ignore.
 */
export const retryInput: NewInput = { kind: 'boundary', at: null, data: { add: [], remove: [], retry: true } };

/** A mask applies to each meeting that has one of its lines, or to all if it is for everywhere. So does its undoing. */
const reach = z.object({
  changes: z.array(
    z.object({ everywhere: z.unknown(), lines: z.array(z.object({ at: position })), number: z.number() }).partial(),
  ),
});

type Reach = z.infer<typeof reach>['changes'];

/** As a share of the page height, about two lines: new OCR moves a detected boundary by less. */
const sameBoundaryDistance = 0.035;

export function planMeetings(
  fileId: string,
  detected: readonly Position[],
  inputs: readonly DocumentInput[],
): PlannedMeeting[] {
  const starts = [startOfFile, ...correctedBoundaries(detected, inputs)];
  const retries = inputs
    .filter(({ kind, data }) => kind === 'boundary' && Object(data).retry)
    .map(({ number }) => number);
  return starts.map((from, index) => {
    const range = starts.length === 1 ? null : { from, to: starts[index + 1] ?? null };
    const own = inputsIn(range, inputs);
    const onPage = index - starts.findIndex(({ page }) => page === from.page);
    return {
      // The page rather than the index, so that a boundary added elsewhere does not change the id.
      id: index === 0 ? fileId : hash('sha256', `${fileId}:${from.page}:${onPage}`),
      range,
      digest:
        range === null && own.length + retries.length === 0
          ? null
          : hash('sha256', sortedJson([range, own, ...retries])).slice(0, 12),
      inputs: own,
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

function correctedBoundaries(detected: readonly Position[], inputs: readonly DocumentInput[]): Position[] {
  let boundaries = [...detected];
  for (const { data } of inputs.filter(({ kind }) => kind === 'boundary')) {
    const { add, remove } = boundaryEdit.parse(data);
    const edited = [...add, ...remove];
    boundaries = [...boundaries.filter((one) => !edited.some((other) => isSameBoundary(one, other))), ...add];
  }
  return boundaries.filter((one) => !isSameBoundary(one, startOfFile)).sort(comparePositions);
}

function isSameBoundary(one: Position, other: Position): boolean {
  return one.page === other.page && one.side === other.side && Math.abs(one.y - other.y) < sameBoundaryDistance;
}
