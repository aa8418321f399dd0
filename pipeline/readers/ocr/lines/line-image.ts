// Cuts one line from a page as an image of its own, and puts the words that are read in it back on the page.
import type { HocrWord, PixelBounds } from '../engine/hocr.ts';
import { type GreyImage, white } from '../preprocess/grey-image.ts';
import { baselineAt, quantile, type TextLine } from './text-lines.ts';
import { cutting as t } from './thresholds.ts';

export interface LineImage {
  readonly image: GreyImage;
  /** The row of the baseline. */
  readonly baseline: number;
  /** Given a word in pixels of `image`, the same word in those of the page. */
  onPage(word: HocrWord): HocrWord;
}

/** The line is made level. */
export function lineImage(page: GreyImage, line: TextLine): LineImage {
  const left = Math.max(0, Math.round(line.bounds[0] - t.before * line.size));
  const right = Math.min(
    page.width - 1,
    Math.round((line.nextWord ?? Infinity) - t.clearance),
    Math.round(line.bounds[2] + t.after * line.size),
  );
  const [above, below] = extentOf(line);
  const columns = Math.max(0, right - left);
  const [width, height] = [columns + 2 * t.margin, above + below + 2 * t.margin];
  const pixels = new Uint8Array(width * height).fill(white);
  for (let column = 0; column < columns; column += 1) {
    const x = left + column;
    const top = baselineAt(line, x) - above;
    for (let row = 0; row < above + below; row += 1)
      pixels[(row + t.margin) * width + column + t.margin] = greyAt(page, x, top + row);
  }
  const onPage = (word: HocrWord): HocrWord => {
    const across = (column: number): number => Math.round(left + column - t.margin);
    const [from, to] = [Math.max(left, across(word.bounds[0])), Math.min(right, across(word.bounds[2]))];
    const tops = [baselineAt(line, from) - above, baselineAt(line, to) - above];
    const bounds: PixelBounds = [
      from,
      Math.floor(Math.min(...tops) + Math.max(0, word.bounds[1] - t.margin)),
      Math.max(from + 1, to),
      Math.ceil(Math.max(...tops) + Math.min(above + below, word.bounds[3] - t.margin)),
    ];
    return { ...word, bounds };
  };
  return { image: { width, height, pixels }, baseline: t.margin + above, onPage };
}

/** The rows above and below the baseline that belong to the line. */
function extentOf(line: TextLine): [above: number, below: number] {
  const tall = quantile(
    line.letters.map(({ left, top }) => baselineAt(line, left) - top),
    t.tallShare,
  );
  return [Math.ceil(t.above * tall), Math.ceil(t.below * tall)];
}

/** Between the two nearest pixels of a column. */
function greyAt({ width, height, pixels }: GreyImage, x: number, y: number): number {
  if (y < 0 || y >= height - 1) return white;
  const at = (y | 0) * width + x;
  const upper = pixels[at] ?? white;
  return upper + (y % 1) * ((pixels[at + width] ?? white) - upper) + 0.5;
}
