// Fits a softmax over the choices of each sum: its payees, or its kinds.
import type { Weights } from '#extractors/assemble/details/payees/ranker.ts';
import { type Example, minSimilarity, similarity } from './examples.ts';

/** A feature needs examples from so many organisations, so that no weight stands for one template. */
const minOrganisations = 3;
/** The sums of one organisation are correlated, so those beyond this many count less. */
const fullyCounted = 4;
const rounds = 120;

/** Which choices are right. If the payee is none of them, it is right to give no payee. */
function targetsOf({ choices, payees }: Example): boolean[] {
  const shares = choices.map(({ words }) => similarity(words, payees));
  const best = Math.max(...shares);
  return choices.map(({ name }, i) => (best < minSimilarity ? name === undefined : shares[i] === best));
}

/** The features of each choice, and whether it is right. */
export interface Problem {
  readonly organisation: number;
  readonly choices: readonly { readonly features: readonly string[] }[];
  readonly targets: readonly boolean[];
}

export function fitRanker(examples: readonly Example[], ridge: number, prior: Weights = {}): Weights {
  const problems = examples.map((example) => ({ ...example, targets: targetsOf(example) }));
  return fitSoftmax(problems, ridge, prior);
}

/** `ridge` is the L2 penalty on the distance from the `prior` weights, and `rate` the first step of AdaGrad. */
export function fitSoftmax(examples: readonly Problem[], ridge: number, prior: Weights = {}, rate = 0.5): Weights {
  const groups = [...Map.groupBy(examples, ({ organisation }) => organisation).values()];
  const used = groups.flatMap((own) => [
    ...new Set(own.flatMap(({ choices }) => choices.flatMap((each) => each.features))),
  ]);
  const names = Array.from(Map.groupBy(used, (name) => name))
    .flatMap(([name, { length }]) => (length >= minOrganisations || name in prior ? name : []))
    .sort();
  const index = new Map(names.map((name, at) => [name, at]));
  const rows = groups.flatMap((own) =>
    own.map((example) => ({
      share: Math.min(1, Math.sqrt(fullyCounted / own.length)),
      targets: example.targets,
      choices: example.choices.map(({ features }) => features.flatMap((name) => index.get(name) ?? [])),
    })),
  );
  const first = Float64Array.from(names, (name) => prior[name] ?? 0);
  let weights = first;
  let squares = new Float64Array(names.length);
  for (let round = 0; round < rounds; round++) {
    const gradient = weights.map((weight, at) => ridge * (weight - (first[at] ?? 0)));
    for (const row of rows) addGradient(gradient, weights, row);
    squares = squares.map((square, at) => square + (gradient[at] ?? 0) ** 2);
    weights = weights.map((weight, at) => weight - (rate * (gradient[at] ?? 0)) / Math.sqrt(squares[at] || 1));
  }
  return { ...prior, ...Object.fromEntries(names.map((name, at) => [name, Number((weights[at] ?? 0).toFixed(2))])) };
}

interface Row {
  readonly share: number;
  readonly targets: readonly boolean[];
  /** The indices of each choice's features. */
  readonly choices: readonly (readonly number[])[];
}

function addGradient(gradient: Float64Array, weights: Float64Array, { share, targets, choices }: Row): void {
  const odds = choices.map((features) => Math.exp(features.reduce((score, at) => score + (weights[at] ?? 0), 0)));
  const all = odds.reduce((total, each) => total + each, 0);
  const right = odds.reduce((total, each, i) => total + (targets[i] ? each : 0), 0);
  for (const [i, features] of choices.entries()) {
    const error = share * (odds[i] ?? 0) * (1 / all - (targets[i] ? 1 / right : 0));
    for (const at of features) gradient[at] = (gradient[at] ?? 0) + error;
  }
}
