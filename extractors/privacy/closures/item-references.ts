// Resolves the item numbers in a statement about closed business.
//
//   Punkt 3, 5 og 7-9 blev behandlet for lukkede døre.

import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Scanned, ScannedItem } from './source.ts';

/** A number and the comma, dash or short word before it. */
const listEntry = / ?([,&-]|[\p{L}/°]{1,7}\.?)? ?(\d{1,4}(?:[./]\d{1,4})?[a-z]?)(?![\d\p{L}])/guy;

/** Ids of the items that the text names by number. A section sign counts only at the start: later ones cite laws. */
export function referencedItems(text: string, { items }: Scanned): string[] {
  const folded = fold(text);
  const ids = listStarts(folded).flatMap((start) => {
    let previous = Infinity;
    return [...folded.slice(start).matchAll(listEntry)].flatMap(([, link = '', number = '']) => {
      const [from, to] = [isRange(link) ? previous : Infinity, Number.parseInt(number, 10)];
      previous = to;
      return items.filter((item) => {
        const own = numberOf(item);
        return own === number || (Number.parseInt(own, 10) >= from && Number.parseInt(own, 10) <= to);
      });
    });
  });
  return [...new Set(ids.map(({ id }) => id))];
}

/** True if each list is understood, and ends the sentence or leads straight to the closing phrase at `at`. */
export function isFullyListed(folded: string, at: number, { items, language }: Scanned): boolean {
  const { and } = lexiconFor(language).language.general;
  const isLink = (word: string): boolean => word === ',' || and.includes(word) || isRange(word);
  return listStarts(folded).every((start) => {
    const entries = [...folded.slice(start).matchAll(listEntry)];
    const end = entries.reduce((sum, [entry]) => sum + entry.length, start);
    const rest = folded.slice(end).replace(/\.$/u, '');
    return (
      entries.every(
        ([, link = '', number], i) => (i === 0 || isLink(link)) && items.map(numberOf).includes(number ?? ''),
      ) &&
      (rest === '' || (end <= at && /^[\p{L} ]+$/u.test(rest) && !rest.split(' ').some(isLink)))
    );
  });
}

export const numberOf = ({ number }: ScannedItem): string => fold(number ?? '').replace(/^\D{1,10}/u, '');

const isRange = (link: string): boolean => link === '-' || wholeIn(accessPhrases('rangeWords'), link) !== null;

function listStarts(folded: string): number[] {
  const starts = findPhrases(accessPhrases('itemWords'), folded).map(({ end }) => end);
  return folded.startsWith('§') ? [...starts, folded.startsWith('§§') ? 2 : 1] : starts;
}
