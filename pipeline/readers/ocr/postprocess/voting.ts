// Combines two readings of a line word by word.
import type { HocrWord, PixelBounds } from '../engine/hocr.ts';
import { voting as t } from '../restore-thresholds.ts';

/** Keeps the boxes of `words`. A word is replaced if the other reading is much surer of it. */
export function voted(words: readonly HocrWord[], others: readonly HocrWord[]): HocrWord[] {
  return words.map((word) => {
    const rivals = others.filter(({ bounds }) => sharedWidth(bounds, word.bounds) > 0);
    const same = rivals.find(({ bounds }) => sharedWidth(bounds, word.bounds) >= t.sameWidth);
    const agrees = same !== undefined && lettersOf(same) === lettersOf(word);
    const { text, confidence } = same && same.confidence > word.confidence + (agrees ? 0 : t.lead) ? same : word;
    // Tesseract is often sure of a wrong digit, since no dictionary contradicts it.
    const isDisputed =
      /\d/u.test(text) && rivals.length > 0 && !rivals.map(lettersOf).join('').includes(lettersOf(word));
    return { ...word, text, confidence: isDisputed ? Math.min(confidence, t.disputed) : confidence };
  });
}

/** Unlike the mean confidence, this falls if text is lost. */
export function sureLetters(words: readonly HocrWord[]): number {
  return words.reduce((sum, word) => sum + word.confidence * lettersOf(word).length, 0);
}

const lettersOf = ({ text }: HocrWord): string => text.replaceAll(/[^\p{L}\p{N}]/gu, '');

/** Intersection over union from left to right. Negative if they are apart. */
function sharedWidth(one: PixelBounds, other: PixelBounds): number {
  const shared = Math.min(one[2], other[2]) - Math.max(one[0], other[0]);
  return shared / (Math.max(one[2], other[2]) - Math.min(one[0], other[0]));
}
