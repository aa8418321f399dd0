// Scores the payee ranker on organisations that its fit has not seen.
import { bestName, type Weights } from '#extractors/assemble/details/payees/ranker.ts';
import { type Example, minSimilarity, similarity } from './examples.ts';
import { fitRanker } from './fit.ts';

const folds = 10;

/** Gives each example the weights of a fit without its organisation. */
export function heldOutWeights(examples: readonly Example[], ridge: number, prior?: Weights): Map<Example, Weights> {
  const foldOf = ({ organisation }: Example): number => organisation % folds;
  return new Map(
    Array.from(Map.groupBy(examples, foldOf)).flatMap(([fold, own]) => {
      const others = examples.filter((each) => foldOf(each) !== fold);
      const weights = fitRanker(others, ridge, prior);
      return own.map((example) => [example, weights] as const);
    }),
  );
}

/** `min` is the probability from which a name is given. A wrong name is both false and missed. */
export function scoreOf(fitted: ReadonlyMap<Example, Weights>, min: number): string {
  let [right, given, wanted] = [0, 0, 0];
  for (const [{ choices, payees }, weights] of fitted) {
    const best = bestName(choices, weights, min);
    const words = best && choices.find(({ name }) => name === best)?.words;
    right += Number(words !== undefined && similarity(words, payees) >= minSimilarity);
    given += Number(words !== undefined);
    wanted += Number(payees.length > 0);
  }
  return `F1 ${((200 * right) / (given + wanted)).toFixed(1)} (${right} right of ${given} given, ${wanted} labelled)`;
}
