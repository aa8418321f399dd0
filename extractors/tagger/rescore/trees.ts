// Evaluates the gradient-boosted trees that correct the probability of a candidate. `npm run train` fits them.
import { type Features, logOdds } from '../../confidence/features.ts';
import { memoised } from '../../text/memoised.ts';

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
const nodeSize = 3;

/**
 * All nodes in one array, which is much faster to walk. A node is its feature's index, its threshold or value, and the
 * place of its upper branch. The lower branch follows it.
 */
const flattened = memoised(({ trees }: Forest): { roots: number[]; nodes: Float64Array } => {
  const nodes: number[] = [];
  const add = (node: Tree): number => {
    const at = nodes.length;
    if (typeof node === 'number') nodes.push(leaf, node, 0);
    else {
      nodes.push(node[0], node[1], 0);
      add(node[2]);
      nodes[at + 2] = add(node[3]);
    }
    return at;
  };
  return { roots: trees.map(add), nodes: new Float64Array(nodes) };
});

/** The log-odds that the candidate is right. */
export function predict(forest: Forest, probability: number, features: Features): number {
  const values = new Float64Array(forest.features.map((name) => features[name] ?? 0));
  const { roots, nodes } = flattened(forest);
  let odds = baseScore(probability);
  for (let at of roots) {
    for (let feature = nodes[at] ?? leaf; feature !== leaf; feature = nodes[at] ?? leaf)
      at = (values[feature] ?? 0) <= (nodes[at + 1] ?? 0) ? at + nodeSize : (nodes[at + 2] ?? 0);
    odds += nodes[at + 1] ?? 0;
  }
  return odds;
}
