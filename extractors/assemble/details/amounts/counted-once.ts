import type { Segmented } from '../../../outline/model.ts';
import { type Span, sliceOf } from '../../../text/span.ts';
import { detailWords, hasCue } from '../words.ts';
import { withoutColumns } from './columns.ts';
import { partsOf, settleTotals } from './totals.ts';
import { isListed, isPossible, isSure, labelReach, maxTax, type Sum, undecided } from './weights.ts';

const isReceived = ({ kind }: Sum): boolean => kind === 'income' || kind === 'fee';

/** Sums into which one paragraph divides a whole. */
const maxParts = 20;

/** Given a decision's sums in printed order, lowers `spent` for those that others cover. Returns them without repeated mentions. */
export function countedOnce(printed: readonly Sum[], segmented: Segmented): Sum[] {
  breakdownYieldsToWhole(printed);
  const sums = withoutMentions(printed);
  sharesYieldToWhole(sums, segmented);
  const entries = withoutColumns(sums, segmented).filter((sum) => isListed(sum) || isPossible(sum));
  netYieldsToGross(entries.filter(isPossible), segmented);
  settleTotals(entries, segmented);
  return sums;
}

/** "£900 is granted, with £600 this year and £300 next year": the sums that follow in the paragraph add up to it. */
function breakdownYieldsToWhole(sums: readonly Sum[]): void {
  for (const paragraph of Map.groupBy(sums, ({ line }) => line).values())
    for (const [i, whole] of paragraph.entries()) {
      if (!isPossible(whole) || isListed(whole)) continue;
      const later = paragraph.slice(i + 1, i + 1 + maxParts);
      const parts = later.slice(0, partsOf(whole.value, later.toReversed()));
      if (isSure(whole) || !parts.some(isSure)) for (const part of parts) part.spent = 0;
    }
}

/** Equal rows of a list are separate payments. In prose, an equal sum is another mention, unless one sentence has both. */
function withoutMentions(sums: readonly Sum[]): Sum[] {
  const dropped = new Set<Sum>();
  for (const equal of Map.groupBy(sums, ({ value }) => value).values()) {
    const ranked = equal.toSorted((a, b) => Number(b.isOwn) - Number(a.isOwn) || b.spent - a.spent);
    const kept = ranked.find((sum) => isListed(sum) && isPossible(sum)) ?? ranked[0];
    for (const sum of equal) {
      if (!kept || sum === kept || isListed(sum) || (sum.currency ?? kept.currency) !== (kept.currency ?? sum.currency))
        continue;
      if (sum.line === kept.line && sum.isOwn && isReceived(sum) !== isReceived(kept)) continue;
      if (sum.sentence.start === kept.sentence.start && sum.isOwn && isSure(sum)) sum.spent = undecided;
      else dropped.add(sum);
      if (sum.isOwn && !kept.isOwn) kept.spent = Math.max(kept.spent, sum.spent);
    }
  }
  return sums.filter((sum) => !dropped.has(sum));
}

/** "the bills of £900, including cheque 12 for £40", "£336 (16 hours at £21)", "£750 towards an engine costing £3,100" */
function sharesYieldToWhole(sums: readonly Sum[], { folded, lexicon }: Segmented): void {
  for (const [i, sum] of sums.entries()) {
    const next = sums[i + 1];
    if (!isPossible(sum) || next?.line !== sum.line) continue;
    const between = { start: sum.end, end: next.start };
    const link = sliceOf(folded, between);
    const isSmaller = next.value < sum.value;
    const isAside = /\([^()]{0,40}$|\d (?:\p{L}{1,12} )?(?:[×@]|\p{L}{1,2})$/u.test(link);
    // No comma or conjunction makes the two a series.
    const isObject = isSure(sum) && next.isOwn && !next.head && sum.clause.end === next.start && /\p{L}/u.test(link);
    if (isSmaller && hasCue(detailWords(lexicon).breakdown, folded, between)) next.spent = 0;
    else if (!next.isGiven && (isSmaller ? isAside : isObject)) next.spent = Math.min(next.spent, undecided);
  }
}

/** "800 € HT, soit 960 € TTC" */
function netYieldsToGross(sums: readonly Sum[], segmented: Segmented): void {
  const taxed = new Set(
    sums.filter((sum) => hasCue(detailWords(segmented.lexicon).tax, segmented.folded, around(sum))),
  );
  let paired: Sum | undefined;
  for (const [i, sum] of sums.entries()) {
    const next = sums[i + 1];
    if (!next || sum === paired || !(taxed.has(sum) || taxed.has(next))) continue;
    const [net, gross] = sum.value < next.value ? [sum, next] : [next, sum];
    const areTwoRows = isListed(sum) && sum.line !== next.line && sums.length > 3;
    const areTwoOffers =
      !sum.isOwn &&
      !isSure(sum) &&
      !isSure(next) &&
      /\p{Lu}\p{Ll}/u.test(segmented.layout.text.slice(sum.end, next.start));
    if (areTwoRows || areTwoOffers || net.value === gross.value || gross.value > maxTax * net.value) continue;
    gross.spent = Math.max(gross.spent, net.spent);
    net.spent = 0;
    paired = next;
  }
}

function around({ start, end, line }: Sum): Span {
  return { start: Math.max(line.start, start - labelReach), end: Math.min(line.end, end + labelReach) };
}
