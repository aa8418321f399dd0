// Reads the rows of a table alike. The tagger judges each row by itself, and so drops some payments and counts some receipts.
//
//   Payments                                   Receipts
//   Mowing                 £40.00   counts     Allotments   £60.00   does not
//   Transfer to reserves  £500.00   does not
//   Resolved to make the payments.
import { hull } from '#extractors/annotations/spans.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { wordsIn } from '../place.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { tablesAmong } from './lists.ts';
import { listsOffers, statedAmong } from './offer-tables.ts';
import { isBareTable, namesPayments, ownSpans, type Reading, speaksOfPaying, statesOtherSum } from './owners.ts';
import { counted, doubted, isCounted, isPossible, notSpent, type Sum, unknown } from './states.ts';
import { wordingIn } from './wording.ts';

/** Words of a decision that only approves, such as "Proposed by Ek, seconded by Lund, and all approved". */
const maxBareWords = 20;

function paymentTables(sums: readonly Sum[], reading: Reading): Sum[][] {
  return tablesAmong(sums).filter((table) => !listsOffers(table, statedAmong(sums), reading));
}

export function rowsAreAlike(sums: readonly Sum[], reading: Reading): Sum[] {
  if (reading.marked && sums.some(isPossible)) return [];
  // Without the tagger, and against a model, nothing counts.
  const mayCount = !reading.marked && reading.place.candidates !== undefined;
  return paymentTables(sums, reading).flatMap((table) => {
    const rows = table.filter((row) => !isNoPayment(row, reading));
    const state = commonState(rows, reading);
    return table.map((row) => {
      if (row.head === 'receipts' || (state && !rows.includes(row))) return notSpent(row);
      if (!state || isCounted(row)) return row;
      return state === 'counted' && mayCount && !mayBeOther(row) ? counted(row) : unknown(row);
    });
  });
}

export function tableNeedsApproval(sums: readonly Sum[], reading: Reading): Sum[] {
  if (reading.marked) return [];
  return paymentTables(sums, reading)
    .filter(
      (table) => table[0]?.head === 'both' || hasException(reading) || !isAbout(table, statedAmong(sums), reading),
    )
    .flatMap((table) => table.map(doubted));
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

/** The state that all payments of a table have at least, if any. */
function commonState(rows: readonly Sum[], reading: Reading): 'counted' | 'unknown' | undefined {
  const isMostly = (test: (row: Sum) => boolean): boolean => 2 * rows.filter(test).length > rows.length;
  if (isMostly((row) => isCounted(row) && row.wording !== 'doubtful') || rows[0]?.head === 'payments') return 'counted';
  if (isMostly(isPossible))
    return namesPayments(reading) || isMostly(({ payee }) => payee?.source === 'row') ? 'counted' : 'unknown';
  return rows.some(isCounted) || speaksOfPaying(reading) ? 'unknown' : undefined;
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
