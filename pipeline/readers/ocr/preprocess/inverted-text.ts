// Detects light text on a dark background, as in table headers and banners.
//
//    ████████████████████████
//    ██ Name ██ Votes ██████   the background is one large blob, and its letters are holes in it
//    ████████████████████████

import { invertedText as t } from '../thresholds.ts';
import { type Blob, blobsOf } from './blobs.ts';
import { type Ink, rowOf } from './ink.ts';

/** Given a page's ink and its pieces. `resolution` in dpi. */
export function hasInvertedText(ink: Ink, blobs: readonly Blob[], resolution: number): boolean {
  const grounds = blobs.filter((blob) => isWide(blob, resolution) && hasSolidSquare(ink, blob, resolution));
  return grounds.reduce((sum, ground) => sum + holesIn(ink, ground, resolution), 0) >= t.minLetters;
}

function isWide({ left, top, right, bottom }: Blob, resolution: number): boolean {
  return right - left >= t.ground.width * resolution && bottom - top >= t.ground.height * resolution;
}

/**
 * Borders of tables are wide, too, but nowhere solid. Squares lie side by side: one twice as large holds a whole one.
 */
function hasSolidSquare(ink: Ink, { left, top, right, bottom }: Blob, resolution: number): boolean {
  const side = Math.max(2, Math.round(t.solid * resolution));
  for (let y = top; y + side <= bottom; y += side)
    for (let x = left; x + side <= right; x += side) if (isSolid(ink, x, y, side)) return true;
  return false;
}

function isSolid(ink: Ink, left: number, top: number, side: number): boolean {
  const max = (1 - t.solidShare) * side * side;
  let paper = 0;
  for (let y = top; y < top + side; y += 1) {
    const row = rowOf(ink, y);
    for (let x = left; x < left + side; x += 1) paper += 1 - (row[x] ?? 0);
    if (paper > max) return false;
  }
  return true;
}

/** Pieces of paper within a background that are as large as letters. */
function holesIn(ink: Ink, { left, top, right, bottom }: Blob, resolution: number): number {
  const [width, height] = [right - left, bottom - top];
  const paper: Ink = { width, height, pixels: new Uint8Array(width * height) };
  for (let y = 0; y < height; y += 1) {
    const row = rowOf(paper, y);
    row.set(rowOf(ink, top + y).subarray(left, right));
    for (let x = 0; x < width; x += 1) row[x] = 1 - (row[x] ?? 0);
  }
  const [short, tall] = [t.letter.min * resolution, t.letter.max * resolution];
  return blobsOf(paper).filter((hole) => {
    const high = hole.bottom - hole.top;
    return high >= short && high <= tall && hole.right - hole.left <= tall;
  }).length;
}
