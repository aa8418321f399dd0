// Constraints on where a decision starts and ends.

import { passagesOf } from '../../annotations/annotation.ts';
import { byStart, hull, indexAfter, sameSpan, sharedLength, spansIn } from '../../annotations/spans.ts';
import type { Segmented } from '../../outline/model.ts';
import { labelRole } from '../../outline/sections/labels.ts';
import { isOnAnother } from '../../parse/decisions/main-motions.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { rulingIn } from '../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { sameVerdict } from '../../tagger/decode/choice.ts';
import { isLowercaseAt } from '../../text/characters.ts';
import { hasPhrase, openingOf } from '../../text/phrases/matcher.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { antecedentOf } from './antecedent.ts';
import {
  type Decision,
  type DecisionContext,
  isAboutAnother,
  isFormal,
  isLost,
  isMoved,
  itemAround,
  votesOn,
} from './context.ts';
import { dropped, likelyOutcome } from './outcomes.ts';

/** Characters in a sentence that only reports the result of the proposal before it. */
const maxResultLength = 80;
/** Characters of a sentence that only names what the next one decides on. */
const maxSubjectLength = 80;
/** Characters before the words of a motion in which it is said to be moved. */
const moverReach = 30;
/** Characters of punctuation between two passages. */
const maxGap = 3;
/** The share of words from which a candidate stands for the whole text under a label. */
const minShared = 0.6;
/** From this confidence, a decision may start or end within a sentence, as a quoted motion does. */
const sureEdges = 0.65;
/** The probability from which a passage continues the decision before it. */
const minFurther = 0.6;

/** The text under a label is one decision, and none breaks off after "(a) …;" or within its own list. */
export function rulesGiveEdges(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { text } = context.rules.segmented.layout;
  let end = 0;
  return decisions.flatMap((decision) => {
    const { candidate } = decision;
    const { verdict, agreement = 0 } = candidate ?? {};
    const isWhole = isFormal(decision) && agreement >= minShared;
    const breaksOff =
      agreement > 0 &&
      decision.end < (verdict?.end ?? 0) &&
      (/[;,:]/u.test(text.slice(decision.end - 1, decision.end + 1)) || endsWithinList(decision, text));
    const span = (candidate && (isWhole || breaksOff ? verdict : sameVerdict(candidate)))?.entry ?? decision;
    const own = span.start < end ? decision : span;
    if (own.start < end) return [];
    // The rules may have missed a heading, below which the next item keeps its own decision.
    end = Math.min(own.end, itemAround(decision, context).end);
    return sameSpan(own, decision) ? decision : { ...decision, start: own.start, end: own.end };
  });
}

/** It opens a list, and the next line has the same bullet. */
function endsWithinList({ start, end }: Span, text: string): boolean {
  const [, bullet] = /:(\n[^\p{L}\p{N}\s])\s/u.exec(text.slice(start, end)) ?? [];
  return bullet !== undefined && text.startsWith(bullet, end);
}

/** "On motion of Ek, the board sold the boat.": a decision is the whole sentence, if the rules read that as one. */
export function sentenceIsWhole(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  const { layout, lexicon } = context.rules.segmented;
  if (context.isAdapted) return decisions;
  return decisions.map((decision) => {
    const { verdict, agreement } = decision.candidate ?? {};
    if (!verdict || !agreement || isFormal(decision)) return decision;
    const lead = { start: verdict.start, end: decision.start };
    if (lead.start >= lead.end || lead.start < itemAround(decision, context).start) return decision;
    if (spansIn(decisions, lead).length > 0 || spansIn(context.headings, lead).length > 0) return decision;
    const [first, second] = sentencesIn(layout.text, hull([lead, decision]), lexicon);
    const isOne = first && (first.end > lead.end || (layout.text[first.end - 1] === ';' && second?.start === lead.end));
    if (!isOne || lead.end - lead.start > maxResultLength) return decision;
    const passages = decision.passages?.map((each, i) => (i === 0 ? hull([lead, each]) : each));
    return { ...decision, start: lead.start, ...(passages && { passages }) };
  });
}

