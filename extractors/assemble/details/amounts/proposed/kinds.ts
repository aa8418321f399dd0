// A linear model gives the kinds of the sums under a label of recommendation or decision. `npm run train:sums` fits it.
import { spansIn } from '#extractors/annotations/spans.ts';
import type { ItemScope } from '#extractors/assemble/details/place.ts';
import { detailWords } from '#extractors/assemble/details/words.ts';
import { isOldText } from '#extractors/languages/old-spelling.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { PrintedSum } from '../sums.ts';
import { kindFeatures } from './features.ts';
import committed from './weights.json' with { type: 'json' };

/** A `part` is a share or the source of another sum. An `adjustment` raises a budget to what is spent anyway. */
export const proposedKinds = ['expenditure', 'part', 'adjustment', 'income', 'fee', 'other'] as const;
export type ProposedKind = (typeof proposedKinds)[number];

/** For each feature, its weights in the order of `proposedKinds`. */
export type KindWeights = Readonly<Record<string, readonly number[]>>;

/** The language of the labels. */
const language = 'da';
/** The probabilities of expenditure from which a sum is unknown, and from which it counts. */
export const proposedLimits = { doubtful: 0.2, sure: 0.5 } as const;
/** An adjustment may be called spending or not, so a sure one is unknown. */
const adjustmentShare = 0.35;

/** The labels are from councils and committees of today. A club's board prints no recommendations, and buys in other words. */
function isLikeLabelled({ segmented: { layout, lexicon, items }, context }: ItemScope): boolean {
  if (lexicon.language.code !== language || isOldText(layout.text, lexicon)) return false;
  const recommends = items.some(({ sections }) => sections.some(({ role }) => role === 'recommendation'));
  return recommends || hasPhrase(detailWords(lexicon).committees, fold(context.bodies.join(', ')));
}

/** The features of each sum that the model reads. `sums` are those of the item. */
export function proposedFeatures(sums: readonly PrintedSum[], scope: ItemScope): Map<PrintedSum, string[]> {
  if (sums.length === 0 || !isLikeLabelled(scope)) return new Map();
  const sections = scope.segment.sections.filter(({ role }) => role === 'recommendation' || role === 'decision');
  return new Map(
    sections.flatMap((section) => {
      const own = spansIn(sums, section.body).filter(
        ({ hasSign, grant, head }) => hasSign && !grant && head !== 'payments',
      );
      return own.map((sum) => [sum, kindFeatures(sum, own, section, scope)] as const);
    }),
  );
}

export function opinionOn(features: readonly string[], weights: KindWeights): NonNullable<PrintedSum['tagged']> {
  const odds = proposedKinds.map((_, i) =>
    Math.exp(features.reduce((sum, name) => sum + (weights[name]?.[i] ?? 0), 0)),
  );
  const total = odds.reduce((sum, each) => sum + each, 0);
  const chance = (kind: ProposedKind): number => (odds[proposedKinds.indexOf(kind)] ?? 0) / total;
  const best = proposedKinds[odds.indexOf(Math.max(...odds))] ?? 'other';
  return {
    kind: best === 'part' || best === 'adjustment' ? 'other' : best,
    expenditure: chance('expenditure') + adjustmentShare * chance('adjustment'),
  };
}

/** The model's opinion replaces the tagger's. Where the tagger is turned off, no sum has a kind. */
export function withProposedKinds(sums: readonly PrintedSum[], scope: ItemScope): PrintedSum[] {
  const described = proposedFeatures(scope.candidates ? sums : [], scope);
  return sums.map((sum) => {
    const features = described.get(sum);
    return features ? { ...sum, tagged: opinionOn(features, committed), isProposed: true } : sum;
  });
}
