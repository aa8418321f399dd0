// Finds the lettering of a logo. It is read differently on each scan, and would end up in the organisation's name.
import { type HocrLine, textOf } from '../engine/hocr.ts';
import { capitalHeight } from '../ink/leftover.ts';
import type { Blob } from '../preprocess/blobs.ts';
import { type Ink, rowOf } from '../preprocess/ink.ts';
import type { Reading } from '../preprocess/orientation.ts';
import { isListed } from '../word-lists.ts';
import { logos as t } from './thresholds.ts';

/** The short lines at the head of the page that lie in a drawing, or that are unsure and large or beside one. */
export function logoLines(
  lines: readonly HocrLine[],
  ink: Ink,
  blobs: readonly Blob[],
  { resolution, languages }: Reading,
): HocrLine[] {
  const drawings = blobs.filter((blob) => blob.top < t.head * ink.height && isDrawing(blob, ink, resolution));
  const usual = capitalHeight(lines);
  return lines.filter((line) => {
    const { words, bounds } = line;
    // A stamp that says "Confidential", or a date, must stay.
    const matters = words.some(
      ({ text }) => /\d/u.test(text) || (text.length >= t.longWord && isListed(text, languages)),
    );
    if (matters || languages.length === 0 || words.length > t.words || bounds[1] > t.head * ink.height) return false;
    const [x, y] = [(bounds[0] + bounds[2]) / 2, (bounds[1] + bounds[3]) / 2];
    const distance = Math.min(
      ...drawings.map(({ left, top, right, bottom }) => Math.max(left - x, x - right, top - y, y - bottom)),
    );
    const isUnsure = textOf(words).length <= t.monogram || words.some(({ confidence }) => confidence < t.sure);
    return distance < 0 || (isUnsure && (distance < t.beside * resolution || capitalHeight([line]) > t.large * usual));
  });
}

/** Unlike a frame or a shaded cell, it has no straight edge at its top. */
function isDrawing({ left, top, right, bottom }: Blob, ink: Ink, resolution: number): boolean {
  const [short, long] = [Math.min(right - left, bottom - top), Math.max(right - left, bottom - top)];
  if (short < t.side.min * resolution || long > t.side.max * resolution) return false;
  const rows = Array.from({ length: Math.ceil(t.edge.depth * resolution) }, (_, y) =>
    rowOf(ink, top + y).subarray(left, right),
  );
  const inked = rowOf(ink, top)
    .subarray(left, right)
    .filter((_, x) => rows.some((row) => row[x] === 1));
  return inked.length < t.edge.share * (right - left);
}
