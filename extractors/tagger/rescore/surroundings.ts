// Features of any candidate: what the network and the rules say of it, and which other candidates lie at or near it.
import { indexAfter, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { eraOf } from '#extractors/assemble/era.ts';
import type { Features } from '#extractors/confidence/features.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Candidate } from '../decode/candidates.ts';
import type { Tagging } from '../decode/choice.ts';
import type { Role } from '../labels.ts';

/** The value of a feature that does not apply, such as the probability of the entry before a list's first. */
export const none = -1;

export interface Surroundings extends Tagging {
  readonly isOld: boolean;
  /** In printed order. */
  of(role: Role): readonly Candidate[];
  /** The probability that a character of the span lies in a span of the role, on average. */
  cover(role: Role, span: Span): number;
  /** The expected number of spans of the role that touch the span. */
  count(role: Role, span: Span): number;
}

export function surroundingsOf(tagging: Tagging): Surroundings {
  const byRole = Map.groupBy(tagging.candidates, ({ role }) => role);
  const of = (role: Role): readonly Candidate[] => byRole.get(role) ?? [];
  const total = (role: Role, span: Span, share: (each: Span) => number): number =>
    spansIn(of(role), span).reduce((sum, each) => sum + each.probability * share(each), 0);
  return {
    ...tagging,
    isOld: eraOf(tagging.rules) === 'old',
    of,
    cover: (role, span) => total(role, span, (each) => overlap(each, span) / Math.max(1, span.end - span.start)),
    count: (role, span) => total(role, span, () => 1),
  };
}

export function mean(values: readonly number[]): number {
  return values.length === 0 ? none : values.reduce((a, b) => a + b, 0) / values.length;
}

export function ownFeatures(candidate: Candidate, { rules, cover, isOld }: Surroundings): Features {
  const { start, end, probability, network, touched, agreement, verdict } = candidate;
  const { blocks } = rules.segmented.layout;
  const [first, last] = [blocks[indexAfter(blocks, start)], blocks[indexAfter(blocks, end - 1)]];
  return {
    probability,
    network,
    touched,
    agreement,
    ruleConfidence: verdict && agreement > 0 ? verdict.confidence : none,
    isOld: Number(isOld),
    length: end - start,
    textBefore: start - (first?.start ?? 0),
    textAfter: (last?.end ?? end) - end,
    inRecommendation: cover('recommendation', candidate),
    inEarlierDecision: cover('earlierDecision', candidate),
  };
}
