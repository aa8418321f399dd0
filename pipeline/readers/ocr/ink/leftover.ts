// Finds the ink of the size of letters, dark or pale, that no word covers.
import type { HocrLine, PixelBounds } from '../engine/hocr.ts';
import { baselineAt, quantile, type TextLine, textLinesOf } from '../lines/text-lines.ts';
import { type Blob, blobsOf } from '../preprocess/blobs.ts';
import type { GreyImage } from '../preprocess/grey-image.ts';
import { type Ink, inkOf, rowOf, upTo, withoutRules } from '../preprocess/ink.ts';
import { halved } from '../preprocess/resize.ts';
import { leftover as t } from './thresholds.ts';

const tallLetter = /[\p{Lu}\dbdfhkl]/u;

/** Pixels: how far the capitals and tall letters of some lines rise above the baseline. Zero without words. */
export function capitalHeight(lines: readonly HocrLine[]): number {
  const heights = lines.flatMap((line) =>
    line.words
      .filter(({ text }) => tallLetter.test(text))
      .map(({ bounds }) => baselineAt(line, (bounds[0] + bounds[2]) / 2) - bounds[1]),
  );
  return Math.max(0, quantile(heights, 0.4));
}

/** Each result is a run of letters without a word that has been read between them. `capital` is in pixels. */
export function leftoverInk(page: GreyImage, lines: readonly HocrLine[], capital: number): TextLine[] {
  const covered = lines.flatMap((line) => coveredBy(line, capital));
  const ink = inkOf(page);
  const isLetter = ({ left, top, right, bottom, ink: pixels }: Blob): boolean =>
    bottom - top >= t.letter.min * capital &&
    bottom - top <= t.letter.max * capital &&
    (bottom - top < t.border.height * capital || right - left > t.border.width * capital) &&
    Math.min(left, top, page.width - right, page.height - bottom) > t.edge * capital &&
    pixels >= t.fill * (right - left) * (bottom - top);
  const dark = uncovered(ink, 1, covered, capital).filter(isLetter);
  // Halving removes the grain of the paper.
  const pale = uncovered(upTo(t.paper, halved(page)), 2, covered, capital).filter(isLetter);
  const letters = [...dark, ...(pale.length > t.maxPale ? [] : pale.filter((blob) => isApart(blob, dark, ink)))];
  return textLinesOf(letters).flatMap((line) => dividedByWords(line, covered, capital));
}

/** A box can include a word that is typed above its line. */
function coveredBy({ words }: HocrLine, capital: number): PixelBounds[] {
  const margin = t.margin * capital;
  const tall = words.filter(({ text }) => tallLetter.test(text)).map(({ bounds }) => bounds);
  return words.map(({ bounds: [left, top, right, bottom] }) => {
    const nearest = tall
      .toSorted(([one], [other]) => Math.abs(one - left) - Math.abs(other - left))
      .slice(0, t.tallBox.neighbours);
    const usual = quantile(
      nearest.map((bounds) => bounds[1]),
      0.5,
    );
    const isTooTall = usual - top > t.tallBox.excess * Math.max(capital, (bottom - top) / 2) && usual < bottom;
    return [left - margin, isTooTall ? usual + margin : top - margin, right + margin, bottom + margin];
  });
}

/** In pixels of the page, of which `step` make one of `ink`. */
function uncovered(ink: Ink, step: number, covered: readonly PixelBounds[], capital: number): Blob[] {
  const rest = withoutRules(ink, (t.rule * capital) / step);
  for (const [left, top, right, bottom] of covered)
    for (let y = Math.max(0, Math.floor(top / step)); y < bottom / step; y += 1)
      rowOf(rest, y).fill(0, Math.max(0, Math.floor(left / step)), Math.ceil(right / step));
  return blobsOf(rest).map(({ left, top, right, bottom, ink: pixels }) => ({
    left: step * left,
    top: step * top,
    right: step * right,
    bottom: step * bottom,
    ink: step * step * pixels,
  }));
}

/** Whether pale ink is more than the edge of dark ink. */
function isApart({ left, top, right, bottom, ink: pixels }: Blob, dark: readonly Blob[], ink: Ink): boolean {
  let darkPixels = 0;
  for (let y = top; y < bottom; y += 1) for (const pixel of rowOf(ink, y).subarray(left, right)) darkPixels += pixel;
  if (darkPixels <= t.darkShare * pixels) return true;
  return (
    darkPixels <= 2 * t.darkShare * pixels &&
    !dark.some((blob) => blob.left < right && blob.right > left && blob.top < bottom && blob.bottom > top)
  );
}

function dividedByWords(line: TextLine, covered: readonly PixelBounds[], capital: number): TextLine[] {
  const middle = (line.bounds[1] + line.bounds[3]) / 2;
  const words = covered.filter(
    ([left, top, right, bottom]) => top < middle && middle < bottom && right - left > t.touching * capital,
  );
  const parts = Map.groupBy(line.letters, ({ left }) => words.filter(([from]) => from < left).length);
  return parts.size === 1 ? [line] : [...parts.values()].flatMap(textLinesOf);
}
