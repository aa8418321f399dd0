import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fold } from '#extractors/text/folding.ts';
import { hashOf } from '#extractors/text/integer-index.ts';
import { findPhrases, listMatcher, phraseMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import { requiredKeysOf } from '#extractors/text/phrases/phrase-keys.ts';
import { phrasePattern } from '#extractors/text/phrases/syntax.ts';
import { hasKey, keyNumber, wordKeys, wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';

const pieces = ['board', 'udvalg', 'udvalget', 'byrådet', 'råd', 'adopté', 'approved', 'in', 'the', 'e', 'report', '4'];
const separators = [' ', ' ', '  ', ', ', '. ', '-', '• ', '* ', ':', '\n', '(', ')'];

const texts = fc
  .array(fc.constantFrom(...pieces, ...separators), { maxLength: 90 })
  .map((parts) => fold(parts.join('')));

const parts = fc
  .tuple(texts, fc.nat(300), fc.nat(300))
  .map(([text, a, b]) => ({ text, start: Math.min(a, b, text.length), end: Math.min(Math.max(a, b), text.length) }));

describe('the keys of a slice', () => {
  it('equal those of the slice alone', () =>
    fc.assert(
      fc.property(parts, ({ text, start, end }) => {
        const within = wordKeysWithin(text, start, end);
        const alone = wordKeys(text.slice(start, end));
        expect(within.folded).toBe(alone.folded);
        expect(within.list.slice(2 * within.from, 2 * within.to)).toEqual(alone.list);
        expect(within.starts.slice(within.from, within.to).map((at) => at - within.offset)).toEqual(alone.starts);
      }),
      { numRuns: 400 },
    ));

  it('exclude those of the rest of the text', () =>
    fc.assert(
      fc.property(parts, ({ text, start, end }) => {
        const within = wordKeysWithin(text, start, end);
        const own = new Set(wordKeys(text.slice(start, end)).list);
        for (const key of pieces.map((piece) => keyNumber(piece.slice(0, 4)))) {
          // In a short text, hasKey may give a false positive for a key in the same 13-bit hash bucket.
          const collides = [...own].some((other) => ((hashOf(other) ^ hashOf(key)) & 0x1fff) === 0);
          if (own.has(key) || !collides) expect(hasKey(within, key)).toBe(own.has(key));
        }
      }),
      { numRuns: 200 },
    ));

  it('have a candidate exactly if the index lists one', async () => {
    const index = listMatcher(['(board|*udvalg[et]) approved', 'the report', 'byrådet']);
    await fc.assert(
      fc.property(texts, (text) => {
        expect(index.hasCandidate(wordKeys(text))).toBe(index.candidates(wordKeys(text)).length > 0);
      }),
    );
  });
});

describe('a text that is long enough to be indexed', () => {
  const phrases = [
    '(board|*udvalg[et]) approved',
    'the (report|board)',
    'in … (4|byrådet)',
    '(adopté|e) [the] #',
    'the report',
    '*valget in',
    '[the] * board …',
  ];
  const words = fc.array(fc.constantFrom(...pieces), { minLength: 300, maxLength: 400 });

  it('has the matches of the regular expressions, also in a slice', () =>
    fc.assert(
      fc.property(words, fc.nat(50), (own, skipped) => {
        const text = own.join(' ');
        const keys = wordKeysWithin(text, text.length - own.slice(skipped).join(' ').length, text.length);
        const expected = phrases.flatMap((phrase) =>
          Array.from(keys.folded.matchAll(new RegExp(phrasePattern(phrase), 'gu')), ({ index }) => [phrase, index]),
        );
        const found = findPhrases(listMatcher(phrases), keys.folded, keys);
        expect(found.map(({ phrase, start }) => [phrase, start])).toEqual(expected);
      }),
      { numRuns: 30 },
    ));
});

describe('a word that may have an ending', () => {
  it.each([
    ['*udvalg[et]', [['-valg', '-lget']]],
    ['råd[et]', [['råd', 'råde']]],
    ['*råd[et]', []],
  ])('%s', (phrase, keys) => expect(requiredKeysOf(phrase)).toEqual(keys));
});

describe('the phrase at the start of a text', () => {
  const phrases = ['board', '*udvalg[et] approved', 'the report', '[the] board', '* report', '4', 'in … e', 'råd[et]'];

  it('is the longest match', async () => {
    const matcher = phraseMatcher(phrases.map((phrase, i) => [i, [phrase]] as const));
    await fc.assert(
      fc.property(texts, (text) => {
        const lead = /^[\s•●▪*\-–]{0,6}/u.exec(text)?.[0].length ?? 0;
        const there = findPhrases(matcher, text.slice(0, 200)).filter(({ start }) => start <= lead);
        const longest = there.find(({ end }) => end === Math.max(...there.map((other) => other.end)));
        expect(startsWithPhrase(matcher, text)).toEqual(longest ?? null);
      }),
      { numRuns: 500 },
    );
  });

  it('is ruled out by the first word', async () => {
    const index = listMatcher(phrases);
    const whole = new RegExp(`^(?:${phrases.map(phrasePattern).join('|')})`, 'u');
    await fc.assert(
      fc.property(texts, (text) => {
        const bare = text.trim();
        if (whole.test(bare)) expect(index.candidatesAt(bare, 0)).not.toEqual([]);
      }),
      { numRuns: 500 },
    );
    expect(index.candidatesAt('adopté', 0)).toEqual([]);
  });
});
