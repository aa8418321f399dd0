// Reads the item numbers and lines that Tesseract's layout analysis skipped.
//
//    1.  Election of a chair       a column of numbers is treated as noise
//   ╶──╴ Bo Lund was elected.

import type { HocrLine, HocrWord, PixelBounds } from '../engine/hocr.ts';
import { type Blob, boundsAround } from '../preprocess/blobs.ts';
import { missedText as t } from '../thresholds.ts';

/** Reads one part of the image as one line; positions are those of the image. */
export type PartReader = (part: PixelBounds) => Promise<readonly HocrLine[]>;

/** Given the lines of a page and its blobs, returns the lines with what was skipped. `resolution` in dpi. */
export async function withMissedText(
  lines: readonly HocrLine[],
  blobs: readonly Blob[],
  resolution: number,
  read: PartReader,
): Promise<readonly HocrLine[]> {
  const groups = letterGroups(lines, blobs, resolution).slice(0, t.maxParts);
  const marks = new Map<HocrLine, HocrWord[]>();
  const lost: HocrLine[] = [];
  for (const group of groups) {
    const bounds = boundsAround(group);
    const beside = lineBeside(bounds, lines);
    if (beside) marks.set(beside, [...(marks.get(beside) ?? []), ...(await markIn(bounds, beside, read))]);
    else if (group.length >= t.lineLetters) lost.push(...(await read(bounds)).filter(isConfident));
  }
  const marked = lines.map((line) => {
    const more = marks.get(line) ?? [];
    return more.length === 0 ? line : { ...line, words: [...more, ...line.words] };
  });
  return [...marked, ...lost];
}

/** Blobs of the size of letters outside all words, those that follow each other on one level together. */
export function letterGroups(
  lines: readonly HocrLine[],
  blobs: readonly Blob[],
  resolution: number,
): readonly (readonly Blob[])[] {
  return groupsOf(unreadLetters(lines, blobs, resolution));
}

/** Blobs of the size of letters outside all words. */
function unreadLetters(lines: readonly HocrLine[], blobs: readonly Blob[], resolution: number): readonly Blob[] {
  const [short, tall] = [t.letter.min * resolution, t.letter.max * resolution];
  const words = lines.flatMap((line) => line.words.map(({ bounds }) => bounds)).toSorted((a, b) => a[1] - b[1]);
  const highest = words.reduce((max, [, top, , bottom]) => Math.max(max, bottom - top), 0);
  return blobs.filter((blob) => {
    const [wide, high] = [blob.right - blob.left, blob.bottom - blob.top];
    if (high < short || high > tall || wide > tall) return false;
    const [x, y] = [(blob.left + blob.right) / 2, (blob.top + blob.bottom) / 2];
    return !isCovered(words, x, y, highest);
  });
}

/** Given bounds from the topmost down, says whether a place lies in one of them; none is higher than `highest`. */
function isCovered(words: readonly PixelBounds[], x: number, y: number, highest: number): boolean {
  let [low, high] = [0, words.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((words[middle]?.[1] ?? 0) < y - highest - t.edge) low = middle + 1;
    else high = middle;
  }
  for (let at = low; at < words.length; at += 1) {
    const [left, top, right, bottom] = words[at] ?? [0, 0, 0, 0];
    if (top > y + t.edge) return false;
    if (x >= left - t.edge && x <= right + t.edge && y <= bottom + t.edge) return true;
  }
  return false;
}

/** Letters that follow each other on one level, from left to right. */
function groupsOf(letters: readonly Blob[]): readonly (readonly Blob[])[] {
  const groups: Blob[][] = [];
  for (const letter of letters.toSorted((a, b) => a.left - b.left)) {
    const high = letter.bottom - letter.top;
    const group = groups.find((known) => {
      const last = known.at(-1);
      if (!last || letter.left - last.right > t.blank * Math.max(high, last.bottom - last.top)) return false;
      return (
        Math.min(letter.bottom, last.bottom) - Math.max(letter.top, last.top) >
        t.level * Math.min(high, last.bottom - last.top)
      );
    });
    if (group) group.push(letter);
    else groups.push([letter]);
  }
  return groups;
}

/** The line that begins after a few letters, on their level. */
function lineBeside([left, top, right, bottom]: PixelBounds, lines: readonly HocrLine[]): HocrLine | null {
  const high = bottom - top;
  if (right - left > t.markWidth * high) return null;
  const fitting = lines.filter(({ words, baseline }) => {
    const start = words[0]?.bounds[0] ?? 0;
    return start > right && start - right < t.hanging * high && Math.abs(baseline[0] - bottom) < t.footing * high;
  });
  return fitting.toSorted((a, b) => (a.words[0]?.bounds[0] ?? 0) - (b.words[0]?.bounds[0] ?? 0))[0] ?? null;
}

/** What is read between the letters and the line, where it is the number or letter of an entry. */
async function markIn(
  [left, top, right, bottom]: PixelBounds,
  line: HocrLine,
  read: PartReader,
): Promise<readonly HocrWord[]> {
  const high = bottom - top;
  const reach = Math.min(right + t.sign * high, (line.words[0]?.bounds[0] ?? right) - t.edge);
  const words = (await read([left, top, Math.round(Math.max(right, reach)), bottom])).flatMap((found) => found.words);
  const isMark = mark.test(words.map(({ text }) => text).join(' '));
  return isMark && words.every(({ confidence }) => confidence >= t.minMarkConfidence) ? words : [];
}

const mark = /^\(?(?:§\s?)?(?:\d{1,3}(?:[.-]\d{1,2}){0,2}(?:[.-]?[a-h])?|[a-h]|[ivx]{1,4})(?:\s?§)?[.):]{0,2}$/iu;

/** A line of words of which OCR is confident. */
export function isConfident({ words }: HocrLine): boolean {
  const letters = words.reduce((sum, { text }) => sum + text.length, 0);
  const weighted = words.reduce((sum, { text, confidence }) => sum + text.length * confidence, 0);
  return (
    letters >= t.lineLetters &&
    weighted >= t.minLineConfidence * letters &&
    words.some(({ text }) => /\p{L}{3}/u.test(text))
  );
}
