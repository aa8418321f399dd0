import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Chain, likelyRanges, type Range } from '#extractors/tagger/decode/crf.ts';

/** Every set of disjoint ranges from a token on, with its odds. */
function labellings(chain: Chain, first = 0): { ranges: Range[]; odds: number }[] {
  if (first >= chain.start.length) return [{ ranges: [], odds: 1 }];
  const all = labellings(chain, first + 1);
  for (let last = first; last < chain.start.length; last++) {
    const inside = chain.inside.slice(first, last + 1).reduce((a, b) => a + b, 0);
    const odds = Math.exp((chain.start[first] ?? 0) + inside + (chain.end[last] ?? 0));
    for (const rest of labellings(chain, last + 1))
      all.push({ ranges: [{ first, last }, ...rest.ranges], odds: odds * rest.odds });
  }
  return all;
}

it('gives each span the probability that summing over all labellings gives', async () => {
  const score = fc.integer({ min: -60, max: 60 }).map((tenths) => tenths / 10);
  await fc.assert(
    fc.property(fc.array(fc.tuple(score, score, score), { minLength: 1, maxLength: 5 }), (rows) => {
      const column = (k: number) => Float64Array.from(rows, (row) => row[k] ?? 0);
      const chain = { start: column(0), inside: column(1), end: column(2) };
      const all = labellings(chain);
      const total = all.reduce((sum, { odds }) => sum + odds, 0);
      const expected = new Map<string, number>();
      for (const { ranges, odds } of all)
        for (const { first, last } of ranges)
          expected.set(`${first}-${last}`, (expected.get(`${first}-${last}`) ?? 0) + odds / total);
      const found = new Map(
        likelyRanges(chain).map(({ first, last, probability }) => [`${first}-${last}`, probability]),
      );
      for (const [key, probability] of expected)
        expect(found.get(key) ?? 0).toBeCloseTo(probability, found.has(key) ? 6 : 2);
    }),
    { seed: 1, numRuns: 100 },
  );
});

it('gives a span the same probability if tokens that no span covers lie between it and others', () => {
  const chainOf = (rows: number[][]): Chain => {
    const column = (k: number) => Float64Array.from(rows, (row) => row[k] ?? 0);
    return { start: column(0), inside: column(1), end: column(2) };
  };
  const rows = [
    [2, 0.5, -1],
    [-1, 0.5, 0],
    [-3, 0, 1],
  ];
  const alone = likelyRanges(chainOf(rows));
  const shifted = (by: number) =>
    alone.map(({ first, last, probability }) => ({
      first: first + by,
      last: last + by,
      probability: expect.closeTo(probability, 6),
    }));
  const empty = Array(5).fill([-9, -9, -9]);
  expect(alone.length).toBeGreaterThan(3);
  expect(likelyRanges(chainOf([...empty, ...rows, ...empty, ...rows]))).toEqual([...shifted(5), ...shifted(13)]);
});
