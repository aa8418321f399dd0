// The two models that are fitted to real wording: what a verdict means, and what a proposal asks.
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { askFeatures } from '#extractors/parse/asks/features.ts';
import { asks, chosenAsk } from '#extractors/parse/asks/model.ts';
import { verdictFeatures } from '#extractors/parse/verdicts/features.ts';
import { likeliest, meanings } from '#extractors/parse/verdicts/model.ts';

export interface Model {
  /** That of its file of labels, and of the folder with its weights. */
  readonly name: string;
  readonly labels: readonly string[];
  /** Readers look for the rare outcomes, so their sentences count more. */
  readonly shares: Readonly<Record<string, number>>;
  readonly featuresOf: (text: string, lexicon: Lexicon) => string[];
  readonly choose: (chances: readonly number[]) => string;
}

export const verdictModel: Model = {
  name: 'verdicts',
  labels: meanings,
  shares: { rejected: 2, withdrawn: 2, referred: 2, 'motion-lost': 2 },
  featuresOf: verdictFeatures,
  choose: likeliest,
};

export const askModel: Model = {
  name: 'asks',
  labels: asks,
  shares: { refuse: 2, 'put-off': 2, refer: 2 },
  featuresOf: askFeatures,
  choose: chosenAsk,
};
