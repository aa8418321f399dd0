// The mathematics of learning: gradients against finite differences, and the optimiser against a known minimum.
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { binarySample, chainSample, choiceSamples, labelSample } from '../../../evaluation/learning/losses.ts';
import { minimize } from '../../../evaluation/learning/minimize.ts';
import { marginalsOf } from '../../../extractors/sources/profile/models/chain.ts';

const options = [0, 1, 2].map((value) => ({ row: [], value }));
const ranges = [
  { first: 0, last: 1 },
  { first: 2, last: 2 },
  { first: 4, last: 4 },
];

it.each([
  { kind: 'binary', sample: binarySample([], true), width: 1 },
  { kind: 'label', sample: labelSample([], 'b'), width: 3 },
  { kind: 'chain', sample: chainSample([[], [], [], [], []], ranges), width: 5 },
  ...choiceSamples(options, ({ value }) => value > 0).map((sample) => ({ kind: 'choice', sample, width: 1 })),
])('the $kind loss has the gradient that it reports', ({ sample, width }) => {
  const row = fc.array(fc.integer({ min: -3, max: 3 }), { minLength: width, maxLength: width });
  const property = fc.property(fc.tuple(...sample.rows.map(() => row)), (scores) => {
    const { value, gradient } = sample.loss(scores, ['a', 'b', 'c']);
    for (const [i, own] of scores.entries())
      for (const [k, score] of own.entries()) {
        const moved = sample.loss(scores.with(i, own.with(k, score + 1e-6)), ['a', 'b', 'c']).value;
        expect(gradient[i]?.[k]).toBeCloseTo((moved - value) / 1e-6, 4);
      }
  });
  fc.assert(property, { seed: 1, numRuns: 20 });
});

it('the chain sums over all 13 ways to mark spans in three units', () => {
  expect(Math.exp(marginalsOf([[], [], []]).logTotal)).toBeCloseTo(13);
});

it('finds the minimum of a badly scaled function', () => {
  const [x, y] = minimize(([a = 0, b = 0], gradient) => {
    gradient.set([200 * (a - 1), 2 * (b + 7)]);
    return 100 * (a - 1) ** 2 + (b + 7) ** 2;
  }, 2);
  expect(x).toBeCloseTo(1);
  expect(y).toBeCloseTo(-7);
});
