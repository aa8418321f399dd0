// The mathematics of learning: gradients against finite differences, and the optimiser against a known minimum.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { minimize } from '#evaluation/minimize.ts';
import { addGradient, type Design, residualOf } from '#extractors/annotators/profile/residual/design.ts';
import { spanLoss, valueLoss } from '#learning/profile/losses.ts';

const ranges = [
  { first: 0, last: 1 },
  { first: 2, last: 2 },
  { first: 4, last: 4 },
];
const row = (...ids: number[]) => ({ ids, values: ids.map((id) => 1 / (id + 1)) });
const design: Design = {
  tokens: [row(0), row(0, 1), row(), row(1, 2), row(2)],
  sentences: [row(3), row(0, 3)],
  sentenceOf: [0, 0, 1, 1, 1],
  lengths: [2, 3],
};

it.each([
  { kind: 'span', loss: spanLoss(ranges), outputs: { names: ['start', 'inside', 'end'], summed: 1 } },
  { kind: 'value', loss: valueLoss(1, 3), outputs: { names: ['a', 'b', 'c'] } },
])('the $kind loss has the gradient that it reports', async ({ loss, outputs }) => {
  const slopes = new Float64Array(15);
  const lossAt = (weights: number[]) => loss(residualOf(design, Float64Array.from(weights), outputs), slopes);
  const property = fc.property(
    fc.array(fc.integer({ min: -2, max: 2 }), { minLength: 12, maxLength: 12 }),
    (weights) => {
      const [value, gradient] = [lossAt(weights), new Float64Array(12)];
      addGradient(design, slopes, gradient, outputs);
      for (const [i, weight] of weights.entries())
        expect(gradient[i]).toBeCloseTo((lossAt(weights.with(i, weight + 1e-5)) - value) / 1e-5, 3);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 20 });
});

it('finds the minimum of a badly scaled function', () => {
  const [x, y] = minimize(([a = 0, b = 0], gradient) => {
    gradient.set([200 * (a - 1), 2 * (b + 7)]);
    return 100 * (a - 1) ** 2 + (b + 7) ** 2;
  }, 2);
  expect(x).toBeCloseTo(1);
  expect(y).toBeCloseTo(-7);
});
