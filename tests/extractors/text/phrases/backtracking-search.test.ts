import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { backtrackingSearch } from '#extractors/text/phrases/backtracking-search.ts';
import { RegExpSearch } from '#extractors/text/phrases/regexp-search.ts';
import type { PhraseSearch } from '#extractors/text/phrases/search.ts';

const words = ['a', 'ab', 'mr', 'board', 'adopté', 'votación', '4', ':', '.', '-'];

const { phrase: phrases } = fc.letrec<{ phrase: string; part: string }>((own) => ({
  phrase: fc
    .array(fc.tuple(fc.constantFrom(' ', ' ', ''), own('part')), { minLength: 1, maxLength: 3 })
    .map((parts) => parts.flat().join('').trim()),
  part: fc.oneof(
    { maxDepth: 2 },
    { weight: 3, arbitrary: fc.constantFrom(...words, '*', '#', '…', '\\(') },
    fc.array(own('phrase'), { minLength: 1, maxLength: 3 }).map((branches) => `(${branches.join('|')})`),
    fc.array(own('phrase'), { minLength: 1, maxLength: 2 }).map((branches) => `[${branches.join('|')}]`),
  ),
}));

const texts = fc
  .array(
    fc.tuple(
      fc.constantFrom(...words, 'adopte', 'votacion', '1234567', '('),
      fc.constantFrom(' ', ' ', '', '  ', '    '),
    ),
  )
  .map((parts) => parts.flat().join(''));

function resultsOf(searchOf: () => PhraseSearch | null, text: string) {
  const search = searchOf();
  return Array.from({ length: text.length + 1 }, (_, at) => [
    searchOf()?.next(text, at),
    search?.endAt(text, at),
    search?.isWhole(text.slice(0, at)),
  ]);
}

describe('a phrase with operators', () => {
  it('matches like its regular expression', () =>
    fc.assert(
      fc.property(phrases, fc.array(texts, { minLength: 4, maxLength: 4 }), (phrase, own) => {
        const pattern = new RegExpSearch(phrase);
        // A search that has been tried often hands over to the regular expression, so new ones are compared too.
        const search = () => backtrackingSearch(phrase);
        const used = search();
        for (const text of own) {
          const expected = resultsOf(() => pattern, text);
          expect(resultsOf(search, text)).toEqual(expected);
          expect(resultsOf(() => used, text)).toEqual(expected);
        }
      }),
      { numRuns: 150 },
    ));

  it.each(['{yes} for', 'aye|yes', '(aye|yes', 'aye) (yes'])(
    'is left to a regular expression if it is "%s"',
    (phrase) => expect(backtrackingSearch(phrase)).toBeNull(),
  );
});
