import { describe, expect, it } from 'vitest';
import { lexicons } from '#extractors/languages/languages.ts';
import { hasPhrase, listMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { requiredKeysOf } from '#extractors/text/phrases/phrase-keys.ts';
import { hasKey, keyNumber, wordKeys } from '#extractors/text/phrases/word-keys.ts';

describe('required keys, the rarest first', () => {
  it.each([
    ['vedtaget', [['vedt']]],
    ['(board|council) [also] approved', [['appr'], ['boar', 'coun']]],
    ['blev … (godkendt|vedtaget)', [['blev'], ['godk', 'vedt']]],
    ['postpone*', [['post']]],
    ['vot* as follows', [['foll'], ['as']]],
    ['meeting[s]', [['meet']]],
    ['*udvalget', [['-lget']]],
    ['*udvalg*', []],
    ['{yes} of #', [['of']]],
    ['m/s', [['s']]],
    ['adopté', [['adop']]],
    ['élu à la', [['elu'], ['la'], ['a']]],
    ['onthouding\\(en\\)', []],
  ])('%s', (phrase, keys) => expect(requiredKeysOf(phrase)).toEqual(keys));

  it('are prefixes and suffixes of words, without accents', () => {
    const keys = ['the', 'boar', '-oard', 'elu', 'also', '-also'].map(keyNumber);
    const { starts, list } = wordKeys('the board élu also');
    expect(starts).toEqual([0, 4, 10, 14]);
    expect(list.filter((key) => key > 0)).toEqual(keys);
    expect(keys.every((key) => hasKey(wordKeys('the board élu also'), key))).toBe(true);
  });

  it('differ for a prefix, a suffix and a shorter word', () => {
    const numbers = ['also', '-also', 'als', 'a', '0', 'ø', 'o', 'é'].map(keyNumber);
    expect(new Set(numbers).size).toBe(numbers.length);
    expect(keyNumber('élu')).toBe(keyNumber('elu'));
  });

  it.each([
    ['the board also approved it', [0, 2]],
    ['økonomiudvalget drøftede', [1, 2]],
    ['approved by the councils', [0, 2]],
    ['nothing of the kind', [2]],
  ])('rule out the phrases whose words are not in "%s"', (text, positions) => {
    const index = phraseMatcher(
      ['(board|council) [also] approved', '*udvalget', '*udvalg*'].map((phrase, i) => [i, [phrase]]),
    );
    expect(index.candidates(wordKeys(text)).map(({ meaning }) => meaning)).toEqual(positions);
  });

  it.each([
    ['entzug*klinik', 'in einer entzugsklinik'],
    ['re*tion', 'a resolution'],
    ['(no \\( against|nays|noes)', 'nays'],
    ['(item \\( a|aye)(s|d)', 'ayes'],
  ])('do not rule out "%s" in "%s"', (phrase, text) => expect(hasPhrase(listMatcher([phrase]), text)).toBe(true));

  it('exist for nearly every decision phrase', () => {
    for (const { language } of lexicons) {
      const phrases = [...language.decisions.formal, ...language.decisions.soft];
      const without = phrases.filter((phrase) => requiredKeysOf(phrase).length === 0);
      expect(without.length / phrases.length).toBeLessThan(0.1);
    }
  });
});
