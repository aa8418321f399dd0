// Lists the lines of dark ink on a page, and measures their letters.
import type { Blob } from '../preprocess/blobs.ts';
import { baselineAt, lettersAmong, quantile, type TextLine, textLinesOf } from './text-lines.ts';
import { chaining, pageLines as t } from './thresholds.ts';

export interface PageLines {
  readonly own: readonly TextLine[];
  /** Pixels: the usual height of lowercase letters. */
  readonly xHeight: number;
  /** The usual distance from one letter to the next, in heights of a capital. */
  readonly aspect: number;
}

/** `resolution` is in dpi. */
export function pageLinesOf(blobs: readonly Blob[], resolution: number): PageLines {
  const letters = lettersAmong(blobs, resolution);
  const chained = textLinesOf(letters);
  const tall = tallLetters(chained, blobs, resolution);
  const own = tall.length === 0 ? chained : textLinesOf([...letters, ...tall]);
  const inLines = own.filter((line) => line.letters.length >= t.lineLetters).map((line) => line.letters);
  const heights = (inLines.length > 0 ? inLines.flat() : letters).map(({ top, bottom }) => bottom - top);
  const capital = Math.max(1, quantile(heights, t.quantiles.capital));
  // A wider blob is several letters that touch.
  const steps = inLines.flatMap((row) =>
    row
      .slice(0, -1)
      .flatMap(({ left, right }, at) => (right - left > capital ? [] : (row[at + 1]?.left ?? left) - left)),
  );
  return {
    own,
    xHeight: quantile(heights, t.quantiles.xHeight),
    aspect: quantile(steps, t.quantiles.step) / capital,
  };
}

/** Whether a line is long, and its letters stand on one baseline, unlike those of a signature or a picture. */
export function isPrint(line: TextLine): boolean {
  return line.letters.length >= t.lineLetters && standsOnBaseline(line);
}

export function standsOnBaseline(line: TextLine): boolean {
  const standing = line.letters.filter(
    ({ left, right, bottom }) => Math.abs(bottom - baselineAt(line, (left + right) / 2)) <= t.footing * line.size,
  );
  return standing.length >= t.standingShare * line.letters.length;
}

/**
 * The letters among the blobs that are too tall for one. A capital of a large heading belongs to its line. Letters that
 * touch those of the next line form one blob with them, and each line gets the part at its level.
 */
function tallLetters(lines: readonly TextLine[], blobs: readonly Blob[], resolution: number): Blob[] {
  const tall = blobs.filter(
    ({ left, top, right, bottom }) =>
      bottom - top > chaining.letter.max * resolution &&
      bottom - top <= t.touching.height * resolution &&
      right - left >= chaining.letter.min * resolution &&
      right - left < chaining.widestBlob * resolution,
  );
  const long = lines.filter(({ letters }) => letters.length >= t.touching.letters);
  return tall.flatMap((blob) => {
    const parts = long.flatMap((line) => {
      const bottom = Math.round(baselineAt(line, blob.left));
      const gap = Math.max(blob.left - line.bounds[2], line.bounds[0] - blob.right);
      const crosses = blob.top < bottom - line.size / 2 && blob.bottom > bottom - line.size / 2;
      return crosses && gap <= t.touching.gap * line.size ? { ...blob, top: bottom - line.size, bottom } : [];
    });
    const isCapital = ({ top, bottom }: Blob): boolean =>
      Math.abs(blob.bottom - bottom) <= t.footing * (bottom - top) && bottom - blob.top <= t.capital * (bottom - top);
    return parts.length > 1 ? parts : parts.some(isCapital) ? [blob] : [];
  });
}
