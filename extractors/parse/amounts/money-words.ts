// Compiles a language's currency signs and magnitudes into patterns for the text on each side of a number.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';

export const moneyWords = perLexicon(({ language: { decisions, details } }: Lexicon) => {
  const signs = [...decisions.currencies, [null, details.sharedSigns] as const];
  const codes = new Map(signs.flatMap(([code, symbols]) => symbols.map((symbol) => [fold(symbol), code] as const)));
  const factors = new Map(Object.entries(decisions.magnitudes).map(([word, factor]) => [fold(word), factor]));
  const sign = `(?<sign>${alternatives(codes.keys())})`;
  const factor = `(?<factor>${alternatives(factors.keys())})`;
  const noCents = '(?:[.,:] ?[-=]{1,3})?';
  const gap = String.raw`(?<gap>[ \t]{0,2})`;
  return {
    codes,
    decimal: decisions.decimal,
    /** Of a magnitude, or of a sign that includes one: "tkr", "mio. kr.". */
    factorOf: (word: string): number => factors.get(word) ?? factors.get(/^\p{L}{1,12}/u.exec(word)?.[0] ?? '') ?? 1,
    /** A dash with a space after it separates a label from its sum, and is no minus. */
    signBefore: new RegExp(String.raw`(?<![\p{L}\p{N}])${sign}${gap}(?:-|− ?)?$`, 'u'),
    /** What follows the number of a sign before it. */
    ending: new RegExp(String.raw`^${noCents}(?:(?: {1,2}|-)?${factor}(?![\p{L}\p{N}]))?`, 'u'),
    signAfter: new RegExp(
      String.raw`^${noCents}(?: {0,2}${factor}(?: (?:${alternatives(details.magnitudeLinks)}))?)?${gap}${sign}(?!\p{L})`,
      'u',
    ),
    /** "850€40", "12 kr. 50 øre" */
    cents: new RegExp(String.raw`^(?:(\d\d)(?![.,]?\d)| (\d\d?) ?(?:${alternatives(details.cents)})(?!\p{L}))`, 'u'),
    repetition: new RegExp(String.raw`^ (?:${alternatives(details.repetitions)})(?!\p{L})`, 'u'),
    /** "$2-3 million": the magnitude may belong to both numbers. */
    range: new RegExp(String.raw`^(?: ?- ?| \p{L}{1,3} )\d{1,3}(?:[.,]\d{1,3})? ?${factor}(?!\p{L})`, 'u'),
    /** "2 millions 500 000 euros": the number is only the rest of a sum. */
    larger: new RegExp(String.raw`\d ?${factor} $`, 'u'),
  };
});

export type MoneyWords = ReturnType<typeof moneyWords>;

/** Matches nothing if there are no words. */
function alternatives(words: Iterable<string>): string {
  const pattern = [...words]
    .toSorted((a, b) => b.length - a.length)
    .map((word) => word.replaceAll(/[.*+?^$()|[\]\\{}]/gu, String.raw`\$&`))
    .join('|');
  return pattern || '(?!)';
}
