// Finds the other ways in which a masked address may be printed: its house number beside the main word of its street.
//
//   Søndre Strandvej 41      Sdr. Strandvej nr. 41        14 Orchard Road      14 N. Orchard, Orchard Rd. 14
import { hull } from '#extractors/annotations/spans.ts';
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { normaliseName } from '#extractors/text/normalisation.ts';
import { withinOneEdit } from '#extractors/text/similarity.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Match, WordedText } from './person-names.ts';
import { inflectionTest, isSameStreetWord, type NameWord, nameWordsIn } from './spellings.ts';
import { homeAddressesIn } from './street-addresses.ts';

/** A street without a known ending: "Solsikken 4". */
const bareAddress = /^(?:\p{Lu}[\p{L}.-]{1,30} ){1,2}\d{1,3} ?\p{L}?$|^\d{1,4}\p{L}?(?: \p{Lu}[\p{L}.-]{1,30}){1,3}$/u;
/** Words on either side of the house number, and the letters of one such as "nr" that may stand between. */
const reach = 4;
const maxFiller = 3;

/** All are doubtful. One with another kind of street, such as "14 Orchard Row", stays public until it is decided. */
export function addressVariants({ text, words }: WordedText, quote: string, language: string): Match[] {
  if (!/\d/u.test(quote)) return [];
  const lexicon = lexiconFor(language);
  const found = homeAddressesIn(quote, { start: 0, end: quote.length }, [], lexicon).find(({ hasStreet }) => hasStreet);
  const parts = nameWordsIn(found ? sliceOf(quote, found) : bareAddress.test(quote) ? quote : '');
  const kinds = lexicon.language.privacy.streets.map(normaliseName);
  const names = parts.filter(({ key, isCapitalised }) => isCapitalised && key.length > 2 && !kinds.includes(key));
  const [number, main] = [parts.find(({ key }) => key < 'a'), names.at(-1)];
  if (!number || !main) return [];
  const isLike = (part: NameWord, word: NameWord): boolean =>
    inflectionTest(part, language)(word) ||
    isSameStreetWord(part, word, language) ||
    (word.isCapitalised && word.key.length > maxFiller && withinOneEdit(part.key, word.key)) ||
    (word.isCapitalised && text[word.end] === '.' && part.key[0] === word.key[0] && word.key.length < part.key.length);
  const quoted = nameWordsIn(quote);
  const isQuoted = (word: NameWord): boolean => quoted.some((part) => isLike(part, word));
  const isPart = (word: NameWord): boolean => kinds.includes(word.key) || isQuoted(word);
  return words.flatMap((word, at) =>
    (word.key === number.key ? [-1, 1] : []).flatMap((step): Match | [] => {
      const side = Array.from({ length: reach }, (_, i) => words[at + step * (i + 1)] ?? []).flat();
      const stop = side.findIndex((each) => !isPart(each) && (each.key.length > maxFiller || each.key < 'a'));
      const near = side.slice(0, stop < 0 ? reach : stop);
      if (!near.some((each) => each.key.length >= maxFiller && isLike(main, each))) return [];
      const own = near.filter(isPart);
      const isHidden = own.every(isQuoted) || !parts.some(({ key }) => kinds.includes(key));
      const letter = words.slice(at + 1, at + 2).filter((next) => next.key.length === 1 && isQuoted(next));
      return { ...hull([word, ...own, ...letter]), reason: 'other-form', isHidden };
    }),
  );
}
