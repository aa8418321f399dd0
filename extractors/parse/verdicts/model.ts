// The linear model that says what a sentence of a decision means. `npm run train:verdicts` fits it.

/** `motion-lost` and `amendment-carried` settle what members have proposed. `none` is a remark, a reason or dissent. */
export const meanings = [
  'none',
  'adopted',
  'adopted-amended',
  'recommended',
  'noted',
  'rejected',
  'postponed',
  'referred',
  'withdrawn',
  'motion-lost',
  'amendment-carried',
] as const;
export type Meaning = (typeof meanings)[number];

/** For each meaning, the weight of each feature. */
export type Weights = Readonly<Record<Meaning, Readonly<Record<string, number>>>>;

/** The probability of each meaning, in the order of `meanings`. */
export function chancesOf(features: readonly string[], weights: Weights): number[] {
  const odds = meanings.map((each) => Math.exp(features.reduce((sum, name) => sum + (weights[each][name] ?? 0), 0)));
  const total = odds.reduce((sum, each) => sum + each, 0);
  return odds.map((each) => each / total);
}

export function likeliest(chances: readonly number[]): Meaning {
  return meanings[chances.indexOf(Math.max(...chances))] ?? 'none';
}
