// Finds a purchase that a later decision of the same body replaces at another price.
//
//   4 March   Resolved to buy a mower from Ek for £5,000.
//   1 April   Ek cannot supply the mower that was previously approved at £5,000. Resolved to buy it from Lund for £5,400.
import { detailWords, hasCue } from '../../extractors/assemble/details/words.ts';
import { lexiconFor } from '../../extractors/languages/languages.ts';
import { moneyIn } from '../../extractors/parse/amounts/amounts.ts';
import { fold } from '../../extractors/text/folding.ts';
import { sentencesIn } from '../../extractors/text/sentences.ts';
import { sliceOf } from '../../extractors/text/span.ts';
import { sharedTerms } from '../facets/terms.ts';
import { type Grant, isSoonAfter } from './amounts.ts';
import { rules } from './rules.ts';
import { titleMatch } from './titles.ts';

/** `prices` are the adopted sums that are or may be expenditure, in order of time. */
export function replacedPurchases(prices: readonly Grant[], openingOf: (item: string) => string): Grant[] {
  const stated = prices.filter(({ isApart }) => !isApart);
  return stated.flatMap((later, at) => {
    const { item, wording } = later;
    const isReplacement = says('replacing', wording, later);
    const quoted = replacedValues(openingOf(item.id), later);
    if ((!isReplacement && quoted.length === 0) || says('further', wording, later)) return [];
    const isMeant = (earlier: Grant): boolean =>
      quoted.includes(earlier.value) ||
      (isReplacement && (earlier.item === item || titleMatch(earlier.item, item) > 0));
    const similarity = (earlier: Grant): number => sharedTerms(earlier.wording, wording, item.language);
    const candidates = recent(stated, at).filter((earlier) => mayReplace(later, earlier) && isMeant(earlier));
    const best = candidates.toSorted((a, b) => similarity(a) - similarity(b)).at(-1);
    return best && similarity(best) >= rules.samePurchase ? best : [];
  });
}

/** The prices before the one at `end` that are not too old to be replaced by it. */
function recent(prices: readonly Grant[], end: number): Grant[] {
  const first = Number(prices[end]?.item.day) - rules.proposalDays;
  let start = end;
  while (start > 0 && Number(prices[start - 1]?.item.day) >= first) start -= 1;
  return prices.slice(start, end);
}

function says(list: 'further' | 'replacing', text: string, { item }: Grant): boolean {
  return hasCue(detailWords(lexiconFor(item.language))[list], fold(text), { start: 0, end: text.length });
}

/** The sums in those sentences of an item that speak of an earlier decision. */
function replacedValues(text: string, later: Grant): number[] {
  if (!says('replacing', text, later)) return [];
  const lexicon = lexiconFor(later.item.language);
  return sentencesIn(text, { start: 0, end: text.length }, lexicon)
    .map((span) => sliceOf(text, span))
    .filter((sentence) => says('replacing', sentence, later))
    .flatMap((sentence) => moneyIn(sentence, lexicon).map(({ value }) => value));
}

function mayReplace(later: Grant, earlier: Grant): boolean {
  const [one, other] = [earlier.item, later.item];
  const isInTime = one.meeting === other.meeting || (one.bodyId === other.bodyId && isSoonAfter(one, other));
  const factor = Math.max(later.value / earlier.value, earlier.value / later.value);
  return isInTime && earlier.decision !== later.decision && factor <= rules.priceChange;
}
