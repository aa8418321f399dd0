// Positions in a file. Unlike text offsets, they mean the same for every pipeline version and every split.
import type { MeetingRange, Position } from '../../schemas/input.ts';
import type { Layout, Line } from '../layout/model.ts';

export const startOfFile: Position = { page: 1, side: 0, y: 0 };

export function comparePositions(one: Position, other: Position): number {
  return one.page - other.page || one.side - other.side || one.y - other.y;
}

export function isInRange(position: Position, { from, to }: MeetingRange): boolean {
  return comparePositions(from, position) <= 0 && (to === null || comparePositions(position, to) < 0);
}

/** The middle of the line that contains an offset of the canonical text. */
export function positionAt(layout: Layout, offset: number): Position {
  const line = lineAt(layout, offset);
  return line ? positionOn(layout, line.page, line.box[1] + line.box[3] / 2) : startOfFile;
}

/** The boundary of a meeting whose first line contains the offset. */
export function boundaryAt(layout: Layout, offset: number): Position {
  const line = lineAt(layout, offset);
  return line ? positionOn(layout, line.page, line.box[1]) : startOfFile;
}

function lineAt({ lines }: Layout, offset: number): Line | undefined {
  return lines.findLast(({ words }) => (words[0]?.start ?? 0) <= offset) ?? lines[0];
}

function positionOn({ origins, pages }: Layout, logicalPage: number, points: number): Position {
  const origin = origins[logicalPage - 1];
  const share = Math.min(1, Math.max(0, points / (pages[logicalPage - 1]?.height || 1)));
  return { page: origin?.page ?? logicalPage, side: origin?.left ? 1 : 0, y: Number(share.toFixed(4)) };
}
