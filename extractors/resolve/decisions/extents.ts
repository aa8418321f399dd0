// Constraints on where a decision starts and ends.
import { passagesOf } from '../../annotations/annotation.ts';
import { hull, indexAfter, sameSpan, sharedLength } from '../../annotations/spans.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import type { Segmented } from '../../segment/model.ts';
import { sameVerdict } from '../../sources/tagger/decode/choice.ts';
import { hasPhrase } from '../../text/phrases/matcher.ts';
import { sliceOf } from '../../text/span.ts';
import { type Decision, type DecisionContext, isAboutAnother, isFormal, itemAround } from './context.ts';
import { dropped, likelyOutcome } from './outcomes.ts';

/** Characters in a sentence that only reports the result of the proposal before it. */
const maxResultLength = 80;
/** Characters before the words of a motion in which it is said to be moved. */
const moverReach = 30;
/** The share of words from which a candidate stands for the whole text under a label. */
const minShared = 0.6;
/** The probability from which a passage continues the decision before it. */
const minFurther = 0.6;

/** The text under a label is one decision, and none breaks off after "(a) …;". */
export function rulesGiveEdges(decisions: readonly Decision[], { rules }: DecisionContext): Decision[] {
  const { text } = rules.segmented.layout;
  let end = 0;
  return decisions.flatMap((decision) => {
    const { candidate } = decision;
    const { verdict, agreement = 0 } = candidate ?? {};
    const isWhole = isFormal(decision) && agreement >= minShared;
    const breaksOff =
      agreement > 0 &&
      decision.end < (verdict?.end ?? 0) &&
      /[;,:]/u.test(text.slice(decision.end - 1, decision.end + 1));
    const span = (candidate && (isWhole || breaksOff ? verdict : sameVerdict(candidate)))?.entry ?? decision;
    if (span.start < end) return [];
    end = span.end;
    return sameSpan(span, decision) ? decision : { ...decision, start: span.start, end };
  });
}

/** The text of the next item may be closed to the public. A decision's own heading may lie in it. */
export function endsWithItem(decisions: readonly Decision[], { rules, headings }: DecisionContext): Decision[] {
  return decisions.map((decision) => {
    const { start, end } = decision;
    const at = indexAfter(headings, start);
    const next = headings.slice(at, at + 2).find(({ from }) => from > start);
    if (!next || next.from >= end) return decision;
    return { ...decision, end: start + rules.segmented.layout.text.slice(start, next.from).trimEnd().length };
  });
}

/** "Ek moved that the plan be approved. The motion was lost." is one decision. */
export function resultJoinsMotion(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  return joined(decisions, context, (motion, result) => {
    if (isAboutAnother(result, motion, context) || isAboutAnother(motion, result, context)) return null;
    if (!isResultOf(motion, result, context.rules.segmented)) return null;
    const stated =
      result.outcome === 'adopted-amended' || dropped.has(result.candidate?.verdict?.outcome ?? result.outcome);
    const whole = result.candidate?.agreement ? withPassage(motion, result) : { ...motion };
    return stated || motion.outcome === 'unknown'
      ? { ...whole, outcome: result.outcome, outcomeWords: hull([result]) }
      : whole;
  });
}

/** "(a) that …" and, after the vote, "(b) that …". */
export function passagesJoin(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  return joined(decisions, context, (first, further) => {
    if (!first.candidate || (further.candidate?.values.passage?.[1] ?? 0) <= minFurther) return null;
    const whole = withPassage(first, further);
    return { ...whole, outcome: likelyOutcome(first.candidate, passagesOf(whole), context.rules.segmented) };
  });
}

function joined(
  decisions: readonly Decision[],
  context: DecisionContext,
  join: (first: Decision, second: Decision) => Decision | null,
): Decision[] {
  const found: Decision[] = [];
  for (const decision of decisions) {
    const last = found.at(-1);
    const whole = last && decision.start < itemAround(last, context).end && join(last, decision);
    if (whole) found.splice(-1, 1, whole);
    else found.push(decision);
  }
  return found;
}

function withPassage(first: Decision, second: Decision): Decision {
  const passages = [...passagesOf(first), ...passagesOf(second)].map(({ start, end }) => ({ start, end }));
  return { ...first, end: second.end, passages };
}

function isResultOf(motion: Decision, next: Decision, segmented: Segmented): boolean {
  const { layout, folded, lexicon } = segmented;
  const [verdict, nextVerdict] = [motion.candidate?.verdict, next.candidate?.verdict];
  if (verdict && verdict === nextVerdict)
    return dropped.has(verdict.outcome) || sharedLength(verdict.related ?? [], [next]) > 0;
  if (next.end - next.start > maxResultLength || dropped.has(motion.outcome)) return false;
  const lead = folded.slice(Math.max(0, motion.start - moverReach), motion.end);
  const isMoved = hasPhrase(decisionMatchers(lexicon).proposing, lead) || hasPhrase(voteMatchers(lexicon).moving, lead);
  const isAdjacent = !/\p{L}/u.test(layout.text.slice(motion.end, next.start));
  if ((verdict?.outcome ?? 'unknown') !== 'unknown') return false;
  const isBare =
    outcomeIn(segmented, [next]) !== null &&
    lacksSubject(sliceOf(folded, next), lexicon) &&
    !lacksSubject(sliceOf(folded, motion), lexicon);
  return isBare
    ? isMoved || (isAdjacent && !nextVerdict?.rule.includes('label'))
    : isMoved && isAdjacent && dropped.has(next.outcome);
}
