// Matches the lines of an answer with the lines of ink, by their order, their lengths and the model's rough positions.

import type { PageInk } from '#pipeline/public/pdf-writer/messages.ts';
import { heightAt, median } from '#pipeline/readers/formats/transcriptions/measure.ts';
import type { Point } from '#pipeline/readers/formats/transcriptions/model.ts';
import type { PageAnswer } from './prompt.ts';

export type AnsweredLine = PageAnswer['regions'][number]['lines'][number];
/** Points along the middle of a line, from left to right. */
type Path = readonly Point[];
export type Placement = ReadonlyMap<AnsweredLine, Path>;

/** A line of the answer, with its stated place in pixels. */
interface Hint {
  readonly line: AnsweredLine;
  readonly y: number;
  readonly left: number;
  readonly right: number;
}

/** A match in the cheapest sequence that ends with it. */
interface Match {
  readonly hint: Hint;
  readonly path: Path;
  readonly y: number;
  /** Less the cost of leaving the matched lines out. */
  readonly cost: number;
  readonly before: Match | undefined;
}

/** In line spacings: how far ink may lie above or below its stated place and beside its region, and how far rows are apart. */
const reach = { down: 4, across: 0.7, row: 0.45 } as const;
/** The errors of a model's positions change slowly down the page, so a jump in them costs more than their size. */
const costs = { unmatched: 2, offset: 0.25, jump: 1, length: 1.5 } as const;
/** Of the characters, this share must be in lines whose ink has the expected length, within the factor. */
const confirmed = { share: 0.8, factor: 1.5 } as const;
/** Earlier matches that a match may follow. */
const lookBack = 80;

const leftOf = (path: Path): number => path[0]?.[0] ?? 0;
const rightOf = (path: Path): number => path.at(-1)?.[0] ?? 0;
const heightOf = (path: Path): number => median(path.map(([, y]) => y));
const characters = (hints: readonly Hint[]): number => hints.reduce((sum, { line }) => sum + line.text.length, 0);

/** Null if too few lines are found. The few that are not found lie where the model put them, moved like their neighbour. */
export function placeLines(answer: PageAnswer, ink: PageInk): Placement | null {
  const columns = columnsOf(answer, ink);
  const hints = columns.flat();
  const rows = new Map(hints.map((hint) => [hint, rowsNear(hint, ink)]));
  const usual = median(hints.map(({ line }) => line.text.length));
  const advance = median(
    hints
      .filter(({ line }) => line.text.length >= usual)
      .flatMap((hint) => rows.get(hint)?.map((path) => (rightOf(path) - leftOf(path)) / hint.line.text.length) ?? []),
  );
  const misfit = ({ line }: Hint, path: Path): number =>
    Math.abs(Math.log((rightOf(path) - leftOf(path) + ink.spacing) / (advance * line.text.length + ink.spacing)));
  const matches = columns.flatMap((column) => bestMatches(column, rows, ink.spacing, misfit));
  const fitting = matches.filter(({ hint, path }) => misfit(hint, path) < Math.log(confirmed.factor));
  if (characters(fitting.map(({ hint }) => hint)) < confirmed.share * characters(hints)) return null;
  const found = new Map(matches.map(({ hint, path }) => [hint, path]));
  const estimated = ({ line, y, left, right }: Hint): Path => {
    const near = matches.reduce((one, other) => (Math.abs(other.hint.y - y) < Math.abs(one.hint.y - y) ? other : one));
    const end = Math.max(left + 1, Math.min(right, left + advance * line.text.length));
    return [left, end].map((x) => [x, y + near.y - near.hint.y]);
  };
  return new Map(hints.map((hint) => [hint.line, found.get(hint) ?? estimated(hint)]));
}

/** Regions that continue below one another are matched together, so that they cannot take the same ink. */
function columnsOf({ regions }: PageAnswer, { width, height }: PageInk): Hint[][] {
  const pixels = (stated: number, all: number): number => (Math.max(0, Math.min(1000, stated)) * all) / 1000;
  const columns: Hint[][] = [];
  for (const region of regions) {
    const [left, right] = [pixels(region.left, width), pixels(region.right, width)];
    const hints = region.lines.map((line) => ({ line, left, right, y: pixels(line.y, height) }));
    const isAbove = (last: Hint | undefined): boolean =>
      last !== undefined &&
      last.y < (hints[0]?.y ?? 0) &&
      2 * (Math.min(last.right, right) - Math.max(last.left, left)) > Math.min(last.right - last.left, right - left);
    const column = columns.findLast((each) => isAbove(each.at(-1)));
    if (column) column.push(...hints);
    else columns.push(hints);
  }
  return columns;
}

/** The ink within the hint's region. Pieces that continue one another after a gap are one row. */
function rowsNear({ y, left, right }: Hint, { lines, spacing }: PageInk): Path[] {
  const slack = reach.across * spacing;
  const pieces = lines
    .flatMap((path) => {
      const inside = path.filter(([x]) => left - slack <= x && x <= right + slack);
      if (inside.length < 2 || rightOf(inside) < left + slack / 2 || leftOf(inside) > right - slack / 2) return [];
      // A line that reaches far beyond its region has run into another column.
      return [rightOf(path) - leftOf(path) - rightOf(inside) + leftOf(inside) > 2 * spacing ? inside : path];
    })
    .filter((path) => Math.abs(heightOf(path) - y) < reach.down * spacing)
    .sort((one, other) => leftOf(one) - leftOf(other));
  const rows: Point[][] = [];
  for (const piece of pieces) {
    const [from = 0, start = 0] = piece[0] ?? [];
    const row = rows.find((each) => Math.abs(heightAt(each, from) - start) < reach.row * spacing);
    if (row) row.push(...piece.filter(([x]) => x > rightOf(row)));
    else rows.push([...piece]);
  }
  return rows;
}

/** The cheapest sequence of matches that runs down the page. */
function bestMatches(
  column: readonly Hint[],
  rows: ReadonlyMap<Hint, readonly Path[]>,
  spacing: number,
  misfit: (hint: Hint, path: Path) => number,
): Match[] {
  const cheaper = (one: Match, other: Match): Match => (other.cost < one.cost ? other : one);
  const all: Match[] = [];
  for (const hint of column) {
    const earlier = all.slice(-lookBack);
    for (const path of rows.get(hint) ?? []) {
      const y = heightOf(path);
      const own = (costs.offset * Math.abs(y - hint.y)) / spacing + costs.length * misfit(hint, path) - costs.unmatched;
      const continued = earlier
        .filter((before) => y - before.y > reach.row * spacing)
        .map((before): Match => {
          const jump = Math.abs(y - hint.y - (before.y - before.hint.y)) / spacing;
          return { hint, path, y, before, cost: before.cost + own + costs.jump * jump };
        });
      all.push(continued.reduce(cheaper, { hint, path, y, cost: own, before: undefined }));
    }
  }
  const matches: Match[] = [];
  const [best] = all.filter(({ cost }) => cost < 0).sort((one, other) => one.cost - other.cost);
  for (let match = best; match; match = match.before) matches.push(match);
  return matches;
}
