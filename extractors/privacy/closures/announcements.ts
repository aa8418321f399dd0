// Recognises a closure that is only announced, and that begins at a later item.
//
//   It was resolved that the public be excluded for items 16 and 17.
//   The Chair proposed to exclude the press later in the meeting.

import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import type { Signal } from '#extractors/languages/closures/signals.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { isFullyListed, numberOf, referencedItems } from './item-references.ts';
import type { Scanned, ScannedItem } from './source.ts';

export interface Announcement {
  /** Ids of the later items that it names, in their order. */
  readonly items: readonly string[];
  /** The closure may go on after them. */
  readonly isOpenEnded: boolean;
}

/** Characters between the closing phrase and a word such as "later". */
const maxDistance = 60;
export const clockTime = /\d[.:]\d\d(?!\d)|\d ?[ap]\.?m\b/u;

/** Null if the public may have left at this point. */
export function announcementIn(
  text: string,
  { kind, at }: Signal,
  item: ScannedItem,
  record: Scanned,
): Announcement | null {
  const folded = fold(text);
  const has = (list: Parameters<typeof accessPhrases>[0]): boolean => hasPhrase(accessPhrases(list), folded);
  if (has('immediate') || has('thisItem') || has('following') || clockTime.test(folded) || citesLaw(folded))
    return null;
  if (kind === 'closing' ? !has('intended') : kind !== 'mention') return null;
  const ids = referencedItems(text, record);
  const named = record.items.filter(({ id }) => ids.includes(id));
  if (named.some(({ order }) => order <= item.order)) return null;
  if (named.length === 0 && !isForLater(folded, at, record)) return null;
  // The unread part of a list may name an earlier item: "items 10 (Lease) and 9".
  const numbers = new Set(folded.match(/\d{1,4}(?:[./]\d{1,4})?[a-z]?/gu));
  const skipped = record.items.filter(({ order }) => order >= item.order && order < (named[0]?.order ?? 0));
  if (skipped.some((each) => numbers.has(numberOf(each)))) return null;
  return { items: named.map(({ id }) => id), isOpenEnded: has('onwards') || !isFullyListed(folded, at, record) };
}

/** "§ 10, stk. 1, pkt. 4" and "item 4 of Schedule 2" name no item of the meeting. */
function citesLaw(folded: string): boolean {
  return findPhrases(accessPhrases('itemWords'), folded).some(
    ({ start, end }) =>
      /§[^§]{1,25}$|(?<!\d)\d{1,3}\)?,? $/u.test(folded.slice(0, start)) ||
      /^ \d{1,3} \p{L}{2,3} (?:§|\p{L}{4,12} \d)/u.test(folded.slice(end)),
  );
}

/** Not in "… be excluded and the grant be taken later", where the word is in another clause. */
function isForLater(folded: string, at: number, { language }: Scanned): boolean {
  const closing = findPhrases(accessPhrases('closing'), folded).findLast(({ start }) => start >= at);
  const { and } = lexiconFor(language).language.general;
  return findPhrases(accessPhrases('later'), folded).some(({ start, end }) => {
    // Before the phrase it may be narrative: "Later in the meeting it was resolved to exclude the public."
    if (end <= at) return false;
    const between = folded.slice(closing?.end ?? at, start);
    // The last words of "exclude the press and public" are outside its phrase.
    const words = between.replace(/^ \p{L}{1,3} \p{L}{1,20} $/u, '').split(' ');
    return between.length <= maxDistance && !words.some((word) => and.includes(word) || /[,;:]/u.test(word));
  });
}
