// Compares the figures of a statement with those of its sources, however each of them writes a number.
//
//   $1.2 million = 1,200,000 = 1,2 mio. dollars      ≠ $1.2 billion, €1.2 million, 1.2, 1.2%
//   4 March = March 4th = 2019-03-04                 ≠ 4 April, 3, 4
import { lexicons } from '#extractors/languages/languages.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { spelledNumbers } from '#extractors/text/number-words.ts';

export interface Figure {
  /** Multiplied by its magnitude, and without its sign. A day of the year is negative, so that it equals no count. */
  readonly value: number;
  /** Without one, it fits any. */
  readonly unit?: string | undefined;
}

/** The unit of a figure that supports no sum or percentage. */
export const plainNumber = 'none';

/** Digits with their separators. A space separates only groups of thousands. */
const digits = /\d+(?:[.,'’]\d+|[ \u00a0\u202f]\d{3}(?!\d))*/g;
const wellFormed = /^(\d{1,3}(?:\D\d{3})+|\d+)(?:[.,](\d+))?$/;

/** Currencies that share a sign are one unit. */
const units = Object.entries({
  percent: '%|per ?cent|pro[csz]ent\\p{L}{0,3}|pct|pour cent|por ci?ento',
  dollar: '\\$|usd|cad|aud|nzd|d[oó]ll?ar\\p{L}{0,2}',
  pound: '£|gbp|pounds?|pund|pfund',
  euro: '€|t?eur|euro[as]?',
  krone: '[tm]?kr|dkk|nok|sek|kron[aeo]r?',
}).map(([unit, words]) => ({
  unit,
  before: new RegExp(`(?<!\\d ?|\\p{L})(?:${words})\\.?\\s?$`, 'u'),
  after: new RegExp(`^(?:[.,]-)?\\s?(?:de |d')?(?:${words})(?!\\p{L}|\\d)`, 'u'),
}));

/** Of all languages, since a statement is in that of the question. The longest words come first. */
const magnitudes = lexicons
  .flatMap(({ language }) => Object.entries(language.decisions.magnitudes))
  .sort(([one], [other]) => other.length - one.length);
/** Without a currency, an abbreviation as short as this may be another unit: "12 m". */
const maxAmbiguous = 2;
/** Characters beside a number that may hold its magnitude or unit. */
const reach = 40;

/** Without its sign, and by default only without the error of adding fractions. */
export const rounded = (value: number, decimals = 4): number => Number(Math.abs(value).toFixed(decimals));

/** `1.250` may be a thousand and more, or one and a quarter. Empty for a date such as `4.3.2019`. */
function valuesOf(printed: string): number[] {
  const [, whole, decimals = '0'] = wellFormed.exec(printed) ?? [];
  if (whole === undefined) return [];
  const other = /^\d+[.,]\d+$/.test(printed) && !printed.endsWith('000') ? [Number(printed.replace(',', '.'))] : [];
  return [Number(`${whole.replaceAll(/\D/g, '')}.${decimals}`), ...other];
}

/** The parts of a date, a time or figures that stand side by side. Those of one amount are no figures. */
const partsOf = (printed: string): string[] =>
  /\s/.test(printed)
    ? printed.split(/\s/)
    : /^\d{1,2}(?:[.,]\d{1,2})+(?:\.\d{4})?$/.test(printed) || !wellFormed.test(printed)
      ? printed.split(/\D/)
      : [];

interface Printed {
  /** With its magnitude. */
  readonly text: string;
  /** What it may mean as a whole. */
  readonly readings: readonly Figure[];
  readonly parts: readonly string[];
  /** Of a date: its day, which a source may print alone, as in "the 4th". */
  readonly day?: Figure;
}

const numberWords = new Map(lexicons.flatMap(({ language }) => Object.entries(language.general.numberWords)));

/** "two billion" → "2 billion". Without a magnitude, a number word is too often another word. */
const withDigits = (text: string): string =>
  text.replace(/(?<![\p{L}-])\p{L}{2,20}(?= (\p{L}{5,20}))/gu, (word, next: string) => {
    const value = numberWords.get(word.toLowerCase());
    return value && magnitudes.some(([each]) => each === next.toLowerCase()) ? String(value) : word;
  });

/** "three" → "3" in a text of that language. Below `least`, the words are left, since they are also articles and denials. */
export const inDigits = (text: string, { numbers }: Lexicon, least = 0): string =>
  spelledNumbers(fold(text), numbers).reduceRight((rest, { start, end, value }) => {
    // "5 mil euros", "5 pour cent"
    const isUnit = value >= 100 && /(?:\d|\bpou?r)\s$/.test(text.slice(Math.max(0, start - reach), start));
    return value < least || isUnit ? rest : rest.slice(0, start) + value + rest.slice(end);
  }, text);

/** A short word that makes no day of the number before it: "3-2 on March 4", and "2 out of 5", with a Portuguese month. */
const wordAfterCount = /(?<=\d\s)(?!(?:of|de|ma[ij]|mei)\b)\p{Ll}{2,3}(?![\p{L}.]|\s\d{4})/gu;

/** "£30 March rent", "in March 1,200 came", "set out 3 options". */
const isNoDate = (text: string, start: number, end: number): boolean =>
  /(?:\d[.,]|\p{Sc}\s?)\d$/u.test(text.slice(Math.max(0, start - 2), start + 1)) ||
  /^\d(?:[.,]\d|\s?%)/.test(text.slice(end - 1, end + 2)) ||
  /^\p{Ll}{3,9}\.?\s{1,2}\d/u.test(text.slice(start, end));

/** The dates in any language, and then the numbers, which include their years. */
function printedIn(written: string): Printed[] {
  let text = withDigits(written);
  const folded = fold(text.replaceAll(wordAfterCount, (word) => ';'.repeat(word.length)));
  const dates = lexicons
    .flatMap(({ calendar }) => findDates(folded, calendar))
    .filter(({ start, end }) => !isNoDate(text, start, end))
    .sort((one, other) => other.end - one.end);
  const days = Array.from(Map.groupBy(dates, ({ start }) => start).values()).flatMap((same) =>
    same.slice(0, 1).map(({ start, end, day, year }): Printed => {
      const printed = text.slice(start, end);
      text = text.slice(0, start) + String(year ?? '').padEnd(end - start, ';') + text.slice(end);
      const values = same.flatMap((one) => [
        100 * one.month + one.day,
        ...(one.ambiguous ? [100 * one.day + one.month] : []),
      ]);
      return {
        text: printed,
        readings: [...new Set(values)].map((value) => ({ value: -value })),
        parts: [],
        day: { value: day },
      };
    }),
  );
  return [...days, ...numbersIn(text)];
}

function numbersIn(text: string): Printed[] {
  return Array.from(text.matchAll(digits), ({ 0: printed, index }) => {
    const end = index + printed.length;
    const before = text.slice(Math.max(0, index - reach), index).toLowerCase();
    const after = text.slice(end, end + reach).toLowerCase();
    const next = after.replace(/^[\s-]/u, '');
    const [word = ''] =
      magnitudes.find(([each]) => next.startsWith(each) && !/[\p{L}\d]/u.test(next.charAt(each.length))) ?? [];
    const rests = [after, next.slice(word.length)];
    const { unit } =
      units.find((each) => each.before.test(before)) ??
      units.find((each) => rests.some((rest) => each.after.test(rest))) ??
      {};
    const factors = new Set(magnitudes.flatMap(([each, factor]) => (each === word ? factor : [])));
    if (word === '' || (!unit && word.length <= maxAmbiguous)) factors.add(1);
    return {
      text: `${printed} ${word}`.trim(),
      readings: valuesOf(printed).flatMap((value) =>
        Array.from(factors, (factor) => ({ value: rounded(value * factor), unit })),
      ),
      parts: factors.has(1) && !(unit && wellFormed.test(printed) && !/\s/.test(printed)) ? partsOf(printed) : [],
    };
  });
}

const plain = (printed: string): Figure[] => valuesOf(printed).map((value) => ({ value: rounded(value) }));

/** Every figure that the text may mean, as often as it is printed. */
export function figuresIn(text: string): Figure[] {
  return printedIn(text).flatMap(({ readings, parts }) => [...readings, ...parts.flatMap(plain)]);
}

export function isAmong(figures: readonly Figure[], { value, unit }: Figure): boolean {
  return figures.some((other) => other.value === value && (!unit || !other.unit || other.unit === unit));
}

/** The figures of a statement, as it writes them, that are not known. */
export function unknownFigures(text: string, isKnown: (figure: Figure) => boolean): string[] {
  return printedIn(text).flatMap(({ text: printed, readings, parts, day }) => {
    if (day && isKnown(day)) return [];
    const isDivisible = parts.length > 0 && !/\s000|^\d+[.,]\d+$/.test(printed);
    return readings.some(isKnown) || (isDivisible && parts.every((part) => plain(part).some(isKnown))) ? [] : printed;
  });
}
