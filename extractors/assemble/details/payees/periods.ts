// Finds the period of a recurring price: "£40 per month", "an annual fee of £900".

import { sliceOf } from '#extractors/text/span.ts';
import type { Amount } from '#schemas/record.ts';
import type { PrintedSum } from '../amounts/sums.ts';
import { type Place, wordsIn } from '../place.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { wordsOfName } from './mentions.ts';
import { payeeWords } from './words.ts';

/** Words between a price and its period: "£40 plus VAT per month". */
const maxWordsBetween = 2;

export function periodOf({ start, end, clause }: PrintedSum, place: Place): Amount['period'] {
  const { folded, lexicon } = place.segmented;
  const { periods } = payeeWords(lexicon);
  const { prepositions } = lexicon.language.details;
  const [after] = cuesIn(periods, folded, { start: end, end: clause.end });
  const link = { start: end, end: after?.start ?? end };
  // In "£900 for the monthly newsletter", the period belongs to the purpose.
  const isPurpose = wordsOfName(sliceOf(folded, link)).some((word) => prepositions.includes(word));
  if (after && !isPurpose && wordsIn(place, link) <= maxWordsBetween) return after.meaning;
  const before = cuesIn(periods, folded, { start: clause.start, end: start }).at(-1);
  const gap = { start: before?.end ?? start, end: start };
  // In "£40 per month for £480", the period is that of the first sum.
  const isOfPrevious =
    before !== undefined && /\d\P{L}{0,3}(?:\p{L}{1,4}\.? ){0,2}$/u.test(folded.slice(clause.start - 12, before.start));
  // "The monthly bills of £9,000" are those of one month.
  const isOfBills = hasCue(detailWords(lexicon).tables, folded, gap);
  return before && !isOfPrevious && !isOfBills && wordsIn(place, gap) <= maxWordsBetween ? before.meaning : undefined;
}
