// Pairs a sum with the sums above or below it, of which it may be the total.
import { byStart, hull, sharedLength } from '#extractors/annotations/spans.ts';
import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import type { Trait } from '#extractors/assemble/same/claim.ts';
import type { Comparison } from '#extractors/assemble/same/compare.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { labelReach, partsOf, totalOf } from '../arithmetic.ts';
import { isListed, tablesAmong } from '../lists.ts';
import type { Reading } from '../owners.ts';
import {
  counted,
  covered,
  doubted,
  isCounted,
  isPossible,
  isReceived,
  isUncovered,
  perhapsCovered,
  type Sum,
} from '../states.ts';
import type { PrintedSum } from '../sums.ts';
import { isAgainst, isParallel } from '../wording.ts';
import { beside, figuresOf, payeesIn, tied } from './claims.ts';

/** Rows of a list that one more row does not equal by chance. */
const minOtherRows = 3;

/** The sums that may be totals or parts, with one for each row. */
const entriesOf = (sums: readonly Sum[]): Sum[] =>
  sums.filter((sum) => isUncovered(sum) && (isListed(sum) || isPossible(sum)));

export function totalAndPartsAbove(sums: readonly Sum[], { place }: Reading): Sum[] {
  return withTotals(entriesOf(sums), 'above', place.segmented);
}

export function totalAndPartsBelow(sums: readonly Sum[], { place }: Reading): Sum[] {
  return withTotals(entriesOf(sums).toReversed(), 'below', place.segmented);
}

/** The layout may have moved the total in among its rows. */
export function totalAndRowsAround(sums: readonly Sum[]): Sum[] {
  return tablesAmong(entriesOf(sums)).flatMap((rows) => {
    const all = totalOf(rows);
    if (rows.length <= minOtherRows || Number.isInteger(all / 2)) return [];
    for (const row of rows.slice(1, -1)) {
      const comparison = tied(figuresOf(row), figuresOf({ value: all - row.value }), 'parts');
      if (comparison.verdict === 'same') return beside(row, hull(rows), comparison);
    }
    return [];
  });
}

/** A sum, or a total with the sums that count for it. */
interface Group {
  readonly value: number;
  readonly list: number | undefined;
  readonly members: readonly Sum[];
}

/** Settles each total with the sums that precede it in the given order. */
function withTotals(sums: readonly Sum[], side: 'above' | 'below', segmented: Segmented): Sum[] {
  const groups: Group[] = [];
  const judged: Sum[] = [];
  for (const sum of sums) {
    const label = labelOf(sum, segmented);
    const rows = groups.filter(({ list }) => isListed(sum) && list === sum.list).length;
    const exact = partsOf(sum.value, groups);
    const isLast = sum === sums.findLast(({ list }) => list === sum.list);
    // A payment may equal the two above it, and a payee may be called "Total".
    const isChance =
      isListed(sum) &&
      (label === 'payee' ? exact <= 2 || exact < rows : label === 'none' && !isLast && exact <= 2 && exact < rows) &&
      groups.at(-exact)?.members[0]?.line !== sum.line;
    const [neighbour] = groups.at(-1)?.members ?? [];
    // A grant to someone else is no total of the grants beside it.
    const payees = new Set(
      [sum, neighbour].flatMap((each) => (each?.payee ? sliceOf(segmented.folded, each.payee) : [])),
    );
    const isOwnGrant = sum.isProposed && label !== 'total' && payees.size > 1;
    const isSeparate = isOwnGrant || (!isListed(sum) && neighbour && isSeparateFrom(neighbour, sum, segmented));
    // A row that says nothing but "Total" is one, even if a misread row exceeds it.
    const isBare = isLast && /^\P{L}{0,9}\p{L}{1,20}\P{L}{1,60}$/u.test(sliceOf(segmented.folded, sum.line));
    const isClosing = side === 'above' && rows > 0 && (label === 'total' || (label === 'none' && isLast));
    const counts = [
      ...(exact > 0 && !isChance && !isSeparate ? [exact] : []),
      ...(isClosing ? [rowsUnder(sum, groups, rows), rows] : []),
    ];
    const found = counts
      .map((count) => ({ count, ...compareWithParts(sum, groups.slice(-count), segmented, isBare) }))
      .find(({ verdict }) => verdict !== 'different');
    const members = found ? groups.splice(-found.count).flatMap((part) => part.members) : [];
    const both = found ? settled(sum, members, found) : [sum];
    judged.push(...both);
    groups.push({ value: sum.value, list: sum.list, members: both.filter(isUncovered) });
  }
  return judged;
}

