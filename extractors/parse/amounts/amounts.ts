// Extracts amounts of money from a decision: value, currency and printed text. An ambiguous number gives no amount.
//
//   kr. 4.554,50   ·   1,2 mio. kr.   ·   $2.5MM   ·   £12 500   ·   12 500:50 kr   ·   3.500,-- Euro   ·   850€40

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Amount } from '#schemas/record.ts';
import { type MoneyWords, moneyWords } from './money-words.ts';
import { type PrintedNumber, parseSum, printedNumbers } from './printed-numbers.ts';

/** The currency is null for a sign that several share. */
export interface Money extends Span, Pick<Amount, 'value' | 'currency' | 'verbatim'> {}

/** A number with the currency sign on one side of it. */
interface Signed extends Span {
  readonly number: PrintedNumber;
  readonly sign: string;
  /** The white space next to the sign. */
  readonly gap: string;
  readonly factor?: string | undefined;
  readonly cents?: string | undefined;
  readonly isAmbiguous?: boolean;
}

interface Source {
  readonly text: string;
  /** Folded, but with the tabs and line breaks. */
  readonly folded: string;
  readonly words: MoneyWords;
}

/** Characters on each side of a number that hold its sign and magnitude. */
const reach = 40;
/** A magnitude after so large a figure is a typing error: "$36,200,000 million". */
const minFullFigure = 1e6;

/** Given a text as printed, returns its amounts in printed order. */
export function moneyIn(text: string, lexicon: Lexicon): Money[] {
  if (!/\d/u.test(text)) return [];
  const spaced = fold(text).replaceAll(/[^\S ]/gu, ' ');
  const folded = text.replaceAll(/[^\t\n]{1,1000}/g, ({ length }, at: number) => spaced.slice(at, at + length));
  const source = { text, folded, words: moneyWords(lexicon) };
  const numbers = printedNumbers(folded);
  const sums: Signed[] = [];
  for (const [i, number] of numbers.entries()) {
    const taken = sums.at(-1)?.end ?? 0;
    if (number.start < taken) continue;
    const before = withSignBefore(number, source);
    const sum = before && before.start >= taken ? before : uncontested(number, numbers[i + 1], source);
    if (sum) sums.push(sum);
  }
  return sums.flatMap((sum) => moneyOf(sum, source));
}

/** All numbers of a text, read as sums without a currency. */
export function figuresIn(text: string, lexicon: Lexicon): Money[] {
  return printedNumbers(text).flatMap(({ digits, start, end }) => {
    const value = parseSum(digits, moneyWords(lexicon).decimal, false);
    return value ? { value, currency: null, verbatim: digits, start, end } : [];
  });
}

function withSignBefore(printed: PrintedNumber, source: Source): Signed | null {
  const { text, folded, words } = source;
  const match = words.signBefore.exec(folded.slice(Math.max(0, printed.start - reach), printed.start));
  if (!match) return null;
  const { sign = '', gap = '' } = match.groups ?? {};
  const number = withoutCount(printed, source);
  const after = folded.slice(number.end, number.end + reach);
  const ending = words.ending.exec(after);
  const { factor } = ending?.groups ?? {};
  // A currency's name before one digit is no sum: "Euro 6" is an emission class.
  if (/^\p{L}{4}/u.test(sign) && /^[1-7]$/u.test(number.digits) && !ending?.[0]) return null;
  const start = printed.start - match[0].length;
  // "-£120" in a cell of its own. After a space, the dash may only set the sum off from its label.
  const hasMinus = /\t-$|−$/u.test(folded.slice(Math.max(0, start - 2), start));
  const sum = { number, sign, gap, start: start - Number(hasMinus), end: number.end };
  // In "£20.00 M Smith" the letter is an initial, in "$2.5 M" a magnitude, and in "£20 M Smith" either.
  const mayBeInitial = factor?.length === 1 && /^ \p{Lu}\.? \p{Lu}/u.test(text.slice(number.end, number.end + 5));
  if (mayBeInitial && !/[.,]\d$/u.test(number.digits)) return { ...sum, isAmbiguous: /^\d{1,3}$/u.test(number.digits) };
  const isAmbiguous = factor === undefined && isUnclear(number, after, words);
  return { ...sum, factor, isAmbiguous, end: number.end + (ending?.[0].length ?? 0) };
}

/** "£40 100 times": in English, the digits after a space may be a number of their own. */
function withoutCount(number: PrintedNumber, { folded, words }: Source): PrintedNumber {
  const isCount = words.repetition.test(folded.slice(number.end, number.end + reach));
  return isCount && / \d{3}$/u.test(number.digits)
    ? { ...number, digits: number.digits.slice(0, -4), end: number.end - 4 }
    : number;
}

