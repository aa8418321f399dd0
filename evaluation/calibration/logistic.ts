// Deterministic L2-regularised logistic regression.
import { minimize, type Objective } from '../minimize.ts';

export interface Example {
  /** In the same order for every example. */
  readonly values: readonly number[];
  /** A number is a share, 0..1. */
  readonly right: boolean | number;
  /** How many facts it stands for. */
  readonly weight: number;
}

export interface Fit {
  readonly intercept: number;
  readonly weights: readonly number[];
}

/**
 * `ridge` is the L2 penalty on the weights of the standardised features. The intercept has none, but one right and one
 * wrong pseudo-observation keep it finite.
 */
export function fitLogistic(examples: readonly Example[], ridge: number): Fit {
  const size = examples[0]?.values.length ?? 0;
  const scales = Array.from({ length: size }, (_, at) => scaleOf(examples, at));
  const prior = [true, false].map((right) => ({ values: scales.map(({ mean }) => mean), right, weight: 1 }));
  const rows = [...examples, ...prior].map(({ values, right, weight }) => ({
    values: [1, ...scales.map(({ mean, spread }, at) => ((values[at] ?? 0) - mean) / spread)],
    right,
    weight,
  }));
  const [base = 0, ...scaled] = minimize(logisticLoss(rows, ridge), size + 1);
  const own = scales.map(({ spread }, at) => (scaled[at] ?? 0) / spread);
  return { intercept: scales.reduce((sum, { mean }, at) => sum - mean * (own[at] ?? 0), base), weights: own };
}

function scaleOf(examples: readonly Example[], at: number): { mean: number; spread: number } {
  const total = examples.reduce((sum, { weight }) => sum + weight, 0) || 1;
  const mean = examples.reduce((sum, { values, weight }) => sum + weight * (values[at] ?? 0), 0) / total;
  const square = examples.reduce((sum, { values, weight }) => sum + weight * ((values[at] ?? 0) - mean) ** 2, 0);
  return { mean, spread: square / total > Number.EPSILON ? Math.sqrt(square / total) : 1 };
}

/** The penalised negative log-likelihood. The first weight is the intercept. */
function logisticLoss(rows: readonly Example[], ridge: number): Objective {
  return (weights, gradient) => {
    let total = 0;
    weights.forEach((weight, at) => {
      gradient[at] = at === 0 ? 0 : ridge * weight;
      total += (weight * (gradient[at] ?? 0)) / 2;
    });
    for (const { values, right, weight } of rows) {
      const odds = values.reduce((sum, value, at) => sum + value * (weights[at] ?? 0), 0);
      total += weight * (Math.max(odds, 0) + Math.log1p(Math.exp(-Math.abs(odds))) - Number(right) * odds);
      const error = weight * (1 / (1 + Math.exp(-odds)) - Number(right));
      values.forEach((value, at) => {
        gradient[at] = (gradient[at] ?? 0) + error * value;
      });
    }
    return total;
  };
}
