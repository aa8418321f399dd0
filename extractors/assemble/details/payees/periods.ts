// Finds the period of a recurring price: "£40 per month", "an annual fee of £900".
import type { Amount } from '../../../../schemas/record.ts';
import type { PrintedSum } from '../amounts/sums.ts';
import { type Place, wordsIn } from '../place.ts';
import { cuesIn } from '../words.ts';
import { payeeWords } from './words.ts';

/** Words between a price and its period: "£40 plus VAT per month". */
const maxWordsBetween = 2;

export function periodOf({ start, end, clause }: PrintedSum, place: Place): Amount['period'] {
  const { folded, lexicon } = place.segmented;
  const { periods } = payeeWords(lexicon);
  const [after] = cuesIn(periods, folded, { start: end, end: clause.end });
  if (after && wordsIn(place, { start: end, end: after.start }) <= maxWordsBetween) return after.meaning;
  const before = cuesIn(periods, folded, { start: clause.start, end: start }).at(-1);
  const gap = { start: before?.end ?? start, end: start };
  // In "£40 per month for £480", the period is that of the first sum.
  const isOfPrevious =
    before !== undefined && /\d\P{L}{0,3}(?:\p{L}{1,4}\.? ){0,2}$/u.test(folded.slice(clause.start - 12, before.start));
  return before && !isOfPrevious && wordsIn(place, gap) <= maxWordsBetween ? before.meaning : undefined;
}
