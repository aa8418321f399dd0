// The ink of a page into whether it has light letters on a dark ground: heads of tables, banners.
//
//    ████████████████████████
//    ██ Name ██ Votes ██████   the ground is one large piece of ink, and its letters are holes in it
//    ████████████████████████

import { lightLetters as t } from '../thresholds.ts';
import { type Blob, blobsOf } from './blobs.ts';
import { type Ink, rowOf } from './ink.ts';

/** Given a page's ink and its pieces. `resolution` in dots per inch. */
export function hasLightLetters(ink: Ink, blobs: readonly Blob[], resolution: number): boolean {
  const grounds = blobs.filter((blob) => isWide(blob, resolution) && hasSolidSquare(ink, blob, resolution));
  return grounds.reduce((sum, ground) => sum + holesIn(ink, ground, resolution), 0) >= t.leastLetters;
}

function isWide({ left, top, right, bottom }: Blob, resolution: number): boolean {
  return right - left >= t.ground.width * resolution && bottom - top >= t.ground.height * resolution;
}

/** Borders of tables are wide, too, but nowhere solid. Squares lie side by side: one twice as large holds a whole one. */
function hasSolidSquare(ink: Ink, { left, top, right, bottom }: Blob, resolution: number): boolean {
  const side = Math.max(2, Math.round(t.solid * resolution));
  for (let y = top; y + side <= bottom; y += side)
    for (let x = left; x + side <= right; x += side) if (isSolid(ink, x, y, side)) return true;
  return false;
}

function isSolid(ink: Ink, left: number, top: number, side: number): boolean {
  const most = (1 - t.solidShare) * side * side;
  let paper = 0;
  for (let y = top; y < top + side; y += 1) {
    const row = rowOf(ink, y);
    for (let x = left; x < left + side; x += 1) paper += 1 - (row[x] ?? 0);
    if (paper > most) return false;
  }
  return true;
}

/** Pieces of paper within a ground that are as large as letters. */
function holesIn(ink: Ink, { left, top, right, bottom }: Blob, resolution: number): number {
  const [width, height] = [right - left, bottom - top];
  const paper: Ink = { width, height, dots: new Uint8Array(width * height) };
  for (let y = 0; y < height; y += 1) {
    const row = rowOf(paper, y);
    row.set(rowOf(ink, top + y).subarray(left, right));
    for (let x = 0; x < width; x += 1) row[x] = 1 - (row[x] ?? 0);
  }
  const [short, tall] = [t.letter.least * resolution, t.letter.most * resolution];
  return blobsOf(paper).filter((hole) => {
    const high = hole.bottom - hole.top;
    return high >= short && high <= tall && hole.right - hole.left <= tall;
  }).length;
}
