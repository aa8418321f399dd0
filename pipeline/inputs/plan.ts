// Decides the meetings of a file, their ids and which inputs each of them gets.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { comparePositions, isInRange, startOfFile } from '../../extractors/split/position.ts';
import { type DocumentInput, type MeetingRange, type Position, position } from '../../schemas/input.ts';
import { sortedJson } from '../config/build.ts';
import type { ListedMeeting } from '../records/manifest.ts';

export interface PlannedMeeting extends ListedMeeting {
  readonly inputs: readonly DocumentInput[];
}

const boundaryEdit = z.looseObject({ add: z.array(position).default([]), remove: z.array(position).default([]) });

/** As a share of the page height, about two lines: new OCR moves a detected boundary by less. */
const sameBoundaryDistance = 0.035;

export function planMeetings(
  fileId: string,
  detected: readonly Position[],
  inputs: readonly DocumentInput[],
): PlannedMeeting[] {
  const starts = [startOfFile, ...correctedBoundaries(detected, inputs)];
  return starts.map((from, index) => {
    const range = starts.length === 1 ? null : { from, to: starts[index + 1] ?? null };
    const own = inputsIn(range, inputs);
    const onPage = index - starts.findIndex(({ page }) => page === from.page);
    return {
      // The page rather than the index, so that a boundary added elsewhere does not change the id.
      id: index === 0 ? fileId : hash('sha256', `${fileId}:${from.page}:${onPage}`),
      range,
      digest: range === null && own.length === 0 ? null : hash('sha256', sortedJson([range, own])).slice(0, 12),
      inputs: own,
    };
  });
}

export function inputsIn(range: MeetingRange | null, inputs: readonly DocumentInput[]): DocumentInput[] {
  return inputs.filter(({ kind, at }) => kind !== 'boundary' && (!at || !range || isInRange(at, range)));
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
