// Finds the areas of a logical page that are shown, so that closed images, handwriting and unread text go too.
//
//   3. Playground      ┐ a window: from the first to the last of consecutive open lines
//   Approved.          ┘
//   4. Staff matter    ┐ a band: everything between two windows
//   [photograph]       ┘
//   5. Next meeting
import type { Layout, Line } from '#extractors/layout/model.ts';
import type { Bounds } from '#pipeline/readers/pdf/matrix.ts';
import type { PageGeometry } from './page-geometry.ts';

export interface PageText {
  /** The logical page. */
  readonly number: number;
  /** In reading order, without furniture. */
  readonly body: readonly Line[];
  readonly isOpen: (line: Line) => boolean;
  /** Whether what is above the first line, and below the last, can only be open. */
  readonly isOpenAbove: boolean;
  readonly isOpenBelow: boolean;
}

/** In line heights. It takes in accents and underlines, and is less than the space to the next line's letters. */
export const windowMargin = 0.25;
/** Points beside the text, for the borders of tables. */
const sideMargin = 12;
/** The share of the page's width that a band leaves free on either side, if the text reaches no further. */
const bandInset = 0.1;
/** Points. Skew cannot bring the edge of a page further in. */
const beyondEdge = 100;

export function windowsOf(
  layout: Layout,
  text: PageText,
  { around }: PageGeometry,
): { windows: Bounds[]; bands: Bounds[] } {
  const { number, body, isOpen, isOpenAbove, isOpenBelow } = text;
  const { width = 0, height = 0 } = layout.pages[number - 1] ?? {};
  const [above, below] = [-beyondEdge, height + beyondEdge];
  if (body.every(isOpen) && isOpenAbove && isOpenBelow) return { windows: [[0, above, width, below]], bands: [] };
  const inset = bandInset * width;
  if (body.length === 0) return { windows: [], bands: [[inset, inset, width - inset, height - inset]] };
  const boundsOf = (lines: readonly Line[]): Bounds =>
    around(
      lines.flatMap(({ words }) => words),
      windowMargin,
    );
  const columns = new Map(
    layout.blocks.flatMap(({ lines, print }) =>
      print && lines[0] ? lines.filter(({ page }) => page === number).map((line) => [line, print.from] as const) : [],
    ),
  );
  const runs = runsOf(body, (one, next) => isOpen(one) === isOpen(next) && columns.get(one) === columns.get(next));
  const placed = runs.map((lines) => ({ lines, open: lines.every(isOpen), bounds: boundsOf(lines) }));
  const [textLeft, , textRight] = boundsOf(body);
  const [left, right] = [Math.min(inset, textLeft - sideMargin), Math.max(width - inset, textRight + sideMargin)];
  const hasColumns = columns.size > 0 || Boolean(layout.bands.get(number)?.length);
  const isShared = hasColumns || layout.origins[number - 1]?.words !== 'all';
  const windows: Bounds[] = [];
  const bands: Bounds[] = [];
  for (const [index, run] of placed.entries()) {
    const [, top, , bottom] = run.bounds;
    const isBeside = ({ bounds, lines }: typeof run): boolean => {
      const shared = Math.min(bottom, bounds[3]) - Math.max(top, bounds[1]);
      return shared > Math.min(run.lines[0]?.size ?? 0, lines[0]?.size ?? 0);
    };
    if (isShared || placed.some((other) => other.open !== run.open && isBeside(other))) {
      if (run.open) windows.push(...run.lines.map((line) => boundsOf([line])));
      else bands.push(run.bounds);
    } else if (run.open) {
      const [isFirst, isLast] = [index === 0, index === placed.length - 1];
      windows.push([left, isFirst && isOpenAbove ? above : top, right, isLast && isOpenBelow ? below : bottom]);
    } else bands.push([left, top, right, Math.max(bottom, placed[index + 1]?.bounds[1] ?? bottom)]);
  }
  return { windows, bands };
}

export function runsOf<Entry>(entries: readonly Entry[], continues: (one: Entry, next: Entry) => boolean): Entry[][] {
  const runs: Entry[][] = [];
  for (const entry of entries) {
    const [run, last] = [runs.at(-1), runs.at(-1)?.at(-1)];
    if (last !== undefined && continues(last, entry)) run?.push(entry);
    else runs.push([entry]);
  }
  return runs;
}
