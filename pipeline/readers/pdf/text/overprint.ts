// Merges words painted twice at one position: fake bold, shadows and invisible copies.

import { gaps } from '../thresholds.ts';
import type { PrintedWord } from './printed-text.ts';

/** Ems. With a smaller shift the copies coincide and do not look bold. */
const noShift = 0.01;

/**
 * Removes words repainted within a tenth of an em. The last copy is on top and is kept, unless only the first
 * is visible. A shifted copy makes the word bold.
 */
export function mergeOverprints(words: readonly PrintedWord[]): readonly PrintedWord[] {
  const kept: PrintedWord[] = [];
  const cells = new Map<number, number[]>();
  for (const word of words) {
    const double = doubleOf(word, kept, cells);
    const first = double === null ? undefined : kept[double];
    if (double !== null && first !== undefined) kept[double] = printedTwice(first, word);
    else addTo(cells, cellOf(word.bounds[0], word.bounds[1]), kept.push(word) - 1);
  }
  return kept;
}

/** Cell size of a spatial hash, so that only nearby words are compared. */
const cellPoints = 8;
const cellsAcross = 2 ** 20;

const cellAt = (points: number): number => Math.floor(points / cellPoints);

function cellOf(x: number, y: number): number {
  return cellAt(x) * cellsAcross + cellAt(y);
}

function addTo(cells: Map<number, number[]>, cell: number, place: number): void {
  const places = cells.get(cell);
  if (places === undefined) cells.set(cell, [place]);
  else places.push(place);
}

/** Index in `kept` of an identical word at nearly the same position. */
function doubleOf(
  word: PrintedWord,
  kept: readonly PrintedWord[],
  cells: ReadonlyMap<number, number[]>,
): number | null {
  const reach = Math.min(gaps.overprint * word.run.em, cellPoints);
  const [x, y] = word.bounds;
  for (let column = cellAt(x - reach); column <= cellAt(x + reach); column += 1) {
    for (let row = cellAt(y - reach); row <= cellAt(y + reach); row += 1) {
      const double = cells.get(column * cellsAcross + row)?.find((place) => isOver(kept[place], word));
      if (double !== undefined) return double;
    }
  }
  return null;
}

function isOver(first: PrintedWord | undefined, second: PrintedWord): boolean {
  if (first === undefined || first.text !== second.text || first.run.along[0] !== second.run.along[0]) return false;
  return shiftOf(first, second) < gaps.overprint;
}

/** In ems. */
function shiftOf(first: PrintedWord, second: PrintedWord): number {
  const shift = Math.hypot(first.bounds[0] - second.bounds[0], first.bounds[1] - second.bounds[1]);
  return shift / Math.max(first.run.em, second.run.em);
}

function printedTwice(first: PrintedWord, second: PrintedWord): PrintedWord {
  if (first.run.invisible !== second.run.invisible) return first.run.invisible ? second : first;
  const sameColour = first.run.colour === second.run.colour && !first.run.invisible;
  return { ...second, bold: first.bold || second.bold || (sameColour && shiftOf(first, second) > noShift) };
}