/** True if the text after a number may or may not belong to it. */
function isUnclear({ digits }: PrintedNumber, after: string, words: MoneyWords): boolean {
  if (/^\d{1,3}(?:[.,]\d)?$/u.test(digits) && words.range.test(after)) return true;
  // "$12, 500" and "kr. 250. 000" may have a stray space.
  if (!digits.includes(' ') && /^(?:\d\d?(?:, | ,)\d{3}|(?:\d{1,3}[.,]){1,3} 000)(?!\d)/u.test(digits + after))
    return true;
  if (words.decimal !== '.') return false;
  // "£3 10s. 6d."
  if (/^\.? \d\d?[sd](?!\p{L})/u.test(after)) return true;
  // "£120 345" at the end of a row may be a sum and a cheque number.
  return /^\d{1,3} \d(?!00)\d\d$/u.test(digits) && /^(?:[\t\n]|$)/u.test(after);
}

function withSignAfter(number: PrintedNumber, { folded, words }: Source): Signed | null {
  const match = words.signAfter.exec(folded.slice(number.end, number.end + reach));
  const before = folded.slice(Math.max(0, number.start - reach), number.start);
  if (!match || /[\p{L}.,]$/u.test(before)) return null;
  const { sign = '', gap = '', factor } = match.groups ?? {};
  const start = number.start - (/(?<![\p{L}\p{N}.,])(?:-|− ?)$/u.exec(before)?.[0].length ?? 0);
  const end = number.end + match[0].length;
  // Below a number that is alone in its line, three digits may be the rest of that number.
  const mayBeRest = /[\t\n]\d{1,3}\n$/u.test(before) && /^\d{3}(?:[.,]\d\d)?$/u.test(number.digits);
  const isAmbiguous = mayBeRest || words.larger.test(before);
  const sum = { number, sign, gap, factor, start, end, isAmbiguous };
  const isWhole = factor === undefined && words.factorOf(sign) === 1 && !/[.,:]\d\d?$/u.test(number.digits);
  const cents = isWhole ? words.cents.exec(folded.slice(end, end + reach)) : null;
  // In "2 €40" the sign belongs to the second number.
  if (!cents || (cents[1] !== undefined && gap !== '')) return sum;
  return { ...sum, cents: cents[1] ?? cents[2], end: end + cents[0].length };
}

/** The number with the sign after it, unless that belongs to the next number: "500 kr. 3 gange", "i 2024 kr. 500". */
function uncontested(number: PrintedNumber, next: PrintedNumber | undefined, source: Source): Signed | null {
  const own = withSignAfter(number, source);
  const rival = own && next && own.cents === undefined ? withSignBefore(next, source) : null;
  if (!own || !rival || rival.start >= own.end) return own;
  const hasOwnSign = withSignAfter(rival.number, source) !== null;
  const lead = signClaim(own) - signClaim(rival) + (hasOwnSign ? 3 : 0);
  // "850 € 40" may have cents.
  const mayHaveCents = !hasOwnSign && own.sign === '€' && rival.gap === ' ' && /^\d\d$/u.test(rival.number.digits);
  if (lead < 0) return null;
  return lead === 0 || mayHaveCents ? { ...own, isAmbiguous: true } : own;
}

/** How much speaks for a number being the sum of a sign between two numbers. Only the order of the results matters. */
function signClaim({ number: { digits }, gap, factor }: Signed): number {
  const nearness = gap === '' ? 4 : gap.includes('\t') ? -4 : 0;
  if (factor !== undefined || /\D/u.test(digits)) return nearness + 2;
  if (/^(?:19|20)\d\d$/u.test(digits)) return nearness - (digits === '2000' ? 0 : 4);
  return nearness + (digits.length > 2 ? 1 : 0);
}

function moneyOf({ number, sign, start, end, ...sum }: Signed, { text, folded, words }: Source): Money[] {
  const factor = words.factorOf(sum.factor ?? sign);
  const units = sum.isAmbiguous ? null : parseSum(number.digits, words.decimal, factor > 1);
  if (units === null || (factor > 1 && units >= minFullFigure)) return [];
  const value = Math.round((units * factor + Number(sum.cents ?? 0) / 100) * 1000) / 1000;
  const isNegative = value > 0 && /^[-−]|(?:-|− ?)$/u.test(folded.slice(start, number.start));
  const verbatim = text.slice(start, end).replaceAll(/\s+/gu, ' ');
  return [{ value: isNegative ? -value : value, currency: words.codes.get(sign) ?? null, verbatim, start, end }];
}
