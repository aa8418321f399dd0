// Decides whether to try our OCR on a page that has another program's OCR layer, and which of the two to keep.
import type { PageModel } from '#schemas/pages.ts';
import type { WordLists } from './dictionary.ts';
import { isPoor } from './poor-text.ts';
import { type ScannedPage, scannedPageReader } from './scanned-pages.ts';
import { withSplitWordsJoined } from './split-words.ts';
import { betterReading, misreading } from './thresholds.ts';

export interface LayerJudge {
  /** Whether the page's layer has so many non-words that OCR may read it better. */
  isPoor(page: PageModel): boolean;
  /** Whether `read`, the page with the words of our OCR, has clearly more real words than `page`. */
  isBetter(read: PageModel, page: PageModel): boolean;
}

/** `pages` are all pages of the document, which give its language. */
export function layerJudgeOf(pages: readonly PageModel[], lists: WordLists): LayerJudge {
  const reader = scannedPageReader(pages, lists);
  const scanned = (page: PageModel): ScannedPage => withSplitWordsJoined(reader(page));
  return {
    isPoor: (page) => isPoor(scanned(page), new Map()),
    isBetter: (read, page) => realLetters(scanned(read)) > (1 + betterReading) * realLetters(scanned(page)),
  };
}

/** Letters are counted, so that the short words that noise gives weigh little. */
function realLetters({ tokens, dictionary }: ScannedPage): number {
  const words = tokens.flatMap(({ lower }) => lower.split(/[-'’]/u));
  const real = words.filter((word) => word.length >= misreading.shortestNonWord && dictionary?.isWord(word));
  return real.join('').length;
}
