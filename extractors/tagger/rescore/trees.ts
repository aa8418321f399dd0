// Evaluates the gradient-boosted trees that correct the probability of a candidate. `npm run train` fits them.
import { type Features, logOdds } from '#extractors/confidence/features.ts';
import { memoised } from '#extractors/text/memoised.ts';

/** A leaf is its value. A split is a feature's index, a threshold, and the branches for values up to it and above it. */
export type Tree = number | readonly [number, number, Tree, Tree];

export interface Forest {
  readonly features: readonly string[];
  readonly trees: readonly Tree[];
}

/** The trees are added to this share of the candidate's own log-odds, so that they can also temper it. */
const ownShare = 0.6;

export function baseScore(probability: number): number {
  return ownShare * logOdds(probability);
}

/** The feature's index of a leaf. */
const leaf = -1;

/** All nodes in flat arrays, which are much faster to walk. The lower branch of a split follows it. */
interface Nodes {
  readonly roots: readonly number[];
  readonly feature: Int32Array;
  /** The threshold of a split, or the value of a leaf. */
  readonly value: Float64Array;
  readonly upper: Int32Array;
}

const flattened = memoised(({ trees }: Forest): Nodes => {
  const [feature, value, upper]: [number[], number[], number[]] = [[], [], []];
  const add = (node: Tree): number => {
    const at = feature.length;
    feature.push(typeof node === 'number' ? leaf : node[0]);
    value.push(typeof node === 'number' ? node : node[1]);
    upper.push(0);
    if (typeof node !== 'number') {
      add(node[2]);
      upper[at] = add(node[3]);
    }
    return at;
  };
  const roots = trees.map(add);
  return { roots, feature: new Int32Array(feature), value: new Float64Array(value), upper: new Int32Array(upper) };
});

const indicesOf = memoised(({ features }: Forest) => new Map(features.map((name, index) => [name, index])));

/** The log-odds that the candidate is right. */
export function predict(forest: Forest, probability: number, features: Features): number {
  const indices = indicesOf(forest);
  const values = new Float64Array(forest.features.length);
  for (const name in features) {
    const index = indices.get(name);
    if (index !== undefined) values[index] = features[name] ?? 0;
  }
  return withTrees(baseScore(probability), flattened(forest), values);
}

function withTrees(base: number, { roots, feature, value, upper }: Nodes, values: Float64Array): number {
  let odds = base;
  for (let at of roots) {
    for (let index = feature[at] ?? leaf; index !== leaf; index = feature[at] ?? leaf)
      at = (values[index] ?? 0) <= (value[at] ?? 0) ? at + 1 : (upper[at] ?? 0);
    odds += value[at] ?? 0;
  }
  return odds;
}
