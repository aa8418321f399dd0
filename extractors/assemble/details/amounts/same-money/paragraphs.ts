// Pairs the sums of a paragraph that may be a whole and its parts, two mentions, or a price with and without tax.

import { cuesIn, detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import type { Claim } from '#extractors/assemble/same/claim.ts';
import { compare } from '#extractors/assemble/same/compare.ts';
import type { Tie } from '#extractors/assemble/same/pair.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { labelReach, partsOf } from '../arithmetic.ts';
import { isListed } from '../lists.ts';
import type { Reading } from '../owners.ts';
import { isCounted, isPossible, isReceived, isUncovered, likelihood, type Sum, standingFor } from '../states.ts';
import { isParallel } from '../wording.ts';
import { beside, claimOf, figuresOf, payeesIn, tied, tiedTo } from './claims.ts';
import { compareWithParts } from './totals.ts';

/** Sums into which one paragraph divides a whole. */
const maxParts = 20;
const yearAfter = /^ \p{L}{1,3} (20\d\d)\b/u;

/** "£900 is granted, with £600 this year and £300 next year": the sums that follow in the paragraph add up to it. */
export function wholeAndBreakdown(sums: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  const found = new Map<Sum, Sum>();
  for (const paragraph of Map.groupBy(sums, ({ line }) => line).values())
    for (const [i, whole] of paragraph.entries()) {
      if (!isPossible(whole) || isListed(whole) || found.has(whole)) continue;
      const later = paragraph.slice(i + 1, i + 1 + maxParts);
      const parts = later.slice(0, partsOf(whole.value, later.toReversed()));
      if (parts.length === 0 || (!isCounted(whole) && parts.some(isCounted))) continue;
      const comparison = compareWithParts(whole, parts, segmented);
      if (comparison.verdict === 'same') for (const part of parts) found.set(part, beside(part, whole, comparison));
    }
  return [...found.values()];
}

/** Equal rows of a list are separate payments. In prose, an equal sum is another mention, unless it has another payee or purpose. */
export function equalSums(sums: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  return [...Map.groupBy(sums, ({ value }) => value).values()].flatMap((equal) => {
    const ranked = equal.toSorted((a, b) => Number(b.isOwn) - Number(a.isOwn) || likelihood(b) - likelihood(a));
    // The mention that a model points at has its payee.
    const given = ranked.filter((sum) => sum.isGiven && isCounted(sum));
    const kept =
      (given.length > 0 ? given : ranked).find((sum) => isListed(sum) && isPossible(sum)) ?? given[0] ?? ranked[0];
    if (!kept) return [];
    const stated = equal.filter((sum) => sum.isOwn && isCounted(sum));
    const claims = new Map(stated.length > 1 ? stated.map((sum) => [sum, claimOf(sum, segmented)]) : []);
    const differ = (sum: Sum, other: Sum): boolean => {
      const [a, b] = [claims.get(sum), claims.get(other)];
      // Another sentence may explain the first in any words, so it must be built like it or name its payee.
      const isAlike = sum.sentence.start === other.sentence.start || isParallel(sum, other, segmented.folded);
      // "£900 in 2031 and £900 in 2032"
      const years = new Set([sum, other].map(({ end }) => yearAfter.exec(segmented.folded.slice(end, end + 12))?.[1]));
      if (sum.sentence.start === other.sentence.start && years.size > 1 && !years.has(undefined)) return true;
      if (!a || !b || !(isAlike || (sum.payee && other.payee))) return false;
      return compare(a, b, { within: 'decision' }).verdict === 'different';
    };
    const isSeparate = (sum: Sum): boolean =>
      claims.has(kept) && stated.every((other) => other === sum || differ(sum, other));
    const mentions = equal.filter((sum) => isMention(sum, kept) && !isSeparate(sum));
    const payee = kept.payee ?? mentions.find((sum) => sum.isProposed && isPossible(sum) && sum.payee)?.payee;
    const mayBeSecond = (sum: Sum): boolean =>
      (sum.sentence.start === kept.sentence.start || isParallel(sum, kept, segmented.folded)) &&
      sum.isOwn &&
      isCounted(sum);
    return [
      standingFor({ ...kept, payee }, kept.isOwn ? [] : mentions.filter(({ isOwn }) => isOwn)),
      ...mentions.map((sum) => (mayBeSecond(sum) ? tiedTo(sum, kept, 'alternative') : asRepeat(sum, kept))),
    ];
  });
}

function asRepeat(sum: Sum, kept: Sum): Sum {
  return { ...beside(sum, kept, compare(figuresOf(kept), figuresOf(sum), { within: 'decision' })), isRepeat: true };
}

function isMention(sum: Sum, kept: Sum): boolean {
  const isSameCurrency = (sum.currency ?? kept.currency) === (kept.currency ?? sum.currency);
  const isCounterpart = sum.line === kept.line && sum.isOwn && isReceived(sum) !== isReceived(kept);
  return sum !== kept && !isListed(sum) && isSameCurrency && !isCounterpart;
}

/** "the bills of £900, including cheque 12 for £40", "£336 (16 hours at £21)", "£750 towards an engine costing £3,100" */
export function neighbours(sums: readonly Sum[], reading: Reading): Sum[] {
  const judged: Sum[] = [];
  for (const sum of sums) {
    const previous = judged.at(-1);
    judged.push(previous?.line === sum.line && isPossible(previous) ? asShareOf(previous, sum, reading) : sum);
  }
  return judged;
}

function asShareOf(whole: Sum, sum: Sum, reading: Reading): Sum {
  const states = tiesOf(whole, sum, reading).map((tie) => tiedTo(sum, whole, tie));
  return states.find((each) => each !== sum) ?? sum;
}

function tiesOf(whole: Sum, sum: Sum, { place: { segmented } }: Reading): Tie[] {
  const { folded, lexicon } = segmented;
  const between = { start: whole.end, end: sum.start };
  const link = sliceOf(folded, between);
  const ties: Tie[] = hasCue(detailWords(lexicon).breakdown, folded, between) ? ['included'] : [];
  if (sum.isGiven) return ties;
  const isAdded = lexicon.language.general.and.some((and) => link.trimEnd().endsWith(` ${and}`)) && !link.includes('(');
  if (!isAdded && /\([^()]{0,40}$|\d (?:\p{L}{1,12} )?(?:[×@]|\p{L}{1,2})$/u.test(link)) ties.push('aside');
  // "Telephone £65.00 (whole bill £115.00, clerk's share £50.00)"
  if (sum.head === 'payments' && /\d\s\(\p{L}[^()]{1,80}$/u.test(folded.slice(sum.line.start, sum.start)))
    ties.push('alternative');
  // No comma or conjunction makes the two a series.
  if (isCounted(whole) && sum.isOwn && !sum.head && whole.clause.end === sum.start && /\p{L}/u.test(link))
    ties.push('cost');
  return ties;
}

/** "£40 per month, or £480 in all": only the total counts. */
export function priceAndAllPeriods(sums: readonly Sum[]): Sum[] {
  const own = sums.filter((sum) => sum.isOwn && isPossible(sum) && !sum.isGiven);
  return own.flatMap((price) => {
    const isBeside = (sum: Sum): boolean => sum.line === price.line && sum.payee?.start === price.payee?.start;
    for (const total of price.period ? own.filter(isBeside) : []) {
      const comparison = compare(figuresOf(price), figuresOf(total), { within: 'sentence' });
      if (comparison.reason === 'allPeriods') return [standingFor(total, [price]), beside(price, total, comparison)];
    }
    return [];
  });
}

/** "800 € HT, soit 960 € TTC" */
export function grossAndNet(all: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  const sums = all.filter(isUncovered).filter(isPossible);
  const isTaxed = (sum: Sum): boolean => hasCue(detailWords(segmented.lexicon).tax, segmented.folded, around(sum));
  const taxAfter = ({ end, clause }: Sum): string | undefined =>
    cuesIn(detailWords(segmented.lexicon).tax, segmented.folded, { start: end, end: clause.end })
      .map((cue) => segmented.folded.slice(end, cue.end))
      .at(0);
  const named = (sum: Sum): Claim => ({ ...figuresOf(sum), payee: payeesIn('clause', [sum], segmented) });
  let paired: readonly Sum[] = [];
  return sums.flatMap((sum, i) => {
    const next = sums[i + 1];
    const third = sums[i + 2];
    if (!next || paired.includes(sum)) return [];
    // "£1,000 plus VAT of £200, making £1,200"
    if (third?.sentence.start === sum.sentence.start && isTaxed(next) && partsOf(third.value, [sum, next]) > 0) {
      paired = [next, third];
      const comparison = tied(figuresOf(third), figuresOf({ value: sum.value + next.value }), 'parts');
      return [standingFor(third, [sum]), beside(sum, third, comparison), beside(next, third, comparison)];
    }
    const [net, gross] = sum.value < next.value ? [sum, next] : [next, sum];
    if (![sum, next].some(isTaxed)) return [];
    const areTwoRows = isListed(sum) && sum.line !== next.line && sums.length > 3;
    const hasNameBetween = /\p{Lu}\p{Ll}/u.test(segmented.layout.text.slice(sum.end, next.start));
    const areTwoOffers = !sum.isOwn && ![sum, next].some(isCounted) && hasNameBetween;
    // "a bench for £1,000 plus VAT and a swing for £1,200 plus VAT"
    const areTwoPrices = taxAfter(sum) !== undefined && taxAfter(sum) === taxAfter(next);
    if (areTwoRows || areTwoOffers || areTwoPrices) return [];
    const comparison = tied(named(gross), named(net), 'tax');
    if (comparison.verdict !== 'same') return [];
    paired = [next];
    return [standingFor(gross, [net]), beside(net, gross, comparison)];
  });
}

function around({ start, end, line }: Sum): Span {
  return { start: Math.max(line.start, start - labelReach), end: Math.min(line.end, end + labelReach) };
}
