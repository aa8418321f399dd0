// Finds the numbers of a text that could be sums of money, and parses their separators.
//
//   4.554,50   ·   36,784.86   ·   12 500:50   ·   1'000   ·   3.500,--
import type { Span } from '#extractors/text/span.ts';

export type DecimalSeparator = ',' | '.';

export interface PrintedNumber extends Span {
  /** With its separators. */
  readonly digits: string;
}

/** In `1944-45 450`, the end of a financial year starts no group of digits. */
const whole = String.raw`(?!(?<=(?:1[89]|20)\d\d[-/])\d\d )\d{1,3}(?<separator>[.,' ])\d{3}(?:\k<separator>\d{3}){0,3}(?!\d)|\d{1,12}`;
/** "$ 1, 868,000", "$ 58, 720.00": another group, or the cents, show that the digits after the space belong to it. */
const withStraySpace = String.raw`(?<=\p{Sc} ?)\d{1,3}(?:(?:, ?| ,)\d{3}){1,3}(?:,\d{3}(?!\d)|(?=\.\d\d(?!\d)))`;
/** A table cell that is broken after the first group of digits: "1⏎207 889". */
const broken = String.raw`(?<=[\t\n])[1-9]\d{0,2}\n(?:\d{3}(?: \d{3}){1,2}|0\d\d)(?!\d)`;
/** "130 000, 00 €" and "1 585 .31 €" have a stray space too. */
const cents = String.raw`[.,]\d{1,3}|:\d\d|, 00(?![.:]\d)|(?<=\d[ .]\d{3})(?:, | [.,])\d\d(?= ?€)`;
const numbers = new RegExp(String.raw`(?<!\d)(?:${withStraySpace}|${broken}|${whole})(?:(?:${cents})(?!\d))?`, 'gu');

/** Leaves out the parts of a date, a fraction or a number with misplaced separators: "1.3.2024", "1/2", "1,00,000". */
export function printedNumbers(text: string): PrintedNumber[] {
  return Array.from(text.matchAll(numbers), ({ 0: digits, index: start }) => ({
    digits,
    start,
    end: start + digits.length,
  })).filter(
    ({ start, end }) =>
      !/\p{N}[.,:/]?$/u.test(text.slice(Math.max(0, start - 2), start)) &&
      !/^(?:[.,:/]?\p{N}|%| \d\/\d)/u.test(text.slice(end, end + 4)),
  );
}

/** Three digits after either separator are thousands; one or two are decimals. */
export function parseNumber(printed: string, decimal: DecimalSeparator): number | null {
  const compact = printed.replaceAll(/[\s']/gu, '').replace(':', decimal);
  const last = /[.,](\d{1,3})$/u.exec(compact);
  const symbols = compact.match(/[.,]/gu) ?? [];
  const mixed = new Set(symbols).size > 1;
  const fraction = last?.[1] !== undefined && (last[1].length < 3 || mixed) ? last[1] : null;
  const units = (fraction === null ? compact : compact.slice(0, -fraction.length - 1)).replaceAll(/[.,]/gu, '');
  const value = Number(fraction === null ? units : `${units}.${fraction}`);
  return units === '' || Number.isNaN(value) ? null : value;
}

/** The value of a sum's digits, before its magnitude. Null where three digits could be thousands or decimals. */
export function parseSum(digits: string, decimal: DecimalSeparator, hasMagnitude: boolean): number | null {
  if (!/^\d{1,3}[.,]\d{3}$/u.test(digits)) return parseNumber(digits, decimal);
  // "0,865 mio. kr."
  if (digits.startsWith('0') || (hasMagnitude && digits.includes(decimal))) return Number(digits.replace(',', '.'));
  // "$3.459" is a price per gallon or a foreigner's thousands; "€5.000" can only be the latter.
  return decimal === '.' && digits.includes('.') && !digits.endsWith('00') ? null : parseNumber(digits, decimal);
}
