import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { tokensOf, wordsOf } from '#catalogue/search/folding.ts';
import { indexedWords, variantsOf } from '#catalogue/search/variants.ts';

const pieces = [
  ...'a Road solarpowered Sønderbæk e\u0301 𝐀 😀 R D in innen s O 7 250 000'.split(' '),
  'x'.repeat(45),
  ...[' ', ' ', ' ', '\n', ',', '.', '. ', '-', '/', '*', ':', "'", '’', '@', '\u200b', '\u00a0'],
];
const texts = fc.array(fc.constantFrom(...pieces), { maxLength: 25 }).map((parts) => parts.join(''));

it('indexes the words that the patterns for snippets find', async () => {
  const property = fc.property(texts, fc.constantFrom('en', 'da', 'fr'), (text, language) => {
    const [words, variants] = [tokensOf, variantsOf].map((find) => find(text, language).map(({ word }) => word));
    expect(wordsOf(text, language)).toEqual(words);
    expect(indexedWords(text, language)).toEqual([...(words ?? []), ...(variants ?? [])]);
  });
  await fc.assert(property, { seed: 1, numRuns: 2000 });
});
