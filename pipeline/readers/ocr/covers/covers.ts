// Finds the words under correction tape or a streaky marker. It looks only at the scan and at the boxes of the words,
// so it is the same for both engines, for a text layer and for the pages that an earlier release has read.
import type { Box } from '#schemas/pages.ts';
import type { PixelBounds } from '../engine/hocr.ts';
import { type Covers, maxUnread } from '../ocr-page.ts';
import { boxOfPixels, type PlacedImage } from '../render/placed-image.ts';
import { type Print, printOf } from './print.ts';
import { isStreaked } from './streaks.ts';
import { isTaped } from './tape.ts';
import { unreadCoveredPlaces } from './unread-places.ts';

/** `scan` is upright and level. */
export function coversOn(scan: PlacedImage, boxes: readonly Box[]): Covers {
  const print = printOf(scan, boxes);
  const places = unreadCoveredPlaces(print).slice(0, maxUnread);
  return { words: coveredWords(print), places: places.map((bounds) => boxOfPixels(scan, ...bounds)) };
}

/** The indices of the covered words. `bareCounts` is for words that may have been painted over after they were read. */
export function coveredWords(print: Print, bareCounts = false): number[] {
  const { page, words, height } = print;
  const isCovered = (word: PixelBounds): boolean =>
    word[2] > word[0] && word[3] > word[1] && (isTaped(print, word, bareCounts) || isStreaked(page, word, height));
  return words.flatMap((word, index) => (isCovered(word) ? index : []));
}
