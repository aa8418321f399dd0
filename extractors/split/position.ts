// Positions in a file. Unlike text offsets, they mean the same for every pipeline version and every split.
import type { MeetingRange, Position } from '../../schemas/input.ts';
import type { Layout, Line, PageOrigin } from '../layout/model.ts';

export const startOfFile: Position = { page: 1, side: 0, y: 0 };

export function comparePositions(one: Position, other: Position): number {
  return one.page - other.page || one.side - other.side || one.y - other.y;
}

export function isInRange(position: Position, { from, to }: MeetingRange): boolean {
  return comparePositions(from, position) <= 0 && (to === null || comparePositions(position, to) < 0);
}

/** The baseline of the line that contains an offset of the canonical text. Unlike boxes, baselines are free of skew. */
export function positionAt(layout: Layout, offset: number): Position {
  const line = lineAt(layout, offset);
  const origin = line && layout.origins[line.page - 1];
  const start = layout.info.slice?.from ?? startOfFile;
  return origin ? later(start, positionOn(origin, line.baseline)) : start;
}

/** The boundary of a meeting whose first line contains the offset. The first line of a page takes its header along. */
export function boundaryAt(layout: Layout, offset: number): Position {
  const line = lineAt(layout, offset);
  if (!line) return layout.info.slice?.from ?? startOfFile;
  const isAbove = ({ page, baseline }: Line): boolean => page === line.page && baseline < topOf(line);
  return boundaryAbove(layout, line, !layout.blocks.some(({ lines }) => lines.some(isAbove)));
}

/** The boundary just above a line, or at the top of its logical page. */
export function boundaryAbove({ origins, info }: Layout, line: Line, opensPage: boolean): Position {
  const origin = origins[line.page - 1];
  const start = info.slice?.from ?? startOfFile;
  return origin ? later(start, positionOn(origin, opensPage ? 0 : topOf(line))) : start;
}

/** The height of capitals as a share of the font size. */
const capHeight = 0.7;

function topOf({ baseline, size }: Line): number {
  return baseline - capHeight * size;
}

function later(one: Position, other: Position): Position {
  return comparePositions(one, other) < 0 ? other : one;
}

function lineAt({ lines }: Layout, offset: number): Line | undefined {
  return lines.findLast(({ words }) => (words[0]?.start ?? 0) <= offset) ?? lines[0];
}

/** Converts a height on a logical page, in points. */
export function positionOn({ page, side, height, scale }: PageOrigin, points: number): Position {
  const share = Math.min(1, Math.max(0, points / (height * scale || 1)));
  return { page, side, y: Number(share.toFixed(4)) };
}
