import { expect, it } from 'vitest';
import { findPhrases, hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { noKeys } from '#extractors/text/phrases/word-keys.ts';

const largeMatcher = (phrase: string) => listMatcher([phrase, ...Array.from({ length: 60 }, (_, i) => `item ${i}`)]);

it('repeats a result even if the caller has changed its list', () => {
  const matcher = largeMatcher('was approved');
  findPhrases(matcher, 'it was approved').pop();
  expect(findPhrases(matcher, 'it was approved')).toMatchObject([{ start: 3, end: 15 }]);
  expect(findPhrases(largeMatcher('was rejected'), 'it was approved')).toEqual([]);
});

it('does not remember a search with the keys of another text', () => {
  const matcher = largeMatcher('was approved');
  expect(hasPhrase(matcher, 'it was approved', noKeys)).toBe(false);
  expect(hasPhrase(matcher, 'it was approved')).toBe(true);
});
