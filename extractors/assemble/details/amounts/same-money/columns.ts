// Pairs the cells of a table row with the one that is paid.

import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import { maxWithTax } from '#extractors/assemble/same/in-decision.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { tolerance, totalOf } from '../arithmetic.ts';
import { isListed } from '../lists.ts';
import type { Reading } from '../owners.ts';
import { isCounted, isPossible, perhapsCovered, type Sum, standingFor } from '../states.ts';
import { figuresOf, tied, tiedTo } from './claims.ts';

/** Characters between a price and its tax. */
const maxTaxLabel = 16;

/**
 * Of the sums side by side in a row, one is paid. A total may also stand beside the last payment.
 *
 *     Mowing    450.00   90.00   540.00          Mowing    £40.00
 *                                ^^^^^^          Printing   £9.50   £49.50
 */
export function paymentAndOtherCells(sums: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  const rows: Sum[][] = [];
  for (const sum of sums) {
    const row = rows.at(-1);
    if (row && continuesRow(row, sum, segmented)) row.push(sum);
    else rows.push([sum]);
  }
  return rows.flatMap((row, i) => {
    const last = row.at(-1);
    if (!last || row.length === 1) return [];
    const above = rows.slice(0, i).filter(([first]) => isListed(last) && first?.list === last.list);
    const endsList =
      rows[i + 1]?.[0]?.list !== last.list && 2 * above.filter(({ length }) => length > 1).length < above.length;
    const listed = totalOf([...above.flat(), ...row.slice(0, -1)]);
    const { verdict } = tied(figuresOf(last), figuresOf({ value: listed }), 'parts');
    const isTotal = endsList
      ? verdict !== 'different' || last.value >= 2 * totalOf(row.slice(0, -1))
      : above.length > 0 && verdict === 'same';
    const gross = row.find(({ value }) => row.length > 2 && Math.abs(2 * value - totalOf(row)) < tolerance);
    // Beside a payment stands its tax, and beside a grant what was asked for.
    const largest = last.head === 'payments' ? row.reduce((a, b) => (b.value >= a.value ? b : a)) : undefined;
    const paid = (isTotal ? row.at(-2) : (gross ?? largest ?? row.findLast(isCounted))) ?? last;
    // A row may have been missed.
    const exceedsRows = isTotal && last.value > listed + tolerance && row.some(isPossible);
    return row.map((sum) => {
      if (sum === paid) return standingFor(sum, row);
      return sum === last && exceedsRows ? perhapsCovered(sum, paid) : tiedTo(sum, paid, 'cell');
    });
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
  const isTax = sum.value <= (maxWithTax - 1) * totalOf(row) && hasCue(detailWords(lexicon).tax, folded, span);
  return isTax || (row.length > 1 && Math.abs(totalOf(row) - sum.value) < tolerance);
}
