// Turns the measured lines of a page into the words of a text layer, as the layout expects them: one size, level baselines.

import { turnedBox } from '#extractors/layout/geometry/rotation.ts';
import { enclosing, round } from '#extractors/layout/model.ts';
import type { Box, PageModel, TextStyle, Word } from '#schemas/pages.ts';
import { heightAt, type MeasuredLine, median } from './measure.ts';
import type { Point } from './model.ts';
import { type StatedRegion, shownText } from './regions.ts';

/** The font size in average character widths, and the least line spacing in font sizes. */
const sizeInCharacters = 2.2;
const minSpacing = 1.2;
/** A line with word boxes is a heading if its letters are this much taller and wider than usual. */
const largeFactor = 1.2;
/** In font sizes: the gap between estimated words, and the least distance of lines that lie over each other. */
const wordGap = 0.3;
const minLineDistance = 0.6;
/** Lines above that a line is compared with. */
const nearLines = 20;

const textOf = ({ words }: MeasuredLine): string => words.map(({ text }) => text).join(' ');
const pitchOf = (line: MeasuredLine): number => line.box[2] / textOf(line).length;
const middleOf = ({ box, baseline }: MeasuredLine): number => heightAt(baseline, box[0] + box[2] / 2);
const tallestOf = ({ wordBoxes }: MeasuredLine): number =>
  wordBoxes?.reduce((max, box) => Math.max(max, box[3]), 0) ?? 0;

/** The longer half, whose measures are reliable. */
function longLines(lines: readonly MeasuredLine[]): MeasuredLine[] {
  const length = median(lines.map((line) => textOf(line).length));
  return lines.filter((line) => textOf(line).length >= length);
}

/** In points. The height of a line says little: its outline takes in every flourish. */
export function fontSizeOf(lines: readonly MeasuredLine[]): number {
  const steps = lines.flatMap((line, index) => {
    const above = lines[index - 1];
    const step = above?.region === line.region ? middleOf(line) - middleOf(above) : 0;
    return step > line.box[3] / 2 ? step : [];
  });
  const byWidth = sizeInCharacters * median(longLines(lines).map(pitchOf));
  return Math.max(1, Math.min(byWidth, steps.length > 2 ? median(steps) / minSpacing : Infinity));
}

/** The styles are added to those of the page. */
export function wordsOf(
  lines: readonly MeasuredLine[],
  regions: readonly StatedRegion[],
  page: PageModel,
  bodySize: number,
): Pick<PageModel, 'words' | 'styles' | 'transcribedLines'> {
  const styles = [...page.styles];
  const indexes = new Map<string, number>();
  const indexOf = (style: TextStyle): number => {
    const key = JSON.stringify(style);
    if (!indexes.has(key)) indexes.set(key, styles.push(style) - 1);
    return indexes.get(key) ?? 0;
  };
  const long = longLines(lines);
  const [pitch, tallest] = [median(long.map(pitchOf)), median(long.map(tallestOf))];
  const baselines = levelBaselines(lines, page.width, bodySize);
  const frameOf = (turned: number) => (turned % 180 ? { width: page.height, height: page.width } : page);
  const words = lines.flatMap((line, at) => {
    const { turned, region, wordBoxes, area } = line;
    const larger = tallest > 0 ? Math.min(pitchOf(line) / pitch, tallestOf(line) / tallest) : 1;
    const size = Math.round(2 * bodySize * (larger >= largeFactor && textOf(line).length > 3 ? larger : 1)) / 2;
    const { furniture, row } = regions[region] ?? {};
    const boxes = wordBoxes ?? estimatedBoxes(line, size);
    const lineBox = rounded(area);
    return line.words.map((word, index): Word => {
      const { bold = false, struck } = word;
      const box = rounded(turnedBox(frameOf(turned), boxes[index] ?? line.box, turned));
      const style = {
        font: '',
        size,
        bold,
        italic: false,
        colour: '#000000',
        ...(struck && { struck }),
        ...(furniture && { furniture }),
      };
      return {
        text: shownText(word),
        box,
        baseline: round(turned ? box[1] + box[3] : (baselines.get(line) ?? 0)),
        style: indexOf(style),
        ...(turned !== 0 && { turned }),
        hidden: 'invisible',
        region,
        line: at,
        ...(row !== undefined && { row }),
        ...(wordBoxes === null && { lineBox }),
      };
    });
  });
  const transcribedLines = lines.map(({ box, baseline, turned }) => {
    const displayed = (upright: Box): Box => rounded(turnedBox(frameOf(turned), upright, turned));
    return {
      box: displayed(box),
      baseline: baseline.map(([x, y]) => displayed([x, y, 0, 0])).map(([x, y]): Point => [x, y]),
    };
  });
  return { words, styles, transcribedLines };
}

const rounded = ([x, y, width, height]: Box): Box => [round(x), round(y), round(width), round(height)];

/** Without the slope of the page. A line that is written between two others gets a row of its own. */
function levelBaselines(lines: readonly MeasuredLine[], width: number, size: number): Map<MeasuredLine, number> {
  const upright = lines.filter(({ turned }) => turned === 0);
  const slope = median(
    longLines(upright).map(
      ({ baseline, box }) => (heightAt(baseline, box[0] + box[2]) - heightAt(baseline, box[0])) / box[2],
    ),
  );
  const placed = upright
    .map((line) => ({ line, y: middleOf(line) - slope * (line.box[0] + line.box[2] / 2 - width / 2) }))
    .sort((one, other) => one.y - other.y);
  for (const [index, own] of placed.entries())
    for (const { line, y } of placed.slice(Math.max(0, index - nearLines), index)) {
      const [one, other] = [line.box, own.line.box];
      const shared = Math.min(one[0] + one[2], other[0] + other[2]) - Math.max(one[0], other[0]);
      if (shared > size) own.y = Math.max(own.y, y + minLineDistance * size);
    }
  return new Map(placed.map(({ line, y }) => [line, y]));
}

/** Divides a line among its words by their length. The boxes follow the baseline. */
function estimatedBoxes(line: MeasuredLine, size: number): Box[] {
  const { words, baseline } = line;
  const [left, top, width, height] = line.box;
  const [, highest, , range] = enclosing(baseline.map(([x, y]) => [x, y, 0, 0]));
  const above = Math.max(size / 2, highest - top);
  const below = Math.max(0, top + height - highest - range);
  const gap = Math.min(pitchOf(line), wordGap * size);
  const perCharacter = (width + gap) / (textOf(line).length + 1);
  let next = left;
  return words.map(({ text }) => {
    const [x, wide] = [next, (text.length + 1) * perCharacter - gap];
    next += wide + gap;
    return [x, heightAt(baseline, x + wide / 2) - above, wide, above + below];
  });
}
