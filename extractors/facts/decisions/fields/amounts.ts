// Extracts amounts of money from a decision: value, currency and printed text.
//
//   kr. 4.554,50   ·   1,2 mio. kr.   ·   $36,784.86   ·   £172.14   ·   5.000 kr.   ·   kr. 750,-
import type { Amount } from '../../../../schemas/record.ts';
import { type Lexicon, perLexicon } from '../../../languages/lexicon.ts';
import { fold } from '../../../text/folding.ts';
import type { Span } from '../../../text/span.ts';

interface MoneyPatterns {
  readonly before: RegExp;
  readonly after: RegExp;
  readonly codes: ReadonlyMap<string, string | null>;
  readonly factors: ReadonlyMap<string, number>;
  readonly decimal: ',' | '.';
}

const moneyPatterns = perLexicon(({ language: { decisions, details } }: Lexicon): MoneyPatterns => {
  const signs = [...decisions.currencies, [null, details.sharedSigns] as const];
  const codes = new Map(signs.flatMap(([code, symbols]) => symbols.map((symbol) => [fold(symbol), code] as const)));
  const factors = new Map(Object.entries(decisions.magnitudes).map(([word, factor]) => [fold(word), factor]));
  const symbol = alternatives(codes.keys());
  const factor = alternatives(factors.keys());
  // A dash with a space after it separates a label from its sum.
  const minus = String.raw`(?:-|−\s?)?`;
  const thousands = decisions.decimal === ',' ? "[.,' ]" : "[.,']";
  const digits = String.raw`\d{1,3}(?:${thousands}\d{3}){1,4}(?:[.,]\d{1,2})?|\d{1,12}(?:[.,]\d{1,2})?`;
  return {
    before: new RegExp(
      String.raw`(?<![\p{L}\p{N}])(${symbol})\s{0,2}(${minus}(?:${digits}))(?:,-|\.-)?(?:\s{0,2}(${factor})(?![\p{L}]))?(?![\p{N}%])`,
      'gu',
    ),
    after: new RegExp(
      String.raw`(?<![\p{L}\p{N}.,])(${minus}(?:${digits}))(?:,-|\.-)?\s{0,2}(?:(${factor})\s{0,2})?(${symbol})(?![\p{L}\p{N}])`,
      'gu',
    ),
    codes,
    factors,
    decimal: decisions.decimal,
  };
});

function alternatives(words: Iterable<string>): string {
  return [...words]
    .toSorted((a, b) => b.length - a.length)
    .map((word) => word.replaceAll(/[.*+?^$()|[\]\\{}]/gu, String.raw`\$&`))
    .join('|');
}

/** The currency is null for a sign that several share. */
export interface Money extends Span, Pick<Amount, 'value' | 'currency' | 'verbatim'> {}

/** Given a text as printed, returns its amounts in printed order. */
export function moneyIn(text: string, lexicon: Lexicon): Money[] {
  if (!/\d/u.test(text)) return [];
  const folded = fold(text);
  const matcher = moneyPatterns(lexicon);
  const isInOneParagraph = ({ start, all }: MoneyMatch): boolean =>
    !text.slice(start, start + all.length).includes('\n');
  const found = Array.from(folded.matchAll(matcher.before), (match) => ({
    start: match.index,
    all: match[0],
    symbol: match[1],
    number: match[2],
    factor: match[3],
  })).filter(isInOneParagraph);
  const after = Array.from(folded.matchAll(matcher.after), (match) => ({
    start: match.index,
    all: match[0],
    number: match[1],
    factor: match[2],
    symbol: match[3],
  })).filter(isInOneParagraph);
  const free = after.filter(
    (match) =>
      !found.some(
        (other) => match.start < other.start + other.all.length && other.start < match.start + match.all.length,
      ),
  );
  return [...found, ...free].sort((a, b) => a.start - b.start).flatMap((match) => amountOf(match, text, matcher));
}

interface MoneyMatch {
  readonly start: number;
  readonly all: string;
  readonly symbol: string | undefined;
  readonly number: string | undefined;
  readonly factor: string | undefined;
}

function amountOf(match: MoneyMatch, text: string, matcher: MoneyPatterns): Money[] {
  const { number = '' } = match;
  const factor = matcher.factors.get(match.factor ?? match.symbol ?? '') ?? 1;
  // In "0,865 mio. kr." the three digits are decimals.
  const isFraction = factor > 1 && /^\d{1,3}[.,]\d{3}$/u.test(number) && number.includes(matcher.decimal);
  const value = isFraction ? Number(number.replace(',', '.')) : parseNumber(number.replace('−', '-'), matcher.decimal);
  if (value === null) return [];
  const verbatim = text
    .slice(match.start, match.start + match.all.length)
    .replaceAll(/\s+/gu, ' ')
    .trim();
  return [
    {
      value: Math.round(value * factor * 100) / 100,
      currency: matcher.codes.get(match.symbol ?? '') ?? null,
      verbatim,
      start: match.start + match.all.length - match.all.trimStart().length,
      end: match.start + match.all.length,
    },
  ];
}

/** Parses a printed number. Three digits after either separator are thousands; one or two are decimals. */
export function parseNumber(printed: string, decimal: ',' | '.'): number | null {
  const compact = printed.replaceAll(/[\s']/gu, '');
  const last = /[.,](\d{1,3})$/u.exec(compact);
  const symbols = compact.match(/[.,]/gu) ?? [];
  const mixed = new Set(symbols).size > 1;
  const fraction =
    last?.[1] !== undefined && (last[1].length < 3 || (mixed && compact.at(-4) === decimal)) ? last[1] : null;
  const whole = (fraction === null ? compact : compact.slice(0, -fraction.length - 1)).replaceAll(/[.,]/gu, '');
  const value = Number(fraction === null ? whole : `${whole}.${fraction}`);
  return whole === '' || Number.isNaN(value) ? null : value;
}
