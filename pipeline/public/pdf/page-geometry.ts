// Measures words on a logical page as if its lines were level, and maps areas back to the displayed PDF page.
import { displayedBox } from '#extractors/layout/geometry/logical-pages.ts';
import { enclosing, type Layout, type PlacedWord } from '#extractors/layout/model.ts';
import { type Bounds, boxOf, identity } from '#pipeline/readers/pdf/matrix.ts';
import type { Box } from '#schemas/pages.ts';
import type { Skew } from '../pdf-writer/invisible-text.ts';
import type { Quad } from '../pdf-writer/messages.ts';

export interface PageGeometry {
  /** Level bounds around the words. `margin` is in heights of the tallest word. */
  around(words: readonly PlacedWord[], margin: number): Bounds;
  /** `isOcr` says whether the bounds were measured on OCR words. */
  quadOf(bounds: Bounds, isOcr: boolean): Quad;
  /** The area of the words: two, if some are from OCR and some from the text layer. */
  quadsAround(words: readonly PlacedWord[], margin: number): Quad[];
}

const isOcrWord = ({ word }: PlacedWord): boolean => word.confidence !== undefined;

/** The boxes of a scan's own text layer follow its slope. Those of OCR are level, and `skew` rotates them back. */
export function geometryOf(layout: Layout, page: number, skew: Skew): PageGeometry {
  const slope = layout.origins[page - 1]?.slope ?? 0;
  const level = ([x, y, width, height]: Box): Box => [x, y - slope * (x + width / 2), width, height];
  const around: PageGeometry['around'] = (words, margin) => {
    const [x, y, width, height] = enclosing(words.map(({ word }) => level(word.box)));
    const by = margin * words.reduce((max, { word }) => Math.max(max, word.box[(word.turned ?? 0) % 180 ? 2 : 3]), 0);
    return [x - by, y - by, x + width + by, y + height + by];
  };
  const quadOf: PageGeometry['quadOf'] = (bounds, isOcr) => {
    const [a, b, c, d, e, f] = isOcr ? skew(displayedBox(layout, page, boxOf(bounds))) : identity;
    return cornersOf(bounds).map(([left, top]) => {
      const [x, y] = displayedBox(layout, page, [left, top + slope * left, 0, 0]);
      return [a * x + c * y + e, b * x + d * y + f];
    });
  };
  return {
    around,
    quadOf,
    quadsAround: (words, margin) =>
      Array.from(Map.groupBy(words, isOcrWord), ([isOcr, group]) => quadOf(around(group, margin), isOcr)),
  };
}

/** The whole lines of those words whose own boxes are only estimated. */
export function lineQuads(words: readonly PlacedWord[]): Quad[] {
  const boxes = new Map(
    words.flatMap(({ word: { lineBox } }) => (lineBox ? [[lineBox.join(), lineBox] as const] : [])),
  );
  return Array.from(boxes.values(), ([x, y, width, height]) => cornersOf([x, y, x + width, y + height]));
}

export function cornersOf([left, top, right, bottom]: Bounds): Quad {
  return [
    [left, top],
    [right, top],
    [right, bottom],
    [left, bottom],
  ];
}
