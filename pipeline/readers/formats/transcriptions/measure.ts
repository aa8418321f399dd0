// Measures the lines of a transcription in points, each in the direction of its writing, and fills in what the file leaves out.
import { quarterTurn, type Turn, turnedBox } from '#extractors/layout/geometry/rotation.ts';
import { enclosing } from '#extractors/layout/model.ts';
import type { Box, PageModel } from '#schemas/pages.ts';
import type { Frame } from './frame.ts';
import type { Point, TranscribedLine, TranscribedRegion } from './model.ts';

/** Its boxes are on the page as turned so that the line is upright. */
export interface MeasuredLine {
  readonly words: TranscribedLine['words'];
  readonly region: number;
  readonly turned: Turn;
  readonly box: Box;
  /** From left to right. */
  readonly baseline: readonly Point[];
  /** One for each word, or null. */
  readonly wordBoxes: readonly Box[] | null;
  /** On the page as displayed: the area that is known to hold the line. */
  readonly area: Box;
}

/** Shares of a line's height: below its baseline, and above it. */
const descent = 0.25;
const ascent = 1 - descent;
/** Points: the height of a line that has nothing but a baseline, and the most that a line without any place gets. */
const assumedHeight = 16;

export const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;

export function measureLines(regions: readonly TranscribedRegion[], frame: Frame, page: PageModel): MeasuredLine[] {
  const pointsOf = ({ baseline = [] }: TranscribedLine): Box[] => baseline.map(([x, y]) => frame([x, y, 0, 0]));
  const all = regions.flatMap(({ lines }) => lines);
  // A single baseline from right to left was only drawn backwards.
  const isUpsideDown = 2 * all.filter((line) => directionOf(pointsOf(line)) === 180).length > all.length;
  return regions.flatMap(({ box: regionBox, lines }, region) =>
    lines.map((line): MeasuredLine => {
      const points = pointsOf(line);
      const direction = directionOf(points);
      const turned = direction === 180 && !isUpsideDown ? 0 : direction;
      const upright = (box: Box): Box => turnedBox(page, box, quarterTurn(360 - turned));
      const known = line.box ? frame(line.box) : points.length > 0 ? aroundBaseline(points) : null;
      const area = known ?? (regionBox ? frame(regionBox) : [0, 0, page.width, page.height]);
      const box = upright(known ?? slice(area, line, regionBox ? lines : all));
      const boxes = line.words.flatMap((word) => (word.box ? [upright(frame(word.box))] : []));
      const wordBoxes = boxes.length === line.words.length && isInOrder(boxes) ? boxes : null;
      const stated = points
        .map(upright)
        .map(([x, y]): Point => [x, y])
        .sort((one, other) => one[0] - other[0]);
      const foot = wordBoxes ? median(wordBoxes.map((word) => word[1] + word[3])) : box[1] + ascent * box[3];
      const baseline: Point[] =
        stated.length > 0
          ? stated
          : [
              [box[0], foot],
              [box[0] + box[2], foot],
            ];
      return { words: line.words, region, turned, box, baseline, wordBoxes, area };
    }),
  );
}

function directionOf(points: readonly Box[]): Turn {
  const [[x1, y1] = [0, 0], [x2, y2] = [0, 0]] = [points[0], points.at(-1)];
  if (Math.abs(x2 - x1) >= Math.abs(y2 - y1)) return x2 >= x1 ? 0 : 180;
  return y2 > y1 ? 90 : 270;
}

/** Some programs give every word the box of its line. */
function isInOrder(boxes: readonly Box[]): boolean {
  return boxes.every(([x], index) => x > (boxes[index - 1]?.[0] ?? -Infinity));
}

function aroundBaseline(points: readonly Box[]): Box {
  const [x, y, width, height] = enclosing(points);
  return [x, y - ascent * assumedHeight, Math.max(width, assumedHeight), height + assumedHeight];
}

const longestOf = new WeakMap<readonly TranscribedLine[], number>();

/** The longest of the lines fills the area, so that a heading stays short. */
function slice([x, y, width, height]: Box, line: TranscribedLine, lines: readonly TranscribedLine[]): Box {
  const lengthOf = ({ words }: TranscribedLine): number => words.reduce((sum, { text }) => sum + text.length + 1, 0);
  const longest = longestOf.getOrInsertComputed(lines, () =>
    lines.reduce((most, other) => Math.max(most, lengthOf(other)), 1),
  );
  const step = Math.min(height / lines.length, 2 * assumedHeight);
  return [x, y + lines.indexOf(line) * step, (width * lengthOf(line)) / longest, step];
}

/** The height of a baseline at `x`. */
export function heightAt(baseline: readonly Point[], x: number): number {
  const next = baseline.findIndex(([at]) => at >= x);
  const [[x1, y1] = [0, 0], [x2, y2] = [0, 0]] =
    next < 0 ? [baseline.at(-1), baseline.at(-1)] : [baseline[Math.max(0, next - 1)], baseline[next]];
  return x2 > x1 ? y1 + ((y2 - y1) * (x - x1)) / (x2 - x1) : y1;
}
