// A page whose lines climb or fall → the same words on level baselines.
//
//                     ledamöter och 2          A sheet laid askew on the glass keeps its slope in the scanner's text
//   styrelsen ska bestå av 5                   layer. The end of a long line is then nearer to the next line than to its
//                        på ett år             own beginning, and rows would mix.
//   Holmgren, nyval
import type { PageModel, Word } from '#schemas/pages.ts';
import { right } from './model.ts';
import { levelThresholds as t } from './thresholds.ts';

/** Given a page, returns it with level baselines; boxes stay where the words are printed. */
export function levelled(page: PageModel, slope: number = slopeOf(page.words)): PageModel {
  if (slope === 0) return page;
  const words = page.words.map((word) =>
    word.turned ? word : { ...word, baseline: word.baseline - slope * word.box[0] },
  );
  return { ...page, words };
}

/** Points down for each point to the right; 0 where lines are level or their slopes differ. */
export function slopeOf(words: readonly Word[]): number {
  const slopes = linesIn(words).sort((a, b) => a - b);
  const middle = slopes[slopes.length >> 1] ?? 0;
  if (slopes.length < t.lines || Math.abs(middle) < t.leastSlope || Math.abs(middle) > t.mostSlope) return 0;
  const alike = slopes.filter((slope) => Math.abs(slope - middle) < t.spread);
  return alike.length >= t.share * slopes.length ? middle : 0;
}

/** The slopes of runs of words that follow each other on one line, if long enough. */
function linesIn(words: readonly Word[]): number[] {
  const slopes: number[] = [];
  let [first, last]: [Word | null, Word | null] = [null, null];
  const close = (): void => {
    if (first && last && last.box[0] - first.box[0] > t.widthPt)
      slopes.push((last.baseline - first.baseline) / (last.box[0] - first.box[0]));
  };
  for (const word of words) {
    if (word.turned) continue;
    if (last && goesOn(last, word)) last = word;
    else {
      close();
      [first, last] = [word, word];
    }
  }
  close();
  return slopes;
}

function goesOn(before: Word, word: Word): boolean {
  const gap = word.box[0] - right(before.box);
  return gap > -t.gapPt && gap < t.gapPt && Math.abs(word.baseline - before.baseline) < t.stepPt;
}