/** In "£500 to the choir, £300 to the band and £200 to the scouts", the figures add up by chance. */
export function compareWithParts(
  sum: Sum,
  parts: readonly (Sum | Group)[],
  segmented: Segmented,
  isClosing = false,
): Comparison {
  const { folded, lexicon } = segmented;
  const members = parts.flatMap((part) => ('members' in part ? part.members : part));
  const traits: Trait[] = labelOf(sum, segmented) === 'total' ? ['total'] : [];
  if (isListed(sum)) traits.push('row');
  if (isClosing) traits.push('closing');
  const [total, all] = [figuresOf(sum, ...traits), figuresOf({ value: totalOf(parts) })];
  // "£900 to the clubs: £600 to the choir and £300 to the band" names those who share it.
  const [first] = members.toSorted(byStart);
  const link = { start: sum.end, end: Math.max(sum.end, first?.start ?? 0) };
  const isShared = /[:(–—]/u.test(sliceOf(folded, link)) || hasCue(detailWords(lexicon).breakdown, folded, link);
  if (traits.length > 0 || isShared || members.some(({ line }) => line !== sum.line)) return tied(total, all, 'parts');
  const [payee, payees] = [payeesIn('clause', [sum], segmented), payeesIn('clause', members, segmented)];
  return tied({ ...total, payee }, { ...all, payee: payees }, 'parts');
}

/** A sum in the same words as the one before it is another payment, unless its sentence calls it a total. */
function isSeparateFrom(previous: Sum, sum: Sum, { folded, lexicon }: Segmented): boolean {
  return isParallel(sum, previous, folded) && !hasCue(detailWords(lexicon).totals, folded, sum.sentence);
}

/** A page break may have divided the table, so a total closes all rows above it if they come closer to it than its own. */
function rowsUnder(total: Sum, groups: readonly Group[], own: number): number {
  const all =
    groups.length - 1 - groups.findLastIndex(({ list, members }) => list === undefined || !members.some(isPossible));
  const error = (count: number): number => Math.abs(totalOf(groups.slice(-count)) - total.value);
  return all > own && error(all) < error(own) ? all : own;
}

/** What the words before a sum make of it. `none` is a row without words. */
export function labelOf({ start, line }: PrintedSum, { folded, lexicon }: Segmented): 'total' | 'payee' | 'none' {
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

/** The rows count if they add up and the kind of each is known, as they name the payees. Otherwise the total does. */
function settled(sum: Sum, parts: readonly Sum[], { verdict, reason }: Comparison): readonly Sum[] {
  const total = { ...(verdict === 'same' ? sum : doubted(sum)), reason };
  const isExact = reason === 'addsUp';
  const areKnown =
    isExact && parts.every((part) => isListed(part) && (isCounted(part) || (part.kind !== null && !isPossible(part))));
  const haveOwnPayees = parts.every((part) => part.payee && isPossible(part) && !isAgainst(part.wording));
  const areAnswered = parts.every((part) => part.payee?.source === 'model' && !isReceived(part));
  if (isExact && (total.isGiven ? areAnswered : haveOwnPayees) && isCounted(total) && !total.payee)
    return [...parts.map(counted), covered(total, hull(parts))];
  // A total that includes a transfer or a receipt is more than what was spent.
  const isMixed = parts.some((part) => isListed(part) && !isCounted(part) && isAgainst(part.wording));
  const areAllUnknown = isExact && !isCounted(total) && parts.every((part) => isListed(part) && isPossible(part));
  const byParts =
    !isPossible(total) || areAllUnknown || (parts.some(isCounted) && (areKnown || isMixed || !isCounted(total)));
  if (!byParts) return [...parts.map((part) => ({ ...covered(part, total), reason })), total];
  return [...parts, (!isExact && isPossible(total) ? perhapsCovered : covered)(total, hull(parts))];
}

/** "Resolved to pay the bills of £900" beside rows that add up to something else. The sum may be their total. */
export function statedSumAndRows(all: readonly Sum[], { place }: Reading): Sum[] {
  const sums = entriesOf(all);
  const rows = sums.filter((sum) => isListed(sum) && isPossible(sum) && !sum.isProposed);
  // A sum with a payee is no total of grants.
  const mayBeTotal = ({ payee }: Sum): boolean => !payee || !rows.some(({ grant }) => grant);
  const stated = sums.filter((sum) => !isListed(sum) && sum.isOwn && isCounted(sum) && mayBeTotal(sum));
  const [first] = stated;
  if (!first) return [];
  const total = stated.find((sum) => labelOf(sum, place.segmented) === 'total');
  const claim = total ? figuresOf({ value: totalOf(stated) }, 'total') : figuresOf({ value: totalOf(stated) });
  const comparison = tied(claim, figuresOf({ value: totalOf(rows) }), 'parts');
  return rows.map((row) => beside(row, total ?? first, comparison));
}
