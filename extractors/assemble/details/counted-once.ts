// Keeps a decision from spending the same money twice: as rows and their total, net and gross, or in two mentions.
import { sureKind } from '../../../schemas/decision.ts';
import type { AmountKind } from '../../../schemas/record.ts';
import { sharedLength } from '../../annotations/spans.ts';
import type { Segmented } from '../../outline/model.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { isAgainst } from './sum-wording.ts';
import type { PrintedSum } from './sums.ts';
import { detailWords, hasCue } from './words.ts';

export interface Sum extends PrintedSum {
  /** The probability that it is expenditure which no other sum of the decision covers. */
  spent: number;
  /** As a reader has named it; null if none has. */
  readonly kind: AmountKind | null;
  /** It is printed in the decision or its operative text, or a reader has given it to the decision. */
  readonly isOwn: boolean;
}

/** `spent` for a sum that may as well be expenditure as not. */
export const undecided = 0.5;

export const isSure = ({ spent }: Sum): boolean => spent >= sureKind;
export const isPossible = ({ spent }: Sum): boolean => 1 - spent < sureKind;
export const isListed = ({ list }: Sum): boolean => list !== undefined;
const isReceived = ({ kind }: Sum): boolean => kind === 'income' || kind === 'fee';

/** By which a total may differ from the sum of its parts, for rounding. */
const tolerance = 0.011;
/** The share of its rows that a total must reach if it does not add up, as happens when a row is misread. */
const minTotalShare = 0.7;
/** The highest factor from a net price to the gross one. */
const maxTax = 1.28;
/** Characters on either side of a sum in which a word labels it. */
const labelReach = 30;
/** Characters between a price and its tax. */
const maxTaxLabel = 16;
/** Sums into which one paragraph divides a whole. */
const maxParts = 20;

