// Writes what the check for covered words has found into a page of OCR.
import type { Box } from '#schemas/pages.ts';
import type { Covers, OcrPage, OcrWord } from '../ocr-page.ts';

/** Stands for a covered place in which nothing was read. As a word, it waits for a person and is painted over like any other. */
const unreadText = '[…]';

type Words = Pick<OcrPage, 'words' | 'styles' | 'handwritten'>;

/** A watermark is faint by nature, and the boxes on a handwritten page say little about its ink. */
export function wordsToCheck({ words, styles, handwritten }: Words): OcrWord[] {
  if (handwritten) return [];
  return words.filter(
    ({ text, style }) => (text === unreadText || /[\p{L}\p{N}]/u.test(text)) && !styles[style]?.watermark,
  );
}

export function withCoversWithheld<Page extends Words>(page: Page, covers: Covers): Page {
  const checked = wordsToCheck(page);
  const covered = new Set(covers.words.map((index) => checked[index]));
  const words = page.words.map((word): OcrWord => (covered.has(word) ? { ...word, underMarker: true } : word));
  for (const box of covers.places) {
    const [left, top, , height] = box;
    const inLine = checked.filter(({ baseline }) => Math.abs(baseline - top - height) < height / 2);
    const [nearest] = (inLine.length > 0 ? inLine : checked).toSorted(
      (one, other) => distance(one.box, box) - distance(other.box, box),
    );
    if (!nearest) continue;
    const baseline = inLine.length > 0 ? nearest.baseline : top + height;
    const isBefore = inLine.length > 0 ? left < nearest.box[0] : baseline < nearest.baseline;
    const place = words.findIndex((word) => word.box === nearest.box) + (isBefore ? 0 : 1);
    words.splice(place, 0, { text: unreadText, box, baseline, style: nearest.style, confidence: 0, underMarker: true });
  }
  return { ...page, words };
}

function distance([x, y, width]: Box, [left, top, wide]: Box): number {
  return Math.hypot(Math.max(0, x - left - wide, left - x - width), y - top);
}
