import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { lexicons } from '#extractors/languages/languages.ts';
import { fold } from '#extractors/text/folding.ts';
import { keywordSearch } from '#extractors/text/phrases/keyword-search.ts';
import { Phrase } from '#extractors/text/phrases/phrase.ts';
import { openingKeysOf } from '#extractors/text/phrases/phrase-keys.ts';
import { phrasePattern } from '#extractors/text/phrases/syntax.ts';

const pieces = ['board', 'rådet', 'byrådet', 'adopté', 'adopte', 'approved', 'in', 'into', 'nej', 'nejd', 'e', 'cafés'];

/** Sentences of the phrases' words and punctuation, run together and apart. */
const sentences = fc
  .array(fc.constantFrom(...pieces, ' ', ' ', ' ', '  ', ', ', '. ', '-', "'", ':', '\n', '(', ')', '5', 'caf'), {
    maxLength: 30,
  })
  .map((parts) => fold(parts.join('')));

const spansOf = (phrase: string, text: string) =>
  Array.from(text.matchAll(new RegExp(phrasePattern(phrase), 'gu')), ({ index, 0: found }) => ({
    start: index,
    end: index + found.length,
  }));

describe('opening keys', () => {
  it.each([
    ['(board|*rådet) [also] approved', ['boar', '-ådet']],
    ['approv* in', ['appr']],
    ['beirat[s|es]', ['beir']],
    ['nej-stemmer', ['nej']],
    ["n'a pas", ['n']],
    ['in favour', ['in']],
    ['[the] board', null],
    ['*råd*', null],
    ['in*', null],
    ['{names} voted', null],
    ['yes|no', null],
    ['(caf)(e|é)', null],
  ])('%s', (phrase, keys) => expect(openingKeysOf(phrase)).toEqual(keys));

  it.each([
    '(board|*rådet) [also] approved',
    '(approv*|adopté) in',
    '(board|in) … (board|approved)',
    'nej-board',
    "e'board",
    '*rådet',
    'caf(e|é)*',
    '[in] (board|byrådet) approved',
    'approved #',
  ])('lose no match of "%s"', (phrase) =>
    fc.assert(
      fc.property(sentences, (text) => {
        const found = new Phrase(null, phrase).matches(text);
        expect(found.map(({ start, end }) => ({ start, end }))).toEqual(spansOf(phrase, text));
        const whole = text.trimEnd();
        expect(new Phrase(null, phrase).isWhole(whole)).toBe(
          new RegExp(`^(?:${phrasePattern(phrase)})\\s?$`, 'u').test(`${whole} `),
        );
      }),
      { numRuns: 400 },
    ),
  );

  it('are known for every word of a voting option', () => {
    for (const { language } of lexicons) {
      const options = language.votes.options.flatMap(([, phrases]) => phrases.map(fold));
      expect(options.filter((phrase) => openingKeysOf(phrase) === null)).toEqual([]);
    }
  });
});

describe('a keyword search', () => {
  const phrases = ['in', 'nej', 'board', '*rådet'];
  const words = `(${phrases.map(phrasePattern).join('|')})`;

  it.each([
    ['after punctuation', String.raw`((?:^|[.,\n])\s{0,3})${words}\s?:?`, { reach: 4, characters: '.,\n' }],
    ['at the word', `${words}[ :-]{0,2}`, { reach: 0, characters: null }],
  ])('finds the matches of the whole pattern: %s', (_, source, lead) =>
    fc.assert(
      fc.property(sentences, (text) => {
        const found = (matches: Iterable<RegExpExecArray>) => Array.from(matches, ({ index, 0: all }) => [index, all]);
        expect(found(keywordSearch(source, phrases, lead)(text))).toEqual(
          found(text.matchAll(new RegExp(source, 'gu'))),
        );
      }),
      { numRuns: 400 },
    ),
  );
});
