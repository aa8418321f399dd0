// Converts PDF pages to logical pages, which are upright and single, and maps positions back to the PDF.
import type { Box, PageModel } from '../../../schemas/pages.ts';
import { readWords } from '../../judgement/scan-layer.ts';
import { type Layout, type PageOrigin, round } from '../model.ts';
import { isInMargin, quarterTurn, type Turn, turnedBox, turnedPage, uprightTurn } from './rotation.ts';
import { enlargementOf, scaledBox, scaledPage } from './scaling.ts';
import { foldsOf, pagePart } from './spreads.ts';
import { rotationThresholds as t } from './thresholds.ts';

/** Rotates and splits pages, and numbers the results from 1. Each word of the input is on exactly one of them. */
export function logicalPages(pdfPages: readonly PageModel[]): Pick<Layout, 'pages' | 'origins'> {
  const upright = pdfPages.flatMap(uprightPages);
  const folds = foldsOf(upright.map(({ page }) => page));
  const scale = enlargementOf([...folds.keys()]);
  const parts = upright.flatMap(({ page, turn }) => {
    const origin: PageOrigin = { page: page.number, turn, left: 0, scale: 1, width: page.width, height: page.height };
    const fold = folds.get(page);
    if (fold === undefined) return [{ page, origin }];
    return [
      { page: scaledPage(pagePart(page, 0, fold), scale), origin: { ...origin, scale } },
      { page: scaledPage(pagePart(page, fold, page.width), scale), origin: { ...origin, scale, left: fold } },
    ].filter((half) => half.page.words.length > 0);
  });
  return {
    pages: parts.map(({ page }, i) => (page.number === i + 1 ? page : { ...page, number: i + 1 })),
    origins: parts.map(({ origin }) => origin),
  };
}

/** Upright text beside a larger sideways table becomes a page of its own, before the table. */
function uprightPages(page: PageModel): { page: PageModel; turn: Turn }[] {
  const words = readWords(page);
  const turn = uprightTurn(page, words);
  if (turn === 0) return [{ page, turn }];
  const upright = words.filter(({ turned, box }) => !turned && !isInMargin(page, box));
  if (upright.length < t.uprightWords) return [{ page: turnedPage(page, turn), turn }];
  return [
    { page: { ...page, words: page.words.filter(({ turned }) => !turned) }, turn: 0 },
    { page: turnedPage({ ...page, words: page.words.filter(({ turned }) => turned) }, turn), turn },
  ];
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
