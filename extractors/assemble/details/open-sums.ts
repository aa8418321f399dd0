// Finds the sums that leave open how much is spent.
//
//   The cost per plot is about £20.        An allowance of 25 to 50 euros is paid.
import type { Lexicon } from '../../languages/lexicon.ts';
import type { Money } from '../../parse/amounts/amounts.ts';
import { parseNumber } from '../../parse/amounts/printed-numbers.ts';
import { fold } from '../../text/folding.ts';
import type { Span } from '../../text/span.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/** Characters from a unit to the amount that is its price. */
const unitReach = 40;
/** Characters between two things that stand directly next to each other. */
const maxGap = 2;
/** The upper end of a range is at most so many times the lower. */
const maxSpread = 10;
/** A number that is no year, and the dash or word after it. */
const rangeStart = /(?<![\p{L}\d.,/-])(?!(?:19|20)\d\d\D)(\d[\d.,]{0,11})(?:-| (\p{L}{1,6}) )$/u;

/** Given the amounts of one sentence, returns the prices of a unit and the ends of ranges. */
export function openAmong(amounts: readonly Money[], sentence: Span, folded: string, lexicon: Lexicon): Money[] {
  const { rates, per, former } = detailWords(lexicon);
  const isLink = (word: string): boolean => lexicon.language.details.ranges.some((each) => fold(each) === word);
  // "from £300 to £500" raises a sum.
  const isFormer = (start: number): boolean =>
    cuesIn(former, folded, { start: sentence.start, end: start }).some(({ end }) => start - end <= maxGap);
  return amounts.flatMap((money, i) => {
    const previous = amounts[i - 1];
    const lead = { start: previous?.end ?? sentence.start, end: money.start };
    const words = folded.slice(lead.start, lead.end);
    const isLower = (value: number | null): boolean =>
      value !== null && value < money.value && value * maxSpread >= money.value;
    if (previous && isLink(words.trim()))
      return isLower(previous.value) && !isFormer(previous.start) ? [previous, money] : [];
    const bare = rangeStart.exec(words);
    const isRange =
      bare !== null &&
      (bare[2] === undefined || isLink(bare[2])) &&
      isLower(parseNumber(bare[1] ?? '', lexicon.language.decisions.decimal)) &&
      !isFormer(lead.start + bare.index);
    // A unit directly after the previous amount belongs to that.
    const hasUnit = cuesIn(rates, folded, lead).some(
      (unit) =>
        hasCue(per, folded, unit) &&
        money.start - unit.end <= unitReach &&
        !(previous && unit.start - previous.end <= maxGap),
    );
    return isRange || hasUnit ? [money] : [];
  });
}
