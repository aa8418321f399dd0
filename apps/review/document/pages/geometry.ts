// Maps between text offsets and places on a page. Boxes are in points on the displayed page, as in evidence.
import { enclosing } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Box } from '#schemas/pages.ts';
import type { LayerWord } from '#schemas/text-layer.ts';

export type WordLines = readonly (readonly LayerWord[])[];

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A pointer beyond the end of a short line still means that line, not a longer one above or below. */
const acrossLinesWeight = 30;

export function overlaps(one: Span, other: Span): boolean {
  return one.start < other.end && other.start < one.end;
}

/** One box for each line that the span touches. */
export function lineBoxes(lines: WordLines, span: Span): Box[] {
  return lines
    .map((words) => words.filter((word) => overlaps(word, span)).map(({ box }) => box))
    .filter((boxes) => boxes.length > 0)
    .map(enclosing);
}

/** The horizontal and vertical distance from a point to a box; both 0 inside it. */
export function gapTo([left, top, width, height]: Box, { x, y }: Point): [number, number] {
  return [Math.max(left - x, x - left - width, 0), Math.max(top - y, y - top - height, 0)];
}

export function nearestWord(lines: WordLines, point: Point): LayerWord | undefined {
  const distance = ({ box, turned }: LayerWord): number => {
    const [x, y] = gapTo(box, point);
    return (turned ?? 0) % 180 === 0 ? x + acrossLinesWeight * y : y + acrossLinesWeight * x;
  };
  return lines
    .flat()
    .reduce<LayerWord | undefined>((best, word) => (best && distance(best) <= distance(word) ? best : word), undefined);
}
