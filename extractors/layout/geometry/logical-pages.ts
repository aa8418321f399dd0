// Converts PDF pages to logical pages, which are upright and single, and maps positions back to the PDF.

import { readWords } from '#extractors/judgement/scan-layer.ts';
import type { Box, PageModel } from '#schemas/pages.ts';
import { slopeOf } from '../level.ts';
import { type Layout, type PageOrigin, round } from '../model.ts';
import { isInMargin, quarterTurn, turnedBox, turnedPage, uprightTurn } from './rotation.ts';
import { enlargementOf, scaledBox, scaledPage } from './scaling.ts';
import { foldsOf, pagePart } from './spreads.ts';
import { rotationThresholds as t } from './thresholds.ts';

/** Rotates and splits pages, and numbers the results from 1. Each word of the input is on exactly one of them. */
export function logicalPages(
  pdfPages: readonly PageModel[],
  origins: readonly PageOrigin[] = originsOf(pdfPages),
): Pick<Layout, 'pages' | 'origins'> {
  const byNumber = new Map(pdfPages.map((page) => [page.number, page]));
  const parts = origins.flatMap((origin) => {
    const page = byNumber.get(origin.page);
    return page ? [{ page: logicalPage(page, origin), origin }] : [];
  });
  return {
    pages: parts.map(({ page }, i) => (page.number === i + 1 ? page : { ...page, number: i + 1 })),
    origins: parts.map(({ origin }) => origin),
  };
}

/** Detects the rotation, fold and skew of every page. */
export function originsOf(pdfPages: readonly PageModel[]): PageOrigin[] {
  const upright = pdfPages.flatMap((pdfPage) =>
    uprightOrigins(pdfPage).map((origin) => ({ origin, page: logicalPage(pdfPage, origin) })),
  );
  const folds = foldsOf(upright.map(({ page }) => page));
  const scale = enlargementOf([...folds.keys()]);
  return upright.flatMap(({ page, origin }) => {
    const fold = folds.get(page);
    if (fold === undefined) return [{ ...origin, slope: slopeOf(page.words) }];
    return [
      { ...origin, scale, right: fold },
      { ...origin, scale, left: fold, side: origin.side + 1 },
    ].flatMap((half) => {
      const { words } = halfOf(page, half);
      return words.length > 0 ? [{ ...half, slope: slopeOf(words) }] : [];
    });
  });
}

/** The part of a PDF page that an origin describes, upright and at full size. */
export function logicalPage(page: PageModel, origin: PageOrigin): PageModel {
  const isUpright = origin.words === 'upright';
  const own =
    origin.words === 'all' ? page : { ...page, words: page.words.filter(({ turned }) => !turned === isUpright) };
  const upright = turnedPage(own, origin.turn);
  return origin.left === 0 && origin.right === origin.width ? upright : halfOf(upright, origin);
}

function halfOf(spread: PageModel, { left, right, scale }: PageOrigin): PageModel {
  return scaledPage(pagePart(spread, left, right), scale);
}

/** Upright text beside a larger sideways table becomes a page of its own, before the table. */
function uprightOrigins(page: PageModel): PageOrigin[] {
  const origin = (turn: PageOrigin['turn'], words: PageOrigin['words'], side = 0): PageOrigin => {
    const [width, height] = turn % 180 === 0 ? [page.width, page.height] : [page.height, page.width];
    return { page: page.number, side, words, turn, width, height, left: 0, right: width, scale: 1, slope: 0 };
  };
  const words = readWords(page);
  const turn = uprightTurn(page, words);
  if (turn === 0) return [origin(0, 'all')];
  const upright = words.filter(({ turned, box }) => !turned && !isInMargin(page, box));
  // Sides 0 and 1 are reserved for the halves of the upright part.
  return upright.length < t.uprightWords ? [origin(turn, 'all')] : [origin(0, 'upright'), origin(turn, 'turned', 2)];
}

/** The number of the PDF page that holds a logical page. */
export function pdfPageOf({ origins }: Pick<Layout, 'origins'>, page: number): number {
  return origins[page - 1]?.page ?? page;
}

/** Converts a box on a logical page to the PDF page as displayed. */
export function displayedBox({ origins }: Pick<Layout, 'origins'>, page: number, box: Box): Box {
  const origin = origins[page - 1];
  if (!origin || (origin.turn === 0 && origin.left === 0 && origin.scale === 1)) return box;
  const [x, ...rest] = scaledBox(box, 1 / origin.scale);
  return turnedBox(origin, [round(x + origin.left), ...rest], quarterTurn(360 - origin.turn));
}
