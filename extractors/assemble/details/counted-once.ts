// Keeps a decision from spending the same money twice: as rows and their total, net and gross, or in two mentions.
import { sureKind } from '../../../schemas/decision.ts';
import type { AmountKind } from '../../../schemas/record.ts';
import type { Segmented } from '../../outline/model.ts';
import { type Span, sliceOf } from '../../text/span.ts';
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

/** By which a total may differ from the sum of its parts, for rounding. */
const tolerance = 0.011;
/** The share of its rows that a total must reach if it does not add up, as happens when a row is misread. */
const minTotalShare = 0.7;
/** The highest factor from a net price to the gross one. */
const maxTax = 1.28;
/** Characters on either side of a sum in which a word labels it. */
const labelReach = 30;

/** Given a decision's sums in printed order, lowers `spent` for those that others cover. Returns them without repeated mentions. */
export function countedOnce(printed: readonly Sum[], segmented: Segmented): Sum[] {
  const sums = withoutMentions(printed);
  sharesYieldToWhole(sums, segmented);
  const entries = withoutColumns(sums, segmented).filter((sum) => isListed(sum) || isPossible(sum));
  netYieldsToGross(entries.filter(isPossible), segmented);
  // A total usually follows its parts, but may also precede them.
  const rest = withoutCovered(entries, 'above', segmented);
  rowsYieldToStatedSum(withoutCovered(rest.toReversed(), 'below', segmented), segmented);
  return sums;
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
      if (sum.line === kept.line && sum.isOwn && sum.kind !== null && sum.kind !== kept.kind) continue;
      if (sum.line === kept.line && sum.isOwn && isSure(sum)) sum.spent = undecided;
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
function withoutColumns(sums: readonly Sum[], { layout }: Segmented): Sum[] {
  const rows: Sum[][] = [];
  for (const [i, sum] of sums.entries()) {
    const gap = i > 0 ? layout.text.slice(sums[i - 1]?.end, sum.start) : '';
    // Cells that wrap put the same sum in a line of its own.
    const isBeside =
      /^[ \t]{1,9}$/u.test(gap) || (gap === '\n' && sum.end === sum.line.end && sums[i - 1]?.value === sum.value);
    if (isBeside) rows.at(-1)?.push(sum);
    else rows.push([sum]);
  }
  return rows.flatMap((row, i) => {
    const last = row.at(-1);
    if (!last || row.length === 1) return row;
    const above = rows.slice(0, i).filter(([first]) => isListed(last) && first?.list === last.list);
    const endsList =
      rows[i + 1]?.[0]?.list !== last.list && 2 * above.filter(({ length }) => length > 1).length < above.length;
    const isTotal = endsList && last.value >= minTotalShare * totalOf([...above.flat(), ...row.slice(0, -1)]);
    const gross = row.find(({ value }) => row.length > 2 && Math.abs(2 * value - totalOf(row)) < tolerance);
    const paid = (isTotal ? row.at(-2) : (gross ?? row.findLast(isSure))) ?? last;
    paid.spent = Math.max(...row.map(({ spent }) => spent));
    for (const sum of row) if (sum !== paid) sum.spent = 0;
    return paid;
  });
}

/** "the bills of £900, including cheque 12 for £40" */
function sharesYieldToWhole(sums: readonly Sum[], { folded, lexicon }: Segmented): void {
  for (const [i, whole] of sums.entries()) {
    const next = sums[i + 1];
    if (!isPossible(whole) || next?.line !== whole.line || next.value >= whole.value) continue;
    if (hasCue(detailWords(lexicon).breakdown, folded, { start: whole.end, end: next.start })) next.spent = 0;
  }
}

/** "800 € HT, soit 960 € TTC" */
function netYieldsToGross(sums: readonly Sum[], segmented: Segmented): void {
  const taxed = new Set(
    sums.filter((sum) => hasCue(detailWords(segmented.lexicon).tax, segmented.folded, around(sum))),
  );
  for (const [i, sum] of sums.entries()) {
    const next = sums[i + 1];
    if (!next || !(taxed.has(sum) || taxed.has(next))) continue;
    const [net, gross] = sum.value < next.value ? [sum, next] : [next, sum];
    const areTwoRows = isListed(sum) && sum.line !== next.line && sums.length > 3;
    if (areTwoRows || net.value === gross.value || gross.value > maxTax * net.value) continue;
    gross.spent = Math.max(gross.spent, net.spent);
    net.spent = 0;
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
    const isChance = isListed(sum) && label === 'payee' && (exact <= 2 || exact < rows);
    const isClosing =
      side === 'above' &&
      label !== 'payee' &&
      rows > 0 &&
      sum.value >= minTotalShare * totalOf(groups.slice(-rows)) &&
      (label === 'total' || sum === sums.findLast(({ list }) => list === sum.list));
    const count = exact > 0 && !isChance ? exact : isClosing ? rows : 0;
    const parts = count > 0 ? groups.splice(-count) : [];
    const isExact = Math.abs(totalOf(parts) - sum.value) < tolerance;
    // Without a label, a sum that does not add up may be a balance or the total of several lists.
    if (count > 0 && !isExact && label !== 'total') sum.spent = Math.min(sum.spent, undecided);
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
function labelOf({ start, line }: Sum, { folded, lexicon }: Segmented): 'total' | 'payee' | 'none' {
  if (hasCue(detailWords(lexicon).totals, folded, { start: Math.max(line.start, start - 2 * labelReach), end: start }))
    return 'total';
  return /\p{L}{4}/u.test(sliceOf(folded, line)) ? 'payee' : 'none';
}

/** How many of the last groups add up to the total; 0 unless two or more do. */
function partsOf(total: number, groups: readonly Group[]): number {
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
    isExact && parts.every((part) => isListed(part) && part.kind !== null && isSure(part) === isPossible(part));
  const byParts = !isPossible(total) || (parts.some(isSure) && (areKnown || !isSure(total)));
  if (byParts && !isExact && isPossible(total)) return parts;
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
