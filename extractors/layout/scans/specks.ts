// Finds the specks, holes and margin lines of a scan that were read as characters. They would become cells and paragraphs.
import type { PageModel, Word } from '#schemas/pages.ts';
import { sizeOf } from '../lines.ts';
import { right } from '../model.ts';
import { isScan } from './scan.ts';
import { scanThresholds as t } from './thresholds.ts';

/** Not bullets, dashes, ticks or ditto marks, which mean something by themselves. */
const punctuation = /^(?:[,'‘’`´]|[.:;~_|\\^¦{}[\]]{1,2})$/u;
/** In a row with other words, these may be the mark of a list or a tick. */
const stroke = /^[iltfj!/]$/u;

export function specksOn(page: PageModel, words: readonly Word[]): Word[] {
  if (!isScan(page)) return [];
  const isSuspect = ({ text, turned }: Word): boolean => !turned && (punctuation.test(text) || stroke.test(text));
  const { suspects = [], others = [] } = Object.groupBy(words, (word) => (isSuspect(word) ? 'suspects' : 'others'));
  return suspects.filter((word) => {
    const em = sizeOf(page, word);
    const reach = stroke.test(word.text) ? Infinity : t.speckEm * em;
    return !others.some(
      ({ baseline, box }) =>
        Math.abs(baseline - word.baseline) < em / 2 &&
        Math.max(box[0] - right(word.box), word.box[0] - right(box)) < reach,
    );
  });
}
