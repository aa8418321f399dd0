// Ranks the choices for the payee of a sum with a linear model. `npm run train:payees` fits its weights.
import type { Span } from '#extractors/text/span.ts';
import type { Choice } from './choices.ts';
import committed from './weights.json' with { type: 'json' };

export type Weights = Readonly<Record<string, number>>;

/** The probability from which a name is given. Chosen with whole organisations left out. */
export const minProbability = 0.4;

/** The likeliest name, unless it is less likely than `min`. */
export function bestName(
  choices: readonly Choice[],
  weights: Weights = committed,
  min = minProbability,
): Span | undefined {
  const scored = choices.map((choice) => ({
    ...choice,
    odds: Math.exp(choice.features.reduce((score, feature) => score + (weights[feature] ?? 0), 0)),
  }));
  const total = (some: typeof scored): number => some.reduce((all, { odds }) => all + odds, 0);
  const [best] = scored.filter(({ name }) => name).sort((one, other) => other.odds - one.odds);
  if (!best) return undefined;
  // "Holm" and "Holm Paving" speak for the same payee.
  const agreeing = scored.filter(({ words }) => words && (words.includes(best.words) || best.words.includes(words)));
  return total(agreeing) >= min * total(scored) ? best.name : undefined;
}
