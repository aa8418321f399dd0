// Compares the words of names across spellings (Bjørn, Bjoern, BJORN) and inflections (Lahti, Lahden).

import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { normaliseName } from '#extractors/text/normalisation.ts';
import type { Span } from '#extractors/text/span.ts';

export interface NameWord extends Span {
  readonly printed: string;
  /** In lowercase ASCII, as far as its letters have such a form. */
  readonly key: string;
  readonly isCapitalised: boolean;
  /** It has a letter that may be spelled with two. */
  readonly isSpecial: boolean;
}

/** A word that is hyphenated at the end of a line is one word. */
const word = /[\p{L}\p{M}]{1,80}(?:(?:-\s{1,3}|\u00AD\s{0,3})\p{Ll}[\p{L}\p{M}]{0,80})?|\p{N}{1,40}/gu;

export function nameWordsIn(text: string): NameWord[] {
  return Array.from(text.matchAll(word), ({ 0: printed, index }) => ({
    start: index,
    end: index + printed.length,
    printed,
    key: normaliseName(printed).replaceAll(/\s/gu, ''),
    isCapitalised: /^\p{Lu}/u.test(printed),
    isSpecial: /[æøåäöü]/iu.test(printed.normalize()),
  }));
}

/** The keys of "Ågård", "Aagaard" and "Agard" become the same. */
export function contracted(key: string): string {
  return key.replaceAll(/([aou])e{1,2}/gu, '$1').replaceAll(/a{2,4}/gu, 'a');
}

/** Those of all languages if the language is not known. */
export function lexiconsFor(language: string): readonly Lexicon[] {
  return language === 'und' ? lexicons : [lexiconFor(language)];
}

/** Müller is both Mueller and Muller, but Bauer is not Baur. */
export function isSameWord(one: NameWord, other: NameWord): boolean {
  if (one.key[0] !== other.key[0]) return false;
  return one.key === other.key || ((one.isSpecial || other.isSpecial) && contracted(one.key) === contracted(other.key));
}

/** Letters of "Blvd" and "Cres". */
const maxAbbreviation = 4;

/** One abbreviates the kind of street in the other: "Rd" and "Road", "Hauptstr" and "Hauptstraße". */
export function isSameStreetWord(one: NameWord, other: NameWord, language: string): boolean {
  if (one.key[0] !== other.key[0] || one.key < 'a') return false;
  const [short, long] = one.key.length < other.key.length ? [one.key, other.key] : [other.key, one.key];
  const abbreviates = (kind: string, stem: string): boolean => {
    const rest = short.slice(stem.length);
    if (long !== stem + kind || !short.startsWith(stem) || rest === '' || rest.length > maxAbbreviation) return false;
    let at = -1;
    return [...rest].every((letter) => {
      at = kind.indexOf(letter, at + 1);
      return at >= 0;
    });
  };
  return lexiconsFor(language).some(
    ({ language: { privacy } }) =>
      privacy.streets.some((kind) => abbreviates(normaliseName(kind), '')) ||
      privacy.streetEndings.map(normaliseName).some((kind) => abbreviates(kind, long.slice(0, -kind.length))),
  );
}

/** Returns a test for the word in any of its cases. */
export function inflectionTest(base: NameWord, language: string): (word: NameWord) => boolean {
  let forms: readonly string[] | undefined;
  return (word) => {
    if (isSameWord(base, word)) return true;
    if (word.key[0] !== base.key[0] || (base.isCapitalised && !word.isCapitalised) || base.key < 'a') return false;
    forms ??= inflectedKeys(base, language);
    return forms.some((key) => key.slice(-1) === word.key.slice(-1) && isSameWord({ ...base, key }, word));
  };
}

/** The keys of the word's other cases. */
export function inflectedKeys({ key }: NameWord, language: string): string[] {
  return lexiconsFor(language).flatMap((lexicon) => inflected(key, lexicon));
}

function inflected(key: string, { language: { access } }: Lexicon): string[] {
  const { genitives, caseEndings = [], stemEndings = [], gradations = [] } = access;
  const tail = /[aeiouy]{1,2}s?$/u.exec(key)?.[0] ?? '';
  const graded = [key, ...withEndings(key.slice(0, key.length - tail.length), gradations).map((head) => head + tail)];
  const stems = graded.flatMap((each) => [each, ...withEndings(each, stemEndings)]);
  return [...withEndings(key, ['s', ...genitives]), ...stems.flatMap((stem) => withEndings(stem, caseEndings))];
}

/** An ending is added, or replaces the one that follows its slash. */
function withEndings(key: string, endings: readonly string[]): string[] {
  return endings.flatMap((each) => {
    const [ending = '', plain = ''] = each.split('/');
    return key.endsWith(plain) ? key.slice(0, key.length - plain.length) + ending : [];
  });
}
