import * as fc from 'fast-check';
import { LevenshteinDistance } from 'natural/lib/natural/distance/index.js';
import { expect, it } from 'vitest';
import { normaliseName, normaliseText, withoutDiacritics } from '#extractors/text/normalisation.ts';
import { diceCoefficient, jaccardIndex, overlapCoefficient, withinOneEdit } from '#extractors/text/similarity.ts';

it.each([
  ['ab', 'ba', 1, 1, 1],
  ['ab', 'abcd', 2 / 3, 1, 1 / 2],
  ['aab', 'acc', 1 / 3, 1 / 3, 1 / 3],
  ['a', '', 0, 0, 0],
  ['', '', 1, 0, 0],
])('compares the letters of "%s" and "%s"', (one, other, dice, overlap, jaccard) => {
  expect(diceCoefficient([...one], [...other])).toBe(dice);
  expect(overlapCoefficient([...one], [...other])).toBe(overlap);
  expect(jaccardIndex(new Set(one), new Set(other))).toBe(jaccard);
});

it('agrees with the Levenshtein distance on one edit', async () => {
  const word = fc.string({ unit: fc.constantFrom('a', 'b'), maxLength: 5 });
  await fc.assert(
    fc.property(word, word, (one, other) => withinOneEdit(one, other) === LevenshteinDistance(one, other) <= 1),
    { seed: 1, numRuns: 500 },
  );
});

it('normalises texts and names', () => {
  expect(withoutDiacritics('Café ﬁ²')).toBe('Cafe ﬁ²');
  expect(normaliseText('Sønder\u00ADbæk-Straße Café ﬁ²')).toBe('sonderbaek-strasse cafe fi2');
  expect(normaliseName('O’Neil‑Łuk Søren-Åge')).toBe('oneilluk sorenage');
});
