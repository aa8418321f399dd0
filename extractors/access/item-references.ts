// Resolves the item numbers in a statement about closed business.
//
//   Punkt 3, 5 og 7-9 blev behandlet for lukkede døre.

import { fold } from '../text/folding.ts';
import { findPhrases, wholeIn } from '../text/phrases/matcher.ts';
import { accessPhrases } from './phrases.ts';
import type { Scanned } from './source.ts';

/** A number and the comma, dash or short word before it. */
const listEntry = / ?([,&-]|[\p{L}/°]{1,7}\.?)? ?(\d{1,4}(?:[./]\d{1,4})?[a-z]?)(?![\d\p{L}])/guy;

/** Ids of the items that the text names by number. A section sign counts only at the start: later ones cite laws. */
export function referencedItems(text: string, { items }: Scanned): string[] {
  const folded = fold(text);
  const starts = findPhrases(accessPhrases('itemWords'), folded).map(({ end }) => end);
  if (folded.startsWith('§')) starts.push(folded.startsWith('§§') ? 2 : 1);
  const ids = starts.flatMap((start) => {
    let previous = Infinity;
    return [...folded.slice(start).matchAll(listEntry)].flatMap(([, link = '', number = '']) => {
      const isRange = link === '-' || wholeIn(accessPhrases('rangeWords'), link) !== null;
      const [from, to] = [isRange ? previous : Infinity, Number.parseInt(number, 10)];
      previous = to;
      return items.filter((item) => {
        const own = fold(item.number ?? '').replace(/^\D{1,10}/u, '');
        return own === number || (Number.parseInt(own, 10) >= from && Number.parseInt(own, 10) <= to);
      });
    });
  });
  return [...new Set(ids.map(({ id }) => id))];
}
