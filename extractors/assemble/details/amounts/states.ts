// The states of a sum, the changes that a step can make to them, and what each state becomes in a record.

import type { Span } from '#extractors/text/span.ts';
import { sureKind } from '#schemas/decision.ts';
import type { Amount, AmountKind } from '#schemas/record.ts';
import type { PrintedSum } from './sums.ts';

export interface Sum extends PrintedSum {
  /** `counted` is expenditure, and `unknown` may be. `covered` would be one of the two, but other sums stand for it. */
  readonly state: 'counted' | 'unknown' | 'covered' | 'not spent';
  /** That the state is right. */
  readonly confidence: number;
  /** The reader or the step that gave it this state. */
  readonly reason: string;
  /** The sums that include it, or may. It is left out when sums are added up. */
  readonly coveredBy?: Span | undefined;
  /** It only mentions `coveredBy` again, so the record does not list it. */
  readonly isRepeat?: boolean;
  /** As a reader has named it; null if none has. */
  readonly kind: AmountKind | null;
  /** The tagger's median opinion on the sums that decisions of this meeting state in the same words. */
  readonly common?: PrintedSum['tagged'];
  /** It is printed in the decision or its operative text, or a reader has given it to the decision. */
  readonly isOwn: boolean;
  /** A language model has given its kind, so its wording casts no doubt on it. */
  readonly isGiven?: boolean;
}

/** The confidence of a sum that may as well be expenditure as not. */
export const undecided = 0.5;
/** Confidence 1 is kept for a kind that a person has given. */
const maxConfidence = 0.99;

export const isCounted = ({ state }: Sum): boolean => state === 'counted';
export const isPossible = ({ state }: Sum): boolean => state === 'counted' || state === 'unknown';
export const isReceived = ({ kind }: Sum): boolean => kind === 'income' || kind === 'fee';
export const isUncovered = ({ coveredBy }: Sum): boolean => coveredBy === undefined;

function inState(sum: Sum, state: Sum['state'], confidence: number): Sum {
  return state === sum.state && confidence <= sum.confidence ? sum : { ...sum, state, confidence };
}

export const counted = (sum: Sum): Sum => inState(sum, 'counted', sureKind);
export const unknown = (sum: Sum): Sum => inState(sum, 'unknown', undecided);
export const notSpent = (sum: Sum): Sum => inState(sum, 'not spent', 1);
/** A counted sum becomes unknown, and any other stays as it is. */
export const doubted = (sum: Sum): Sum => (isCounted(sum) ? unknown(sum) : sum);

export function covered(sum: Sum, { start, end }: Span): Sum {
  return { ...(isPossible(sum) ? inState(sum, 'covered', sureKind) : sum), coveredBy: { start, end } };
}

export function perhapsCovered(sum: Sum, { start, end }: Span): Sum {
  return { ...unknown(sum), coveredBy: { start, end } };
}

/** Higher for a sum that is more likely to count. */
export function likelihood({ state, confidence }: Sum): number {
  return state === 'covered' ? 0 : state === 'not spent' ? 1 - confidence : confidence;
}

/** A sum that stands for others takes the state of the one that is most likely to count. */
export function standingFor(sum: Sum, others: readonly Sum[]): Sum {
  const best = others.reduce((a, b) => (likelihood(b) > likelihood(a) ? b : a), sum);
  return best === sum ? sum : { ...sum, state: best.state, confidence: best.confidence, coveredBy: undefined };
}

/** The catalogue counts `expenditure`, lists a confidence below `sureKind` as unknown, and leaves out all else. */
export function recordFields({ state, kind, confidence }: Sum): Required<Pick<Amount, 'kind' | 'confidence'>> {
  return {
    kind: state === 'counted' ? 'expenditure' : kind === 'income' || kind === 'fee' ? kind : 'other',
    confidence: Math.min(maxConfidence, Math.round(confidence * 100) / 100),
  };
}

/** Applies a step to the sums that are no repeats. A changed sum gets the step's reason, unless it has a new one. */
export function withJudged(sums: readonly Sum[], step: (shown: Sum[]) => readonly Sum[], reason: string): Sum[] {
  const judged = new Map(step(sums.filter(({ isRepeat }) => !isRepeat)).map((sum) => [sum.start, sum]));
  return sums.map((sum) => {
    const next = judged.get(sum.start) ?? sum;
    const isChanged = next.state !== sum.state || next.coveredBy !== sum.coveredBy;
    if (next === sum) return sum;
    return { ...next, reason: isChanged ? (next.reason === sum.reason ? reason : next.reason) : sum.reason };
  });
}
