// Fits the weights that one model of a profile adds to the network's scores, with a Gaussian prior around zero.

import { minimize, type Precision } from '#evaluation/minimize.ts';
import { voteParts } from '#extractors/annotations/annotation.ts';
import { addGradient, residualOf, type SparseRow } from '#extractors/annotators/profile/residual/design.ts';
import { networkScore, type Target } from '#extractors/annotators/profile/residual/targets.ts';
import type { LinearModel } from '#schemas/learning/profile.ts';
import type { Passage } from './passages.ts';

/**
 * `deviation` is the standard deviation of each weight: how far the examples can move it. `spanTrust` is the factor on
 * the network's scores for spans, which are overconfident on a new template.
 */
const priors = {
  usual: { deviation: 1.5, spanTrust: 0.6 },
  /** Templates differ most in these. */
  itemOrDecision: { deviation: 3, spanTrust: 0.45 },
  /** These have few examples. */
  votePart: { deviation: 4, spanTrust: 0.6 },
} as const;
/** A feature is used if the network's errors on it add up to this many facts. The others would get almost no weight. */
const minError = 0.2;
/** Features whose weights all stay below this are left out of the profile. */
const minWeight = 0.025;
/** Enough for weights that are rounded to two decimals, and quick while a reviewer waits. */
const precision: Precision = { maxIterations: 60, tolerance: 1e-3 };
/** The limit of the profile format. */
const maxWeight = 100;

/** `features` names the ids of the passages. */
export function fitResidual(passages: readonly Passage[], target: Target, features: readonly string[]): LinearModel {
  const { deviation, spanTrust } = priors[priorOf(target)];
  const trust = target.attribute ? 1 : spanTrust;
  const width = target.names.length;
  const errors = new Float64Array(features.length * width);
  for (const { design, scores, loss } of passages) {
    const slopes = new Float64Array(scores.length);
    loss(
      scores.map((score) => trust * score),
      slopes,
    );
    addGradient(design, slopes, errors, target);
  }
  const used = features
    .map((_, id) => id)
    .filter((id) => target.names.some((_, k) => Math.abs(errors[id * width + k] ?? 0) >= minError));
  const narrowed = narrowedTo(used, passages, features.length);
  const objective = (weights: Float64Array, gradient: Float64Array): number => {
    let total = 0;
    for (let i = 0; i < weights.length; i++) {
      gradient[i] = (weights[i] ?? 0) / deviation ** 2;
      total += ((weights[i] ?? 0) * (gradient[i] ?? 0)) / 2;
    }
    for (const { design, scores, loss } of narrowed) {
      const [adapted, slopes] = [residualOf(design, weights, target), new Float64Array(scores.length)];
      for (let i = 0; i < scores.length; i++) adapted[i] = (adapted[i] ?? 0) + trust * (scores[i] ?? 0);
      total += loss(adapted, slopes);
      addGradient(design, slopes, gradient, target);
    }
    return total;
  };
  const weights = used.length > 0 ? minimize(objective, used.length * width, precision) : [];
  const rows = [
    [networkScore, target.names.map(() => rounded(trust - 1))] as const,
    ...used.map((id, i) => [features[id] ?? '', target.names.map((_, k) => rounded(weights[i * width + k]))] as const),
  ];
  return {
    outputs: [...target.names],
    weights: Object.fromEntries(rows.filter(([, row]) => row.some((weight) => Math.abs(weight) > minWeight))),
  };
}

function priorOf({ role, group }: Target): keyof typeof priors {
  if (voteParts.some((part) => part === role)) return 'votePart';
  return group === 'items' || group === 'decisions' ? 'itemOrDecision' : 'usual';
}

function rounded(weight = 0): number {
  return Math.round(100 * Math.max(-maxWeight, Math.min(maxWeight, weight))) / 100 || 0;
}

/** Keeps the `used` features, and numbers them by their place in that list. */
function narrowedTo(used: readonly number[], passages: readonly Passage[], count: number): Passage[] {
  const places = new Int32Array(count).fill(-1);
  for (const [place, id] of used.entries()) places[id] = place;
  const narrow = ({ ids, values }: SparseRow): SparseRow => {
    const row: { ids: number[]; values: number[] } = { ids: [], values: [] };
    for (let i = 0; i < ids.length; i++) {
      const place = places[ids[i] ?? 0] ?? -1;
      if (place < 0) continue;
      row.ids.push(place);
      row.values.push(values[i] ?? 0);
    }
    return row;
  };
  return passages.map(({ design, ...rest }) => ({
    ...rest,
    design: { ...design, tokens: design.tokens.map(narrow), sentences: design.sentences.map(narrow) },
  }));
}
