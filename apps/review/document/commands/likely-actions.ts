// Guesses from the selected text what a reviewer wants to do with it.

import { findAllDates } from '#extractors/languages/dates/old-dates.ts';
import { fold } from '#extractors/text/folding.ts';
import type { Span } from '#extractors/text/span.ts';
import { findTimes } from '#extractors/text/times.ts';
import { type IndexedText, lineAt } from '../pages/selection.ts';
import type { CommandName } from './keys.ts';

/** The most words that a selection has if it is only a sum, only a name, a date or a time, or only a heading. */
const maxWords = { sum: 3, value: 6, heading: 15 };

/** A figure with a currency, or with groups of thousands. */
const sumOfMoney = /(?:\p{Sc}|kr\.?) ?\d|\d (?:mio\. )?(?:\p{Sc}|kr)|\d[.,]\d{3}(?!\d)|\d{3}[.,]\d\d(?![.\d]\d)/u;

/** Likeliest first. `itemsStart` is the offset of the first item, if the meeting has one. */
export function likelyActions(document: IndexedText, span: Span, itemsStart: number | undefined): CommandName[] {
  const text = document.text.slice(span.start, span.end).trim();
  const words = text.split(/\s+/u);
  const isShort = words.length <= maxWords.value;
  const isInHeader = span.start < (itemsStart ?? Infinity);
  const startsLine = lineAt(document, span.start)?.start === span.start;
  if (!isInHeader && words.length <= maxWords.sum && sumOfMoney.test(text)) return ['spending', 'sentence', 'mask'];
  if (isShort && findAllDates(fold(text), document.lexicon).length > 0)
    return isInHeader ? ['date', 'startTime'] : ['date', 'newMeeting', 'mask'];
  if (isShort && findTimes(fold(text)).length > 0)
    return isInHeader ? ['startTime', 'endTime'] : ['endTime', 'startTime'];
  if (startsLine && /^§? ?\d{1,3}[a-z]?[.)]?\s+\p{Lu}/u.test(text) && words.length <= maxWords.heading)
    return ['heading', 'attachment', 'decision'];
  if (isInHeader && itemsStart === undefined) return ['heading', 'attendee', 'body', 'organization'];
  if (isInHeader) return ['attendee', 'body', 'organization', 'location'];
  const isName = isShort && [words[0], words.at(-1)].every((word = '') => /^\p{Lu}/u.test(word));
  if (isName) return ['maskEverywhere', 'attendee', 'elected', startsLine ? 'heading' : 'sentence'];
  if (words.length === 1) return ['sentence', 'mask', 'decision'];
  if (words.filter((word) => /^\d{1,3}[.,]?$/u.test(word)).length > 1) return ['vote', 'decision', 'mask'];
  const isHeading = startsLine && words.length <= maxWords.heading && !/[.,;]$/u.test(text);
  return isHeading ? ['heading', 'decision', 'attachment', 'mask'] : ['decision', 'vote', 'mask'];
}
