// Reads the rows of a table alike. The tagger judges each row by itself, and so drops some payments and counts some receipts.
//
//   Payments                                   Receipts
//   Mowing                 £40.00   counts     Allotments   £60.00   does not
//   Transfer to reserves  £500.00   does not
//   Resolved to make the payments.
import { sureKind } from '../../../../schemas/decision.ts';
import { hull } from '../../../annotations/spans.ts';
import { resultMatchers } from '../../../parse/decisions/rulings.ts';
import { wordsIn } from '../place.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { mayCount } from './kinds.ts';
import { chooseOffer, listsOffers } from './offer-tables.ts';
import { isBareTable, namesPayments, ownSpans, type Reading, speaksOfPaying, statesOtherSum } from './owners.ts';
import { isListed, isPossible, isSure, type Sum, undecided } from './weights.ts';
import { wordingIn } from './wording.ts';

/** Words of a decision that only approves, such as "Proposed by Ek, seconded by Lund, and all approved". */
const maxBareWords = 20;
/** Characters of a remark in brackets. */
const maxRemarkLength = 80;

/** Given a decision's sums, sets `spent` for the rows of its tables. */
export function alignRows(sums: readonly Sum[], reading: Reading): void {
  if (reading.marked && sums.some(isPossible)) return;
  const tables = [...Map.groupBy(sums.filter(isListed), ({ list }) => list).values()];
  const stated = sums.filter((sum) => sum.isOwn && !isListed(sum));
  for (const table of tables) {
    if (!reading.marked && listsOffers(table, stated, reading)) {
      chooseOffer(table, stated, reading);
      continue;
    }
    const rows = table.filter((row) => !isNoPayment(row, reading));
    const level = levelOf(rows, reading);
    const isOnOtherMatter = !isAbout(table, stated, reading);
    // Without the tagger, and against a model, nothing counts.
    const isUnsure =
      reading.marked ||
      !reading.place.candidates ||
      isOnOtherMatter ||
      table[0]?.head === 'both' ||
      hasException(reading);
    for (const row of table) {
      const spent = Math.max(
        row.spent,
        mayBeOther(row) || !mayCount(row, reading) ? Math.min(level, undecided) : level,
      );
      const isExcluded = row.head === 'receipts' || (level > 0 && !rows.includes(row));
      row.spent = isExcluded ? 0 : isUnsure || isInRemark(row, reading) ? Math.min(spent, undecided) : spent;
    }
  }
}

/** Otherwise the decision only stands near the table, as one on a £50 voucher may. `stated` are its own sums. */
function isAbout(table: readonly Sum[], stated: readonly Sum[], reading: Reading): boolean {
  if (table.some(({ isOwn }) => isOwn)) return table[0]?.head === undefined || !isBareTable(reading);
  if (namesPayments(reading)) return true;
  if (statesOtherSum(stated, table)) return false;
  const { segmented, item, decision } = reading.place;
  const { following, preceding } = detailWords(segmented.lexicon);
  const spans = ownSpans(reading);
  const refers = spans.some(
    (span) => hasCue(following, segmented.folded, span) || hasCue(preceding, segmented.folded, span),
  );
  const spends = table[0]?.head !== 'payments' && wordingIn(spans, segmented) === 'spending';
  // "The council agreed with its committee", after the committee has recommended the payments.
  const ratifies = item.decisions[item.decisions.indexOf(decision) - 1]?.outcome === 'recommended';
  return refers || spends || ratifies || speaksOfPaying(reading) || isBareApproval(table, reading);
}

/** "… be paid, except cheque 12" */
function hasException({ place: { passages, segmented } }: Reading): boolean {
  return passages.some((span) => hasCue(resultMatchers(segmented.lexicon).except, segmented.folded, span));
}

/** The lowest `spent` of a table's payments. */
function levelOf(rows: readonly Sum[], reading: Reading): number {
  const isMostly = (test: (row: Sum) => boolean): boolean => 2 * rows.filter(test).length > rows.length;
  if (isMostly(isSure) || rows[0]?.head === 'payments') return sureKind;
  if (isMostly(isPossible)) return namesPayments(reading) ? sureKind : undecided;
  return rows.some(isSure) || speaksOfPaying(reading) ? undecided : 0;
}

/** A short decision directly above or below the table, which names no other matter. */
function isBareApproval(table: readonly Sum[], { place }: Reading): boolean {
  const { folded, lexicon } = place.segmented;
  const [span, rows] = [hull(place.passages), hull(table.map(({ line }) => line))];
  const words = wordsIn(place, hull([span, rows])) - wordsIn(place, rows);
  return words <= maxBareWords && !hasCue(detailWords(lexicon).substance, folded, span);
}

/** A transfer, or a balance or receipt that stands among the payments. "Fencing (balance)" is a payment. */
function isNoPayment({ wording, line }: Sum, { place: { segmented } }: Reading): boolean {
  if (wording === 'transfer') return true;
  const [cue] = cuesIn(detailWords(segmented.lexicon).tables, segmented.folded, line);
  const lead = segmented.layout.text.slice(line.start, cue?.start);
  return (
    cue?.meaning === 'receipts' &&
    wording !== 'spending' &&
    wording !== 'mixed' &&
    /^\P{L}{0,20}(?:\p{L}{1,20} ){0,2}$/u.test(lead)
  );
}

function mayBeOther({ wording, value }: Sum): boolean {
  return wording === 'income' || wording === 'other' || value < 0;
}

/** "Telephone £65.00 (whole bill £115.00, clerk's share £50.00)" */
function isInRemark({ start, end, head }: Sum, { place: { segmented } }: Reading): boolean {
  const before = segmented.folded.slice(Math.max(0, start - maxRemarkLength), start);
  const after = segmented.folded.slice(end, end + maxRemarkLength);
  return head === 'payments' && /\d\s\(\p{L}[^()]{1,80}$/u.test(before) && /^[^(]{0,80}\)/u.test(after);
}
