// Judges whether the text of a scanned page is poor. OCR's confidence alone stays high on worn type.
import type { Word } from '#schemas/pages.ts';
import { isInBody } from '../judgement/pictures.ts';
import { isMisread } from './non-words.ts';
import type { ScannedPage } from './scanned-pages.ts';
import { poorText as t } from './thresholds.ts';

/** `corrected` maps the tokens' words to their corrections. Those count too, since they show wear that hides other errors. */
export function isPoor({ page, tokens, dictionary }: ScannedPage, corrected: ReadonlyMap<Word, Word>): boolean {
  // Specks that were read as signs harm no sentence.
  const words = tokens.filter(({ core }) => /[\p{L}\p{N}]{2}/u.test(core));
  const misread = words.filter((token) => {
    const correction = corrected.get(token.word);
    // A corrected comma is no sign of wrong words.
    return correction ? !correction.text.includes(token.core) : isMisread(token, dictionary);
  }).length;
  // Faint small print in a letterhead or footer says nothing about the minutes.
  const inBody = (page.unreadInk ?? []).filter((box) => isInBody(box, page));
  const unread = inBody.reduce(
    (sum, [, , width, height]) => sum + Math.min(t.wordsPerLine, width / (t.wordWidth * Math.max(1, height))),
    0,
  );

  return misread + unread >= Math.max(t.fewestWords, t.share * (words.length + unread));
}