/** Given a decision's sums in printed order, lowers `spent` for those that others cover. Returns them without repeated mentions. */
export function countedOnce(printed: readonly Sum[], segmented: Segmented): Sum[] {
  breakdownYieldsToWhole(printed);
  const sums = withoutMentions(printed);
  sharesYieldToWhole(sums, segmented);
  const entries = withoutColumns(sums, segmented).filter((sum) => isListed(sum) || isPossible(sum));
  netYieldsToGross(entries.filter(isPossible), segmented);
  // A total usually follows its parts, but may also precede them.
  const rest = withoutCovered(entries, 'above', segmented);
  const uncovered = withoutCovered(rest.toReversed(), 'below', segmented);
  rowsYieldToStatedSum(uncovered, segmented);
  partsYieldToTotal(
    uncovered.filter((sum) => !isListed(sum) && isSure(sum)),
    segmented,
  );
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

/** The sums before a larger total may be parts of it, even if they do not add up. */
function partsYieldToTotal(sums: readonly Sum[], segmented: Segmented): void {
  const [total, other] = sums.filter((sum) => labelOf(sum, segmented) === 'total');
  if (!total || other) return;
  const parts = sums.filter(({ start }) => start < total.start);
  if (totalOf(parts) < total.value) for (const part of parts) part.spent = undecided;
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

/**
 * Of the sums side by side in a row, one is paid. A total may also stand beside the last payment.
 *
 *     Mowing    450.00   90.00   540.00          Mowing    £40.00
 *                                ^^^^^^          Printing   £9.50   £49.50
 */
function withoutColumns(sums: readonly Sum[], segmented: Segmented): Sum[] {
  const rows: Sum[][] = [];
  for (const sum of sums) {
    const row = rows.at(-1);
    if (row && continuesRow(row, sum, segmented)) row.push(sum);
    else rows.push([sum]);
  }
  return rows.flatMap((row, i) => {
    const last = row.at(-1);
    if (!last || row.length === 1) return row;
    const above = rows.slice(0, i).filter(([first]) => isListed(last) && first?.list === last.list);
    const endsList =
      rows[i + 1]?.[0]?.list !== last.list && 2 * above.filter(({ length }) => length > 1).length < above.length;
    const listed = totalOf([...above.flat(), ...row.slice(0, -1)]);
    const isTotal = endsList
      ? last.value >= minTotalShare * listed
      : above.length > 0 && Math.abs(last.value - listed) < tolerance;
    const gross = row.find(({ value }) => row.length > 2 && Math.abs(2 * value - totalOf(row)) < tolerance);
    // Beside a payment stands its tax, and beside a grant what was asked for.
    const largest = last.head === 'payments' ? row.reduce((a, b) => (b.value >= a.value ? b : a)) : undefined;
    const paid = (isTotal ? row.at(-2) : (gross ?? largest ?? row.findLast(isSure))) ?? last;
    paid.spent = Math.max(...row.map(({ spent }) => spent));
    for (const sum of row) if (sum !== paid) sum.spent = 0;
    return paid;
  });
}

function continuesRow(row: readonly Sum[], sum: Sum, { layout, folded, lexicon }: Segmented): boolean {
  const span = { start: row.at(-1)?.end ?? 0, end: sum.start };
  const gap = layout.text.slice(span.start, span.end);
  // Cells that wrap put the same sum in a line of its own.
  if (gap === '\n') return sum.end === sum.line.end && row.at(-1)?.value === sum.value;
  // A cell between the two may hold a zero or a dash.
  if (/^[ \t]{1,9}(?:(?:0[.,]00|\p{Sc}? ?[-–])\t|0[.,]00 )?$/u.test(gap)) return true;
  if (!isListed(sum) || gap.length > maxTaxLabel || gap.includes('\n')) return false;
  // "£550 plus VAT £110, £660"
  const isTax = sum.value <= (maxTax - 1) * totalOf(row) && hasCue(detailWords(lexicon).tax, folded, span);
  return isTax || (row.length > 1 && Math.abs(totalOf(row) - sum.value) < tolerance);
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
    else if (isSmaller ? isAside : isObject) next.spent = Math.min(next.spent, undecided);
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
    if (areTwoRows || net.value === gross.value || gross.value > maxTax * net.value) continue;
    gross.spent = Math.max(gross.spent, net.spent);
    net.spent = 0;
    paired = next;
  }
}

function around({ start, end, line }: Sum): Span {
  return { start: Math.max(line.start, start - labelReach), end: Math.min(line.end, end + labelReach) };
}

/** A sum, or a total with the sums that count for it. */
interface Group {
  readonly value: number;
  readonly list: number | undefined;
  readonly members: readonly Sum[];
}

/** Settles each total with the sums that precede it in the given order. Returns those that no other covers. */
function withoutCovered(sums: readonly Sum[], side: 'above' | 'below', segmented: Segmented): Sum[] {
  const groups: Group[] = [];
  for (const sum of sums) {
    const label = labelOf(sum, segmented);
    const rows = groups.filter(({ list }) => isListed(sum) && list === sum.list).length;
    const exact = partsOf(sum.value, groups);
    // A payment may equal the two above it, and a payee may be called "Total".
    const isChance =
      isListed(sum) &&
      label === 'payee' &&
      (exact <= 2 || exact < rows) &&
      groups.at(-exact)?.members[0]?.line !== sum.line;
    const isLast = sum === sums.findLast(({ list }) => list === sum.list);
    const isLarge = sum.value >= minTotalShare * totalOf(groups.slice(-rows));
    // A row that says nothing but "Total" is one, even if a misread row exceeds it.
    const isBare = /^\P{L}{0,9}\p{L}{1,20}\P{L}{1,60}$/u.test(sliceOf(segmented.folded, sum.line));
    const isTotal = label === 'total' ? isLarge || (isLast && isBare) : label === 'none' && isLarge && isLast;
    const isClosing = side === 'above' && rows > 0 && isTotal;
    const count = exact > 0 && !isChance ? exact : isClosing ? rows : 0;
    const parts = count > 0 ? groups.splice(-count) : [];
    const isExact = Math.abs(totalOf(parts) - sum.value) < tolerance;
    // If it has no label or is far too large, a sum that does not add up may be a balance or the total of several lists.
    if (count > 0 && !isExact && (label !== 'total' || minTotalShare * sum.value > totalOf(parts)))
      sum.spent = Math.min(sum.spent, undecided);
    const members =
      count > 0
        ? settled(
            sum,
            parts.flatMap((part) => part.members),
            isExact,
          )
        : [sum];
    groups.push({ value: sum.value, list: sum.list, members });
  }
  return groups.flatMap(({ members }) => members);
}

/** What the words before a sum make of it. `none` is a row without words. */
function labelOf({ start, line }: PrintedSum, { folded, lexicon }: Segmented): 'total' | 'payee' | 'none' {
  if (hasCue(detailWords(lexicon).totals, folded, { start: Math.max(line.start, start - 2 * labelReach), end: start }))
    return 'total';
  return /\p{L}{4}/u.test(sliceOf(folded, line)) ? 'payee' : 'none';
}

/** Given the sums of an item, finds the totals of several lists, and of a list whose rows are `decided` one by one. */
export function grandTotals(
  sums: readonly PrintedSum[],
  decided: readonly Span[],
  segmented: Segmented,
): Set<PrintedSum> {
  const totals = sums.filter((sum) => labelOf(sum, segmented) !== 'payee');
  const addsLists = (total: PrintedSum, among: readonly PrintedSum[]): boolean => {
    const above = among.slice(0, among.indexOf(total));
    const parts = above.slice(above.length - partsOf(total.value, above));
    return new Set(parts.map(({ list }) => list)).size > 1;
  };
  const isDivided = (total: PrintedSum): boolean => {
    const rows = sums.filter(({ list }) => list !== undefined && list === total.list).map(({ line }) => line);
    return labelOf(total, segmented) === 'total' && decided.filter((span) => sharedLength([span], rows) > 0).length > 1;
  };
  return new Set(totals.filter((total) => addsLists(total, sums) || addsLists(total, totals) || isDivided(total)));
}

/** How many of the last groups add up to the total; 0 unless two or more do. */
function partsOf(total: number, groups: readonly { readonly value: number }[]): number {
  let sum = 0;
  const index = groups.findLastIndex(({ value }, i) => {
    sum += value;
    return i < groups.length - 1 && Math.abs(sum - total) < tolerance;
  });
  return index < 0 ? 0 : groups.length - index;
}

/** The rows count if they add up and the kind of each is known, as they name the payees. Otherwise the total does. */
function settled(total: Sum, parts: readonly Sum[], isExact: boolean): readonly Sum[] {
  const areKnown =
    isExact && parts.every((part) => isListed(part) && (isSure(part) || (part.kind !== null && !isPossible(part))));
  // A total that includes a transfer or a receipt is more than what was spent.
  const isMixed = parts.some((part) => isListed(part) && !isSure(part) && isAgainst(part.wording));
  const byParts = !isPossible(total) || (parts.some(isSure) && (areKnown || isMixed || !isSure(total)));
  if (byParts && !isExact && isPossible(total)) {
    total.spent = undecided;
    return parts;
  }
  for (const sum of byParts ? [total] : parts) sum.spent = 0;
  return byParts ? parts : [total];
}

/** "Resolved to pay the bills of £900" beside rows that add up to something else. The sum may be their total. */
function rowsYieldToStatedSum(sums: readonly Sum[], segmented: Segmented): void {
  const rows = sums.filter((sum) => isListed(sum) && isPossible(sum));
  const stated = sums.filter((sum) => !isListed(sum) && sum.isOwn && isSure(sum));
  if (stated.length === 0 || totalOf(stated) < minTotalShare * totalOf(rows)) return;
  const isTotal = stated.some((sum) => labelOf(sum, segmented) === 'total');
  for (const row of rows) row.spent = isTotal ? 0 : undecided;
}

function totalOf(sums: readonly { readonly value: number }[]): number {
  return sums.reduce((total, { value }) => total + value, 0);
}
