// The fit of the payee ranker, and what its committed files may hold.
import { expect, it } from 'vitest';
import { bestName } from '#extractors/assemble/details/payees/ranker.ts';
import { type Example, labelledFiles } from '#training/payees/examples.ts';
import { fitRanker } from '#training/payees/fit.ts';
import { heldOutWeights, scoreOf } from '#training/payees/held-out.ts';
import { labelledSums } from '#training/sums/examples.ts';
import kindWeights from '../../extractors/assemble/details/amounts/proposed/weights.json' with { type: 'json' };
import proposedWeights from '../../extractors/assemble/details/payees/proposed-weights.json' with { type: 'json' };
import weights from '../../extractors/assemble/details/payees/weights.json' with { type: 'json' };

const [far, near] = [
  { start: 0, end: 4 },
  { start: 10, end: 14 },
];
const example = (organisation: number, isPaid: boolean): Example => ({
  organisation,
  payees: isPaid ? ['Holm'] : [],
  choices: [
    { name: undefined, words: '', features: [isPaid ? 'spent' : 'received'] },
    { name: far, words: 'lund', features: ['far', `template ${organisation}`] },
    { name: near, words: 'holm', features: ['near'] },
  ],
});
const examples = [0, 1, 2, 3, 4].flatMap((organisation) => [example(organisation, true), example(organisation, false)]);

it('learns which name is the payee, and when there is none', () => {
  const fitted = fitRanker(examples, 0.1);
  expect(bestName(example(9, true).choices, fitted)).toBe(near);
  expect(bestName(example(9, false).choices, fitted)).toBeUndefined();
  expect(scoreOf(heldOutWeights(examples, 0.1), 0.5)).toBe('F1 100.0 (5 right of 5 given, 5 labelled)');
});

it('gives no weight to a feature of one organisation', () => {
  expect(Object.keys(fitRanker(examples, 1))).toEqual(['far', 'near', 'received', 'spent']);
});

it('keeps no text in the labels, and no name in the weights', () => {
  expect(JSON.stringify(labelledFiles().map(({ sums }) => sums))).toMatch(/^[-\d.,[\]]{1000,}$/u);
  expect(labelledSums().flatMap(({ items }) => items).length).toBeGreaterThan(900);
  expect([weights, proposedWeights, kindWeights].flatMap(Object.keys).join()).not.toMatch(/\p{Lu}/u);
});
