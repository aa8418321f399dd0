// Measures lines on a logical page with its skew removed, and maps areas back to the displayed PDF page.
import { displayedBox } from '../../../extractors/layout/geometry/logical-pages.ts';
import { enclosing, type Layout, type Line, type PlacedWord } from '../../../extractors/layout/model.ts';
import type { Box } from '../../../schemas/pages.ts';
import type { Bounds } from '../../pdf/matrix.ts';
import type { Quad } from '../../pdf-output/messages.ts';

export interface PageGeometry {
  /** Level bounds around the words. `margin` is in heights of the tallest word. */
  around(words: readonly PlacedWord[], margin: number): Bounds;
  quadOf(bounds: Bounds): Quad;
}

/** Points. Shorter lines do not show the skew. */
const minSlopeWidth = 100;

export function geometryOf(layout: Layout, page: number, lines: readonly Line[]): PageGeometry {
  const slope = slopeOf(lines);
  const level = ([x, y, width, height]: Box): Box => [x, y - slope * (x + width / 2), width, height];
  return {
    around(words, margin) {
      const [x, y, width, height] = enclosing(words.map(({ word }) => level(word.box)));
      const by =
        margin *
        words.reduce((max, { word }) => Math.max(max, word.box[word.turned === 90 || word.turned === 270 ? 2 : 3]), 0);
      return [x - by, y - by, x + width + by, y + height + by];
    },
    quadOf: (bounds) =>
      cornersOf(bounds).map(([x, y]) => {
        const [left, top] = displayedBox(layout, page, [x, y + slope * x, 0, 0]);
        return [left, top];
      }),
  };
}

export function cornersOf([left, top, right, bottom]: Bounds): Quad {
  return [
    [left, top],
    [right, top],
    [right, bottom],
    [left, bottom],
  ];
}

/** Points down for each point to the right. OCR levels the baselines, so this uses the boxes. */
function slopeOf(lines: readonly Line[]): number {
  const slopes = lines.flatMap(({ words }) => {
    const [first, last] = [words[0]?.word.box, words.at(-1)?.word.box];
    if (first === undefined || last === undefined) return [];
    const across = last[0] + last[2] / 2 - first[0] - first[2] / 2;
    return across < minSlopeWidth ? [] : (last[1] + last[3] / 2 - first[1] - first[3] / 2) / across;
  });
  return slopes.sort((a, b) => a - b)[slopes.length >> 1] ?? 0;
}
