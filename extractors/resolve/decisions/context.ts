// What the constraints on decisions know of the document.

import type { DecisionAnnotation, VoteAnnotation } from '#extractors/annotations/annotation.ts';
import type { Result } from '#extractors/annotations/proposal.ts';
import { indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import { maxLinkDistance } from '#extractors/assemble/placement.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { isOnAnother } from '#extractors/parse/decisions/main-motions.ts';
import { decisionMatchers, matchesExcept } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import type { Outlined } from '#extractors/tagger/decode/choice.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import type { Reading } from '../constraints.ts';

export interface DecisionContext extends Outlined {
  readonly votes: readonly VoteAnnotation[];
}

export type LinkContext = Omit<DecisionContext, 'candidates'>;

/** A decision before it is linked. It has no outcome yet, so no constraint can read or write one. */
export interface UnlinkedDecision extends DecisionAnnotation {
  readonly outcome?: never;
  /** What its reader takes the text to mean. */
  readonly proposed: Outcome;
  /** The proposal comes from a profile's own list of words, and means what the profile says. */
  readonly isListed?: boolean | undefined;
  /** Result words that its reader has found. */
  readonly result?: Result | undefined;
}

export type Decision = Reading<UnlinkedDecision>;

export const isWon = ({ result }: VoteAnnotation): boolean => result === 'pass';
export const isLost = ({ result }: VoteAnnotation): boolean => result === 'fail';

/** The item in which a span starts, with its heading. */
export function itemAround(
  { start }: Span,
  { headings, rules }: Pick<Outlined, 'headings'> & { readonly rules: Pick<Scope, 'segmented'> },
): Span {
  const next = indexAfter(headings, start);
  const at = (headings[next]?.from ?? Infinity) <= start ? next : next - 1;
  return { start: headings[at]?.from ?? 0, end: headings[at + 1]?.from ?? rules.segmented.layout.text.length };
}

/** The votes in a decision, and those that follow it in its item before the next decision. */
export function votesOn(decision: Span, next: Span | undefined, context: LinkContext): VoteAnnotation[] {
  const end = Math.min(decision.end + maxLinkDistance, next?.start ?? Infinity, itemAround(decision, context).end);
  return spansIn(context.votes, { start: decision.start, end }).filter(
    (vote) => !isAboutAnother(vote, decision, context),
  );
}

/** Whether a result is that of an amendment or a procedural motion, and the decision is on neither. */
export function isAboutAnother(
  result: Span,
  decision: Span,
  { rules: { segmented } }: { readonly rules: Pick<Scope, 'segmented'> },
): boolean {
  const { folded, lexicon } = segmented;
  return isOnAnother(sliceOf(folded, decision), sliceOf(folded, result), lexicon);
}

/** Whether the rules have found it under a label or in a formal resolution. */
export function isFormal({ candidate }: Decision): boolean {
  return candidate?.verdict?.rule === 'decision-label' || candidate?.verdict?.rule === 'decision-resolution';
}

/** Where the rules have missed a heading, their outcome may be that of another item, and then says nothing here. */
export function withinItems(context: DecisionContext): DecisionContext {
  const candidates = context.candidates.map((each) => {
    const ruled = each.verdict?.annotation;
    const words = ruled?.role === 'decision' && ruled.outcomeWords;
    const isElsewhere = words && itemAround(words, context).start !== itemAround(each, context).start;
    return isElsewhere ? { ...each, verdict: undefined, agreement: 0 } : each;
  });
  return { ...context, candidates };
}

export function isMoved({ start, end }: Span, { folded, lexicon }: Segmented, reach = 0): boolean {
  const words = folded.slice(Math.max(0, start - reach), end);
  const { moving } = voteMatchers(lexicon);
  return [decisionMatchers(lexicon).proposing, moving].some((each) => hasPhrase(each, words));
}

/** Also "Motion by Ek", which has no verb. */
export function isMotion(span: Span, segmented: Segmented): boolean {
  const { folded, lexicon } = segmented;
  return isMoved(span, segmented) || hasPhrase(voteMatchers(lexicon).motions, sliceOf(folded, span));
}

/** The outcome that a sentence reports ("was approved"), and not one that it only words ("to approve"). */
export function reportedOutcome(sentence: Span, segmented: Segmented): Outcome | undefined {
  const words = sliceOf(segmented.folded, sentence);
  const { formal, soft, bare, fragments } = decisionMatchers(segmented.lexicon);
  const [{ wordings }, keys] = [voteMatchers(segmented.lexicon), wordKeys(words)];
  const reports = [formal, soft, bare, fragments].some((each) => matchesExcept(each, wordings, words, keys).length > 0);
  return reports ? outcomeIn(segmented, [sentence])?.outcome : undefined;
}
