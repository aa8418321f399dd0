// Fits a linear model to samples, with a Gaussian prior around weights that follow the rules.
import type { Row } from '../../extractors/sources/profile/models/linear.ts';
import type { LinearModel } from '../../schemas/profile.ts';
import type { Sample } from './losses.ts';
import { minimize } from './minimize.ts';

export interface Prior extends LinearModel {
  /** Standard deviation of each weight: how far the examples can move it. */
  readonly deviation: number;
}

/** Features whose weights all stay below this are left out of the profile. */
const minWeight = 0.015;

interface SparseRow {
  /** Index of each feature's first weight. */
  readonly offsets: readonly number[];
  readonly values: readonly number[];
}

export function fitModel(samples: readonly Sample[], { outputs, weights: expected, deviation }: Prior): LinearModel {
  const width = outputs.length;
  const offsets = new Map(Object.keys(expected).map((name, i) => [name, i * width]));
  const encoded = samples.map(({ rows, loss }) => ({ loss, rows: rows.map((row) => encode(row, offsets, width)) }));
  const means = new Float64Array(offsets.size * width);
  for (const [i, row] of Object.values(expected).entries()) means.set(row, i * width);
  const weights = means.slice();

  const shifts = minimize((point, gradient) => {
    let total = 0;
    for (let i = 0; i < point.length; i++) {
      const shift = point[i] ?? 0;
      weights[i] = (means[i] ?? 0) + shift;
      gradient[i] = shift / (deviation * deviation);
      total += (shift * (gradient[i] ?? 0)) / 2;
    }
    for (const { rows, loss } of encoded) {
      const scores = rows.map((row) => score(row, weights, width));
      const result = loss(scores, outputs);
      total += result.value;
      for (const [i, row] of rows.entries()) accumulate(row, result.gradient[i] ?? [], gradient, width);
    }
    return total;
  }, means.length);

  const rounded = (i: number): number => Math.round(100 * ((means[i] ?? 0) + (shifts[i] ?? 0))) / 100 || 0;
  const entries = [...offsets].map(([name, offset]) => [name, outputs.map((_, i) => rounded(offset + i))] as const);
  return {
    outputs,
    weights: Object.fromEntries(entries.filter(([, row]) => row.some((w) => Math.abs(w) > minWeight))),
  };
}

function encode(row: Row, known: Map<string, number>, width: number): SparseRow {
  const [offsets, values]: [number[], number[]] = [[], []];
  for (const { names, value } of row)
    for (const name of names) {
      if (!known.has(name)) known.set(name, known.size * width);
      offsets.push(known.get(name) ?? 0);
      values.push(value);
    }
  return { offsets, values };
}

function score({ offsets, values }: SparseRow, weights: Float64Array, width: number): number[] {
  const scores: number[] = [];
  for (let output = 0; output < width; output++) {
    let sum = 0;
    for (let i = 0; i < offsets.length; i++) sum += (values[i] ?? 0) * (weights[(offsets[i] ?? 0) + output] ?? 0);
    scores.push(sum);
  }
  return scores;
}

function accumulate(row: SparseRow, slopes: readonly number[], gradient: Float64Array, width: number): void {
  for (let output = 0; output < width; output++) {
    const slope = slopes[output] ?? 0;
    for (let i = 0; i < row.offsets.length; i++) {
      const at = (row.offsets[i] ?? 0) + output;
      gradient[at] = (gradient[at] ?? 0) + slope * (row.values[i] ?? 0);
    }
  }
}
