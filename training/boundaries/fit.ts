// Fits a logistic regression to hashed features with AdaGrad. Seeded.
import { weightUnit } from '#extractors/meetings/model/installed.ts';
import { type Feature, type FittedWeights, probabilityOf } from '#extractors/meetings/model/linear.ts';
import { chanceOf } from '#fixtures/chance.ts';

export interface Example {
  readonly features: readonly Feature[];
  readonly isTrue: boolean;
  readonly organisation: string;
}

/** A feature of fewer organisations could be a name, and would not carry over to other minutes. */
const minOrganisations = 3;
const epochs = 8;
const learningRate = 0.05;
/** Keeps the first steps of a rare feature small. */
const initialSquares = 0.3;
/** The share of features that each step leaves out, so that no few of them decide alone. */
const dropout = 0.3;
/** Smaller weights are left out, which halves the file. */
const minWeight = 0.025;
/** Most rows are plainly no opening, and looking at them only every third epoch saves most of the time. */
const minError = 0.002;

/** Returns a function that fits the examples of the organisations that it is told to use. */
export function fitterOf(examples: readonly Example[]): (isUsed: (organisation: string) => boolean) => FittedWeights {
  const indices = new Map<Feature, number>();
  const indexOf = (feature: Feature): number => indices.get(feature) ?? indices.set(feature, indices.size).size - 1;
  const random = chanceOf(0);
  const encoded = examples
    .map(({ features, isTrue, organisation }) => ({
      active: features.map(indexOf),
      isTrue,
      organisation,
      order: random.next(),
    }))
    .sort((a, b) => a.order - b.order);
  return (isUsed) => {
    const used = encoded.filter(({ organisation }) => isUsed(organisation));
    const weights = descend(used, organisationCounts(used, indices.size));
    const rounded = Array.from(
      indices,
      ([feature, i]) => [feature, Math.round((weights[i] ?? 0) / weightUnit) * weightUnit] as const,
    );
    return new Map(rounded.filter(([, weight]) => Math.abs(weight) >= minWeight).sort(([a], [b]) => a - b));
  };
}

type Encoded = Omit<Example, 'features'> & { readonly active: readonly number[] };

function organisationCounts(examples: readonly Encoded[], size: number): Uint32Array {
  const [counts, lastSeen] = [new Uint32Array(size), new Int32Array(size).fill(-1)];
  for (const [group, own] of [...Map.groupBy(examples, ({ organisation }) => organisation).values()].entries())
    for (const { active } of own)
      for (const i of active) {
        if (lastSeen[i] !== group) counts[i] = (counts[i] ?? 0) + 1;
        lastSeen[i] = group;
      }
  return counts;
}

function descend(examples: readonly Encoded[], counts: Uint32Array): Float64Array {
  const weights = new Float64Array(counts.length);
  const squares = new Float64Array(counts.length).fill(initialSquares);
  const random = chanceOf(0);
  const wasEasy = new Uint8Array(examples.length);
  for (let epoch = 0; epoch < epochs; epoch++)
    for (const [n, { active, isTrue }] of examples.entries()) {
      if (wasEasy[n] && epoch % 3 !== 0) continue;
      const salt = random.int(0, 2 ** 30);
      const isKept = (i: number): boolean => Math.imul(i ^ salt, 0x9e3779b1) >>> 24 >= 256 * dropout;
      let score = 0;
      for (const i of active) if (isKept(i)) score += weights[i] ?? 0;
      const error = probabilityOf(score / (1 - dropout)) - Number(isTrue);
      wasEasy[n] = Number(Math.abs(error) < minError);
      if (wasEasy[n]) continue;
      for (const i of active) {
        if ((counts[i] ?? 0) < minOrganisations || !isKept(i)) continue;
        squares[i] = (squares[i] ?? 0) + error * error;
        weights[i] = (weights[i] ?? 0) - (learningRate * error) / Math.sqrt(squares[i]);
      }
    }
  return weights;
}
