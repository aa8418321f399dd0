// The linear model that says what a sentence of a decision means, or what a proposal asks. `npm run train:verdicts` fits both.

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

/** For each label, the weight of each feature. */
export type Weights = Readonly<Record<string, Readonly<Record<string, number>>>>;

/** The probability of each label, in the order of `weights`. That is the order of the list that it was fitted with. */
export function chancesOf(features: readonly string[], weights: Weights): number[] {
  const odds = Object.values(weights).map((own) => Math.exp(features.reduce((sum, name) => sum + (own[name] ?? 0), 0)));
  const total = odds.reduce((sum, each) => sum + each, 0);
  return odds.map((each) => each / total);
}

export function likeliest(chances: readonly number[]): Meaning {
  return meanings[chances.indexOf(Math.max(...chances))] ?? 'none';
}