/** "~The council~, by a unanimous vote, lets the mayor take out a loan.": a doubtful decision is not cut within a sentence. */
export function coversSentences(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  if (context.isAdapted) return decisions;
  const { layout, folded, lexicon } = context.rules.segmented;
  const { text } = layout;
  return decisions.map((decision, i) => {
    const paragraphs = spansIn(layout.blocks, decision);
    if (decision.confidence >= sureEdges || decision.passages || paragraphs.length === 0) return decision;
    const whole = hull([decision, ...spansIn(sentencesIn(text, hull(paragraphs), lexicon), decision)]);
    const others = [decisions[i - 1] ?? [], decisions[i + 1] ?? [], spansIn(context.headings, whole)].flat();
    const isProse = (part: Span): boolean =>
      sharedLength(others, [part]) === 0 && /(?<!\p{L})\p{Ll}{3}/u.test(sliceOf(text, part));
    const lead = { start: whole.start, end: decision.start };
    const isLabel = labelRole(sliceOf(folded, lead).replace(/[\s:]{1,3}$/u, ''), lexicon) !== null;
    const start = isLowercaseAt(text, decision.start) && isProse(lead) && !isLabel ? whole.start : decision.start;
    const end = isProse({ start: decision.end, end: whole.end }) ? whole.end : decision.end;
    return sameSpan({ start, end }, decision) ? decision : { ...decision, start, end };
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

/** "Ek and Holm stand for election. Both re-elected.": a result that names nothing includes what it decides on. */
export function resultHasSubject(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { folded, lexicon } = context.rules.segmented;
  return decisions.map((decision, i) => {
    const { verdict, agreement } = decision.candidate ?? {};
    const from = Math.max(
      decisions[i - 1]?.end ?? 0,
      context.headings[indexAfter(context.headings, decision.start) - 1]?.end ?? 0,
    );
    const antecedent = antecedentOf(decision, from, context);
    if (antecedent) {
      const passages = decision.passages?.map((each, k) => (k === 0 ? hull([antecedent, each]) : each));
      return { ...decision, start: antecedent.start, ...(passages && { passages }) };
    }
    if (!verdict || verdict.start < from || verdict.end > decision.end + 1) return decision;
    const addsSentence = /[.\n]/u.test(context.rules.segmented.layout.text.slice(verdict.start, decision.start));
    const words = sliceOf(folded, decision);
    const { proposed, leaning } = decisionMatchers(lexicon);
    // "A gift to the fire brigade. Motion by Ek, seconded by Holm."
    const isMoverAlone =
      agreement &&
      verdict.rule === 'decision-motion' &&
      !isMoved({ ...verdict, end: decision.start }, context.rules.segmented);
    // Before "This matter was referred.", a long sentence is more often the end of a debate than its subject.
    const isBrief = decision.start - verdict.start <= maxSubjectLength;
    const hasOwnClause = lexicon.language.general.that.some((word) => words.includes(` ${word} `));
    const refersBack =
      openingOf(proposed, words) || (isBrief && !hasOwnClause && (hasPhrase(leaning, words) || isMoverAlone));
    return addsSentence && ((refersBack && words.length <= maxResultLength) || lacksSubject(words, lexicon))
      ? { ...decision, ...verdict.entry, passages: verdict.passages }
      : decision;
  });
}

/** "It was proposed that the accounts be approved. The proposal was agreed." states one outcome twice. */
export function resultIsStatedOnce(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { folded, lexicon } = context.rules.segmented;
  const { proposed } = decisionMatchers(lexicon);
  return joined(decisions, context, (motion, result) => {
    const words = sliceOf(folded, result);
    // "Ek moved to sell. Nobody seconded.": the motion's own words adopt nothing.
    const hasLapsed = result.outcome === 'rejected' && rulingIn(words, lexicon);
    const isPending =
      hasLapsed && spansIn(context.votes, motion).length === 0 && !isAboutAnother(result, motion, context);
    if (isPending && isResultOf(motion, result, context.rules.segmented))
      return { ...withPassage(motion, result), outcome: result.outcome, outcomeWords: hull([result]) };
    const verdict = motion.candidate?.verdict;
    const agrees =
      [motion.outcome, verdict?.outcome].includes(result.outcome) ||
      (result.outcome === 'rejected' && votesOn(motion, result, context).some(isLost));
    if (!agrees || isFormal(result) || words.length > maxResultLength) return null;
    const isSameMotion = verdict?.rule === 'decision-motion' && verdict === result.candidate?.verdict;
    const refersBack =
      isSameMotion || lacksSubject(words, lexicon) || hasPhrase(proposed, words) || rulingIn(words, lexicon);
    // "That the plan be adopted. CARRIED"
    const gap = { start: motion.end, end: result.start };
    const isEcho =
      lacksSubject(words, lexicon) &&
      !lacksSubject(sliceOf(folded, motion), lexicon) &&
      gap.end - gap.start - sharedLength(spansIn(context.votes, gap), [gap]) <= maxGap;
    return (isEcho || isSameMotion || isMoved(motion, context.rules.segmented, moverReach)) &&
      refersBack &&
      spansIn(context.votes, hull([motion, result])).length < 2
      ? withPassage(motion, result)
      : null;
  });
}

/**
 * "After discussion, the council:" and the clauses below it are one decision, as are clauses that end in a semicolon,
 * and those below one vote: "Unanimously⏎Approves the plan.⏎Authorises the mayor to sign."
 */
export function clausesJoin(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { layout, folded, lexicon } = context.rules.segmented;
  const { text } = layout;
  const sharesVote = (first: Decision, second: Decision): boolean => {
    const [vote, more] = spansIn(context.votes, itemAround(first, context));
    const isBelow = vote !== undefined && !more && vote.end < first.end && vote.end >= first.start - maxGap;
    const { outcomes, formal } = decisionMatchers(lexicon);
    const isClause = [outcomes, formal].some((each) => openingOf<unknown>(each, sliceOf(folded, second)));
    return isBelow && isClause && first.outcome === second.outcome && second.start - first.end <= maxGap;
  };
  return joined(decisions, context, (first, second) => {
    if (sharesVote(first, second)) return withPassage(first, second);
    const between = text.slice(first.end - 1, second.start + 1);
    if (!/^[^:;]?\s?[:;]\P{L}{1,8}.$|^[^.]?\s(?:[-–•] )?\p{Ll}$/u.test(between)) return null;
    return { ...withPassage(first, second), outcome: (between.includes(':') ? second : first).outcome };
  });
}

/** The text under one label is one decision, as are "(a) that …" and, after the vote, "(b) that …". */
export function labelJoins(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  return joined(decisions, context, (first, second) => {
    const sharesLabel =
      !context.waived?.includes('labelJoins') &&
      isFormal(first) &&
      first.candidate?.verdict === second.candidate?.verdict;
    const continues = (second.candidate?.values.passage?.[1] ?? 0) > minFurther;
    if (!first.candidate || !(sharesLabel || continues)) return null;
    // A lost amendment would give its outcome to the resolution after it.
    const { folded, lexicon } = context.rules.segmented;
    const isLostAmendment = first.outcome === 'rejected' && isOnAnother('', sliceOf(folded, first), lexicon);
    if (isLostAmendment && second.outcome === 'adopted' && second.candidate?.verdict?.rule === 'decision-resolution')
      return null;
    const whole = withPassage(first, second);
    const outcome = likelyOutcome(first.candidate, passagesOf(whole), context.rules.segmented);
    // The network may mark only the ends of a long text.
    const { rule, passages = [] } = first.candidate.verdict ?? {};
    const between = passages.filter(({ start, end }) => start >= first.end && end <= second.start);
    const skipped = between.filter((each) => spansIn(context.votes, each).length === 0);
    if (!sharesLabel || rule !== 'decision-label') return { ...whole, outcome };
    return { ...whole, outcome, passages: [...passagesOf(whole), ...skipped].sort(byStart) };
  });
}

export function joined(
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

export function withPassage(first: Decision, second: Decision): Decision {
  const passages = [...passagesOf(first), ...passagesOf(second)].map(({ start, end }) => ({ start, end }));
  return { ...first, end: second.end, passages };
}

function isResultOf(motion: Decision, next: Decision, segmented: Segmented): boolean {
  const { layout, folded, lexicon } = segmented;
  const [verdict, nextVerdict] = [motion.candidate?.verdict, next.candidate?.verdict];
  if (verdict && verdict === nextVerdict)
    return dropped.has(verdict.outcome) || sharedLength(verdict.related ?? [], [next]) > 0;
  if (next.end - next.start > maxResultLength || dropped.has(motion.outcome)) return false;
  const isMotion = isMoved(motion, segmented, moverReach);
  const isAdjacent = !/\p{L}/u.test(layout.text.slice(motion.end, next.start));
  if ((verdict?.outcome ?? 'unknown') !== 'unknown') return false;
  const isBare =
    outcomeIn(segmented, [next]) !== null &&
    lacksSubject(sliceOf(folded, next), lexicon) &&
    !lacksSubject(sliceOf(folded, motion), lexicon);
  return isBare
    ? isMotion || (isAdjacent && !nextVerdict?.rule.includes('label'))
    : isMotion && isAdjacent && dropped.has(next.outcome);
}
