// Reads the list of payments next to a decision that approves them without naming a sum.
//
//   Grass cutting    450.00   90.00   540.00
//   Clerk's salary                    £89.95
//   Resolved that the payments be approved.

import { hull } from '../../annotations/spans.ts';
import { type Money, moneyIn } from '../../parse/amounts/amounts.ts';
import { parseNumber } from '../../parse/amounts/printed-numbers.ts';
import type { Span } from '../../text/span.ts';
import type { FoundAmount } from './amount-kinds.ts';
import { isCarried, type Place, paragraphsOf, surroundings, wordsIn } from './place.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/** Words of a row; a longer paragraph is prose. */
const maxRowWords = 22;
/** Paragraphs without a sum, such as column heads, that may stand between the decision and its list or within the list. */
const maxSkipped = 2;
/** By which a total may differ from the sum of its parts, for rounding. */
const tolerance = 0.011;

export function listedPayments(place: Place): FoundAmount[] {
  const { decision, passages, segmented } = place;
  const { payments } = detailWords(segmented.lexicon);
  if (!isCarried(decision.outcome) || !hasCue(payments, segmented.folded, hull(passages))) return [];
  const { before, after } = surroundings(place);
  const below = rowsIn(paragraphsOf(place, after), place);
  const rows = below.length > 0 ? below : rowsIn(paragraphsOf(place, before).reverse(), place).reverse();
  const isTotal = (row: Money, i: number): boolean => addingUpTo(row.value, rows.slice(0, i).reverse()).length > 0;
  return rows.map((row, i) => ({ ...row, offset: 0, isListed: true, kind: isTotal(row, i) ? 'other' : 'expenditure' }));
}

/** The first rows, up to prose or to a line about income or balances. */
function rowsIn(paragraphs: readonly Span[], place: Place): Money[] {
  const { folded, lexicon } = place.segmented;
  const rows: Money[] = [];
  let skipped = 0;
  for (const paragraph of paragraphs) {
    const money = wordsIn(place, paragraph) <= maxRowWords ? lastSum(paragraph, place) : undefined;
    const [cue] = cuesIn(detailWords(lexicon).amounts, folded, paragraph);
    const isOther = cue?.meaning === 'income' || cue?.meaning === 'other';
    skipped = money ? 0 : skipped + 1;
    if (isOther || skipped > maxSkipped) break;
    if (money) rows.push(money);
  }
  return rows;
}

/** The last column of a table is the gross sum, and often has no currency sign. */
function lastSum({ start, end }: Span, { segmented: { layout, lexicon } }: Place): Money | undefined {
  const row = layout.text.slice(start, end);
  const signed = moneyIn(row, lexicon)
    .filter((money) => !/\([^()]{0,40}$/u.test(row.slice(0, money.start)))
    .at(-1);
  const bare = /(?<=\s)\d{1,7}(?:[.,]\d{3}){0,2}[.,]\d\d$/u.exec(row);
  if (signed && (!bare || signed.end > bare.index))
    return { ...signed, start: start + signed.start, end: start + signed.end };
  const value = bare && parseNumber(bare[0], lexicon.language.decisions.decimal);
  if (!bare || !value) return undefined;
  const currencies = new Set(moneyIn(layout.text, lexicon).map(({ currency }) => currency));
  const [currency = null] = currencies.size === 1 ? currencies : [];
  return { value, currency, verbatim: bare[0], start: start + bare.index, end };
}

/** The first two or more of the amounts, if they add up to the total. */
export function addingUpTo<Sum extends { readonly value: number }>(total: number, amounts: readonly Sum[]): Sum[] {
  let sum = 0;
  for (const [i, { value }] of amounts.entries()) {
    sum += value;
    if (i > 0 && Math.abs(sum - total) < tolerance) return amounts.slice(0, i + 1);
  }
  return [];
}
