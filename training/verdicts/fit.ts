// Fits a model of wording: a softmax over the labels of each sentence.
import type { Weights } from '#extractors/parse/verdicts/model.ts';
import type { Example } from './examples.ts';
import type { Model } from './models.ts';

/** A feature needs so many sentences. */
const minSentences = 3;
const rounds = 40;
/** The first step of AdaGrad, and the L1 penalty, which leaves few features with a weight. */
const [rate, lasso] = [0.4, 0.008];
/** Each step hides this share of a sentence's features, so that no label rests on one of them. */
const dropout = 0.25;
/** Smaller weights are left out of the file. */
const minWeight = 0.15;

export function fitWeights(examples: readonly Example[], model: Model): Weights {
  const { labels } = model;
  const names = Array.from(
    Map.groupBy(
      examples.flatMap(({ features }) => features),
      String,
    ),
  )
    .flatMap(([name, { length }]) => (length >= minSentences ? name : []))
    .sort();
  const index = new Map(names.map((name, at) => [name, at * labels.length]));
  const rows = examples.map(({ features, label }) => ({
    label,
    row: features.flatMap((name) => index.get(name) ?? []),
  }));
  const weights = new Float64Array(names.length * labels.length);
  const squares = new Float64Array(weights.length).fill(1);
  let seed = 1;
  const random = (): number => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed / 2_147_483_647;
  };
  for (let count = 0; count < rounds * rows.length; count++) {
    const { row = [], label = '' } = rows[Math.floor(random() * rows.length)] ?? {};
    step(
      weights,
      squares,
      row.filter(() => random() >= dropout),
      label,
      model,
    );
  }
  // A feature that only people's names give is left out of the file.
  const nameless = new Set(examples.flatMap((each) => each.nameless));
  const weightsOf = (column: number): Record<string, number> =>
    Object.fromEntries(
      names
        .map((name, at) => [name, Number((weights[at * labels.length + column] ?? 0).toFixed(2))] as const)
        .filter(([name, weight]) => Math.abs(weight) >= minWeight && nameless.has(name)),
    );
  return Object.fromEntries(labels.map((each, column) => [each, weightsOf(column)]));
}

/** `row` has the place of each feature's first weight. */
function step(
  weights: Float64Array,
  squares: Float64Array,
  row: readonly number[],
  right: string,
  { labels, shares }: Model,
): void {
  const odds = labels.map((_, column) => Math.exp(row.reduce((sum, at) => sum + (weights[at + column] ?? 0), 0)));
  const total = odds.reduce((sum, each) => sum + each, 0);
  for (const [column, each] of odds.entries()) {
    const error = (shares[right] ?? 1) * (each / total - Number(labels[column] === right));
    for (const first of row) {
      const at = first + column;
      const square = (squares[at] ?? 0) + error * error;
      const size = rate / Math.sqrt(square);
      const moved = (weights[at] ?? 0) - size * error;
      squares[at] = square;
      weights[at] = Math.sign(moved) * Math.max(0, Math.abs(moved) - size * lasso);
    }
  }
}
