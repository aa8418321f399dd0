// Finds the addresses of homes: "Kirkebakken 14", "14 Church Lane", "3, rue des Lilas", "calle Mayor, 5", "flat 4".
import { byStart, disjoint } from '#extractors/annotations/spans.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { privacyMatchers } from './privacy-matchers.ts';

export interface Address extends Span {
  /** False for "flat 4", whose words may mean something else in another place. */
  readonly hasStreet: boolean;
}

const word = String.raw`\p{Lu}[\p{L}'’-]{1,30}`;
const number = String.raw`\d{1,4}(?: ?[A-H]|[a-h])?(?![\p{L}\d]|[.,:/]\d)`;
const numberAfter = String.raw`,? (?:[Nn](?:r\.?|\.?[º°]|úmero) ?)?(?!(?:19|20)\d\d)${number}`;
/** "des Lilas", "de la Paz", "d'Alsace". */
const streetName = `(?: (?:d[aeou]s? |del |l[ae]s? |los ){0,2}(?:[dl]['’])?${word}){1,4}`;
/** Any street, directly after its resident: "Karen Holm, Solsikken 4". */
const afterPerson = new RegExp(String.raw`^(?:,|,? \p{Ll}{1,8}) \(?((?:${word} ){1,2}${number})`, 'u');

const patternsOf = perLexicon(({ language: { privacy } }): RegExp[] => {
  const spellings = (words: readonly string[]): string =>
    words
      .flatMap((each) => [each, each.toUpperCase(), each.charAt(0).toUpperCase() + each.slice(1)])
      .map(RegExp.escape)
      .join('|');
  const street = `(?:${spellings(privacy.streets)})`;
  const endings = spellings(privacy.streetEndings);
  const forms = endings
    ? [`${word}(?:${endings})${numberAfter}`, `${word} ${street}${numberAfter}`]
    : [
        `${number}(?: bis| ter)?,? ${street}${streetName}`,
        String.raw`${number},? (?:(?:${word}|\p{Lu}\.|\d{1,3}\p{Ll}{2}) ){1,3}${street}(?!\p{L})`,
        `${street}${streetName}${numberAfter}`,
      ];
  return forms.map((form) => new RegExp(String.raw`(?<![\p{L}\d])${form}`, 'gu'));
});

/** In printed order. `people` are the names and the words such as "tenant" in the sentence. */
export function homeAddressesIn(text: string, sentence: Span, people: readonly Span[], lexicon: Lexicon): Address[] {
  const printed = sliceOf(text, sentence);
  if (!/\d/u.test(printed)) return [];
  const at = (start: number, end: number, hasStreet = true): Address => ({
    start: sentence.start + start,
    end: sentence.start + end,
    hasStreet,
  });
  const streets = patternsOf(lexicon).flatMap((pattern) =>
    Array.from(printed.matchAll(pattern), ({ 0: { length }, index }) => at(index, index + length)),
  );
  const homes = dwellingsIn(printed, lexicon).map(({ start, end }) => at(start, end, false));
  const others = people.flatMap((person): Address[] => {
    const [whole, street] = afterPerson.exec(text.slice(person.end, sentence.end)) ?? [];
    if (whole === undefined || street === undefined) return [];
    const end = person.end + whole.length;
    const address = { start: end - street.length, end, hasStreet: true };
    const words = fold(sliceOf(text, address)).split(' ');
    return words.some((each) => lexicon.calendar.months.has(each) || lexicon.currencies.has(each)) ? [] : [address];
  });
  return disjoint([...streets, ...homes, ...others]).sort(byStart);
}

/** "Lot #12", "Unit B-12", "flat 4B", "lots 4, 7 and 9". The word lists know only plain numbers. */
function dwellingsIn(printed: string, lexicon: Lexicon): Span[] {
  const plain = fold(
    printed
      .replaceAll('#', ' ')
      .replaceAll(/(?<![\p{L}\d])(?:\p{Lu}-?\d{1,4}|\d{1,4}-?\p{L})(?![\p{L}\d])/gu, ({ length }) =>
        '1'.repeat(length),
      ),
  );
  return findPhrases(privacyMatchers(lexicon).dwellings, plain).map(({ start, end }) => {
    const [further = ''] =
      /^(?:(?:,|,? (?:&|\p{L}{1,3})) {1,2}\d{1,4}(?![\d%]|[.,/]\d)){1,30}/u.exec(plain.slice(end)) ?? [];
    return { start, end: end + further.length };
  });
}
