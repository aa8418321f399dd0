import { describe, expect, it } from 'vitest';
import type { Language } from '#extractors/languages/language.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { fold } from '#extractors/text/folding.ts';
import { literalSearch } from '#extractors/text/phrases/literal-search.ts';
import { findPhrases, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { Phrase } from '#extractors/text/phrases/phrase.ts';
import { phrasePattern } from '#extractors/text/phrases/syntax.ts';

const found = (phrase: string, text: string): string[] =>
  findPhrases(listMatcher([phrase]), fold(text)).map(({ start, end }) => text.slice(start, end));

describe('phrases', () => {
  it.each([
    ['godkend*', 'Regnskabet godkendtes. Ikke ikkegodkendt.', ['godkendtes']],
    ['*udvalget', 'Økonomiudvalget og udvalget, udvalgets', ['Økonomiudvalget', 'udvalget']],
    ['blev godkendt', 'Den blev  godkendt og blev\ngodkendt', ['blev  godkendt', 'blev\ngodkendt']],
    ['adoptée', 'ADOPTEE puis adoptée', ['ADOPTEE', 'adoptée']],
    ['adopté', 'il adopte, adopté', ['adopté']],
    ['votación nominal', 'EN VOTACION NOMINAL', ['VOTACION NOMINAL']],
    ['före', 'fore före', ['före']],
    ['onthoudingen : #', '- 4 onthouding(en): 3', ['onthouding(en): 3']],
    ['punt \\(besloten\\): #', 'Punt (besloten): 3', ['Punt (besloten): 3']],
    ['(ja|nej) [til] …', 'nej til det hele', ['nej til ']],
    ['§', 'i henhold til § 3', ['§']],
    ['(ja|nej) ja', 'ja ja ja nej ja', ['ja ja', 'nej ja']],
    ['godkendt*', 'ikkegodkendt (godkendt) godkendtes', ['godkendt', 'godkendtes']],
  ])('%s in "%s"', (phrase, text, expected) => expect(found(phrase, text)).toEqual(expected));

  it('move on past an emoji', () => {
    const startsOf = (phrase: string, text: string) => new Phrase(null, phrase).matches(text).map(({ start }) => start);
    expect(startsOf('[{number}]', '😀 😀')).toEqual([0, 2, 3, 5]);
    // The longest slot would start at the emoji, but a letter precedes that.
    expect(startsOf('{names} propose', `a😀${'b'.repeat(299)} propose`)).toEqual([3]);
  });

  it('of literal words match like their regular expression', () => {
    const text = fold(
      'Bestyrelsen blev på møde godkendt, jf. ovenfor; general-forsamlingens beslutning nr. 4 er taget (A).',
    );
    for (const phrase of [
      'bestyrelsen blev',
      '*forsamling*',
      '*ing* nr.',
      'taget',
      'er tag*',
      'nr. 4',
      '*en blev',
      'jf. oven*',
      'mød*',
    ]) {
      const pattern = new RegExp(phrasePattern(phrase), 'gu');
      const byPattern = Array.from(text.matchAll(pattern), ({ index, 0: printed }) => [index, index + printed.length]);
      const byWords = new Phrase(true, phrase).matches(text).map(({ start, end }) => [start, end]);
      expect([phrase, byWords]).toEqual([phrase, byPattern]);
      expect(literalSearch(phrase)).not.toBeNull();
    }
  });

  it('of accented letters only are searched to the end of the text', () => {
    expect(new Phrase(true, 'ééàà').isIn('no such word')).toBe(false);
    expect(found('ééàà', 'un EEAA')).toEqual(['EEAA']);
  });

  it('of every language can be compiled', () => {
    const phrases = lexicons.flatMap(({ language }) => phrasesOf(language));
    expect(phrases).not.toEqual([]);
    for (const phrase of phrases) expect(() => new Phrase(true, phrase).isIn('x'), phrase).not.toThrow();
  });
});

/** The decision and vote phrases of a language. */
function phrasesOf(language: Language): string[] {
  const strings = (value: unknown): string[] => {
    if (typeof value === 'string') return [value];
    return typeof value === 'object' && value !== null ? Object.values(value).flatMap(strings) : [];
  };
  return strings({ decisions: { ...language.decisions, currencies: [] }, votes: language.votes });
}
