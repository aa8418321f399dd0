// Restores the size of pages that were reduced for two-up printing, since many layout thresholds are in points.
import type { Box, PageModel } from '#schemas/pages.ts';
import { mostCommon } from '../lines.ts';
import { round } from '../model.ts';
import { bodySize } from './watermarks.ts';

const a4 = { width: 595.28, height: 841.89 } as const;
const letter = { width: 612, height: 792 } as const;
/** Points. If the body text would become larger, the pages are those of a small book and were never reduced. */
const maxBodySize = 12.6;

/** The factor that brings the halves of these spreads back to A4 or Letter; 1 if they were not reduced. */
export function enlargementOf(spreads: readonly PageModel[]): number {
  const [first] = spreads;
  if (!first) return 1;
  const isLetter = round(first.width / 2 / first.height) === round(letter.width / letter.height);
  const factor = (isLetter ? letter : a4).width / (first.width / 2);
  const size = mostCommon(
    spreads,
    (page) => bodySize(page, page.words),
    ({ words }) => words.length,
  );
  return factor > 1 && factor * size <= maxBodySize ? factor : 1;
}

export function scaledBox([x, y, width, height]: Box, factor: number): Box {
  return [round(x * factor), round(y * factor), round(width * factor), round(height * factor)];
}

export function scaledPage(page: PageModel, factor: number): PageModel {
  if (factor === 1) return page;
  const scaled = (points: number): number => round(points * factor);
  const placed = <Thing extends { box: Box }>(thing: Thing): Thing => ({ ...thing, box: scaledBox(thing.box, factor) });
  return {
    ...page,
    width: scaled(page.width),
    height: scaled(page.height),
    // Type is set in half points.
    styles: page.styles.map((style) => ({ ...style, size: Math.round(2 * style.size * factor) / 2 })),
    words: page.words.map((word) => ({ ...placed(word), baseline: scaled(word.baseline) })),
    rules: page.rules.map(({ x1, y1, x2, y2, width }) => ({
      x1: scaled(x1),
      y1: scaled(y1),
      x2: scaled(x2),
      y2: scaled(y2),
      width: scaled(width),
    })),
    areas: page.areas.map(placed),
    images: page.images.map(placed),
    links: page.links.map(placed),
  };
}
