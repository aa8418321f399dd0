// Positions in a file. Unlike text offsets, they mean the same for every pipeline version and every split.
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { MeetingRange, Position } from '#schemas/edits/input.ts';
import { columnAt } from '../layout/columns/bands.ts';
import { turnedBox } from '../layout/geometry/rotation.ts';
import type { Layout, Line, PageOrigin } from '../layout/model.ts';
import { rowTextOf } from './rows.ts';

export const startOfFile: Position = { page: 1, side: 0, y: 0 };

/** In reading order. */
export function comparePositions(one: Position, other: Position): number {
  return one.page - other.page || one.side - other.side || compareColumns(one, other) || one.y - other.y;
}

/** Zero unless they are in columns that stand side by side. */
export function compareColumns({ column: one }: Position, { column: other }: Position): number {
  if (!one || !other || one.top > other.bottom || other.top > one.bottom) return 0;
  return (
    Number(one.left >= other.right && one.left > other.left) - Number(other.left >= one.right && other.left > one.left)
  );
}

/** Earlier releases stored positions without their column. Such a one may be on either side of a boundary in a column. */
export function isOnEitherSide({ page, side, y, column }: Position, boundary: Position): boolean {
  const band = !column && page === boundary.page && side === boundary.side && boundary.column;
  return !!band && band.top <= y && y <= band.bottom;
}

export function isInRange(position: Position, { from, to }: MeetingRange): boolean {
  return (
    (comparePositions(from, position) <= 0 || isOnEitherSide(position, from)) &&
    (to === null || comparePositions(position, to) < 0 || isOnEitherSide(position, to))
  );
}

/** The baseline of the line that contains an offset of the canonical text. Unlike boxes, baselines are free of skew. */
export function positionAt(layout: Layout, offset: number): Position {
  const line = lineAt(layout, offset);
  const start = layout.info.slice?.from ?? startOfFile;
  return later(start, (line && positionOfLine(layout, line)) ?? start);
}

/** The middle of a box on a PDF page. `origins` need not include that page. */
export function positionOfPlace(origins: readonly PageOrigin[], { page, box }: Anchor['last']): Position {
  for (const origin of origins.filter((each) => each.page === page)) {
    const { width, height, turn, left, right, scale, slope } = origin;
    const [x, y, across, down] = turnedBox(turn % 180 === 0 ? origin : { width: height, height: width }, box, turn);
    // On a page with text in two directions, a sideways word is taller than it is wide.
    if (origin.words === 'upright' && down > across) continue;
    if (x + across / 2 < right)
      return positionOfPoint(origin, scale * (x + across / 2 - left), scale * (y + down / 2 - slope * (x - left)));
  }
  return { page, side: 0, y: 0.5 };
}

/** The boundary of a meeting whose first line contains the offset. The first line of a page takes its header along. */
export function boundaryAt(layout: Layout, offset: number): Position {
  const line = lineAt(layout, offset);
  if (!line) return layout.info.slice?.from ?? startOfFile;
  const isAbove = ({ page, baseline }: Line): boolean => page === line.page && baseline < topOf(line);
  const isInLaterColumn = Boolean(positionOfLine(layout, line)?.column?.left);
  return boundaryAbove(layout, line, !isInLaterColumn && !layout.blocks.some(({ lines }) => lines.some(isAbove)));
}

/** The boundary just above a line, or at the top of its logical page. */
export function boundaryAbove(layout: Layout, line: Line, opensPage: boolean): Position {
  const origin = layout.origins[line.page - 1];
  const start = layout.info.slice?.from ?? startOfFile;
  const position = opensPage ? origin && positionOn(origin, 0) : positionOfLine(layout, line, topOf(line));
  return later(start, position ?? start);
}

/** The index of the first printed row from a position on, searching from the row `after`. */
export function rowAt(layout: Layout, position: Position, after = 0): number {
  const { rows } = rowTextOf(layout);
  const isBefore = (line: Line | undefined, own = line && positionOfLine(layout, line)): boolean =>
    !!own && comparePositions(own, position) < 0;
  let at = after;
  while (isBefore(rows[at]?.lines[0])) at++;
  return at;
}

/** Boundaries with at most so many printed rows between them mean the same opening. */
const sameOpeningRows = 3;

/** The `positions` that are more than a few rows from each of the `others`. */
export function apartFrom(layout: Layout, positions: readonly Position[], others: readonly Position[]): Position[] {
  const baselines = layout.blocks.flatMap(({ lines }) => lines.flatMap((line) => positionOfLine(layout, line) ?? []));
  const byPage = Map.groupBy(baselines, ({ page }) => page);
  const isNear = (one: Position, other: Position): boolean => {
    if (Math.abs(one.page - other.page) > 1) return false;
    const [from = one, to = other] = [one, other].sort(comparePositions);
    const between = [...new Set([from.page, to.page])]
      .flatMap((page) => byPage.get(page) ?? [])
      .filter((baseline) => isInRange(baseline, { from, to }));
    return new Set(between.map(({ page, side, y }) => `${page} ${side} ${y}`)).size <= sameOpeningRows;
  };
  return positions.filter((position) => !others.some((other) => isNear(position, other)));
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

/** Converts a point on a logical page. It compares rightly with any boundary, without knowing the columns of the page. */
export function positionOfPoint(origin: PageOrigin, x: number, y: number): Position {
  const position = positionOn(origin, y);
  const across = shareOfWidth(origin, x);
  return { ...position, column: { left: across, right: across, top: position.y, bottom: position.y } };
}

/** The position of a line, with its column if it is in one. `y` is a height within the line. */
export function positionOfLine({ origins, bands }: Layout, line: Line, y = line.baseline): Position | undefined {
  const origin = origins[line.page - 1];
  const area = columnAt(bands.get(line.page), line.box[0], line.baseline);
  if (!origin || !area) return origin && positionOn(origin, y);
  const [left, right] = [shareOfWidth(origin, area.left), shareOfWidth(origin, area.right)];
  const [top, bottom] = [positionOn(origin, area.band.top).y, positionOn(origin, area.band.bottom).y];
  return { ...positionOn(origin, Math.max(y, area.band.top)), column: { left, right, top, bottom } };
}

function shareOfWidth({ left, right, scale }: PageOrigin, points: number): number {
  return Number(Math.min(1, Math.max(0, points / ((right - left) * scale || 1))).toFixed(4));
}
