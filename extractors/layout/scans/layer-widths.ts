// Widens the words of an OCR layer that places them rightly, but gives them the widths of a narrower font.
//
//   M i n u t e s   w e r e   r e a d      ← the typescript
//   Minutes         were      read         ← its layer, whose gaps look like those of a table
import type { PageModel, Word } from '#schemas/pages.ts';
import { round } from '../model.ts';
import { advancesOf, isScan, median, recognisedLines, typedPitch } from './scan.ts';
import { scanThresholds as t } from './thresholds.ts';

/** Other pages are returned unchanged. No word gets narrower. */
export function withPrintedWidths(page: PageModel): PageModel {
  if (!isScan(page)) return page;
  const lines = recognisedLines(page).filter((line) => line.every(({ confidence }) => confidence === undefined));
  const stretches = stretchesOf(lines);
  const stretch = median(stretches) ?? 1;
  if (stretches.length < t.narrowSample || stretch < t.narrowLayer || !isLowercase(lines.flat())) return page;
  const pitch = typedPitch(lines);
  const widened = new Map<Word, Word>();
  for (const line of lines)
    for (const [i, word] of line.entries()) {
      const [x, y, width, height] = word.box;
      const printed = pitch ? pitch * word.text.length : stretch * width;
      const room = (line[i + 1]?.box[0] ?? page.width) - x - printed / word.text.length / 2;
      widened.set(word, { ...word, box: [x, y, round(Math.max(width, Math.min(printed, room))), height] });
    }
  return { ...page, words: page.words.map((word) => widened.get(word) ?? word) };
}

/** For each word, the distance to the next over what the word and a space would take. */
function stretchesOf(lines: readonly Word[][]): number[] {
  return lines
    .flatMap(advancesOf)
    .flatMap(({ word: { box, text }, advance }) => (box[2] > 0 ? advance / (box[2] * (1 + 1 / text.length)) : []));
}

/** In a table of names and figures, words really are far apart. */
function isLowercase(words: readonly Word[]): boolean {
  return 3 * words.filter(({ text }) => /^\p{Ll}/u.test(text)).length > words.length;
}
