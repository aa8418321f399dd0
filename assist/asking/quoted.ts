// The figures that a reader can check in a quote without opening its page.
import type { FoundQuote } from '#catalogue/citations/quotes.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { type Figure, figuresIn, inDigits, plainNumber } from './figures.ts';

/** "Cllr A. van Ek". A label, as in "Nays:", is no part of one. */
const name = String.raw`\p{Lu}[\p{L}'’-]{0,40}(?:\.? (?:\p{Ll}{2,3} (?=\p{Lu})){0,2}\p{Lu}[\p{L}'’-]{0,40}){0,5}(?![\p{L}'’:-])`;
const names = new RegExp(String.raw`(?:(: ?)|(?<!\p{L}))${name}(?:, ${name}){0,99}`, 'gu');

/** "Ayes: Holm, Lind and Berg. Nays: Ek" → 3 and 1. */
function namesCounted(sentence: string, { lexicon }: FoundQuote): number[] {
  const and = lexicon.language.general.and.map(RegExp.escape).join('|');
  const listed = sentence.replaceAll(/ \([^()]{1,60}\)/g, '').replaceAll(new RegExp(`,? (?:${and}) |; `, 'gu'), ', ');
  return Array.from(listed.matchAll(names), ([list, label]) => {
    const count = list.split(', ').length;
    return label || count > 1 ? count : [];
  }).flat();
}

/** Those of its sentence, its item's title and its body, in digits or in words, and the lengths of its lists of names. */
export function quotedFigures(found: FoundQuote): Figure[] {
  const { before, quote, after, title, body, organization } = found.citation;
  const sentence = inDigits(before + quote + after, found.lexicon);
  return [
    ...figuresIn([sentence, inDigits(title ?? '', found.lexicon), body, organization].join('\n')),
    ...namesCounted(sentence, found).map((value) => ({ value, unit: plainNumber })),
  ];
}

const itemWords = lexicons.flatMap(({ language }) => language.items.words.map(RegExp.escape)).join('|');

/** Takes out the numbers of the quoted items. A short one must follow a word such as "item", or it could be a count. */
export function withoutItemNumbers(text: string, quotes: readonly FoundQuote[]): string {
  const numbers = new Set(quotes.flatMap(({ number }) => /\d(?:.{0,40}\d)?/.exec(number ?? '') ?? []));
  return [...numbers].reduce((rest, number) => {
    const lead = /^\d{1,2}$/.test(number)
      ? String.raw`(?<=(?:(?<!\p{L})(?:${itemWords})\p{L}{0,2}|#) ?)`
      : String.raw`(?<![\d\p{Sc}][.,]?)`;
    return rest.replaceAll(new RegExp(String.raw`${lead}${RegExp.escape(number)}(?![.,]?\d)`, 'giu'), '');
  }, text);
}
