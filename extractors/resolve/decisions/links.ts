// Links each decision with the amendments, vote and result of its motion, and asks the table for its outcome.

import { type DecisionAnnotation, passagesOf } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { type Proposal, passing } from '#extractors/annotations/proposal.ts';
import { hull } from '#extractors/annotations/spans.ts';
import { hasGrounds } from '#extractors/parse/decisions/grounds.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { type Decision, isFormal, isWon, type LinkContext, reportedOutcome } from './context.ts';
import { mainVerbOf, verbOfMotion } from './main-verb.ts';
import { extentOf, isInText } from './motions/items.ts';
import { fateOf, type Motion, resultOf, voteOf } from './motions/motion.ts';
import { isPlainMotion } from './proposals.ts';
import { isOpen, statedResult } from './results.ts';
import type { Setting } from './setting.ts';
import { withSettings } from './setting.ts';

/** `decisions` are in printed order. */
export function allLinked(decisions: readonly Decision[], context: LinkContext): DecisionAnnotation[] {
  const all: DecisionAnnotation[] = [];
  for (const [decision, setting] of withSettings(decisions, context))
    all.push(linked(decision, setting, all.at(-1)?.outcome));
  return all;
}

/** `above` is the outcome of the decision before it, for which ditto marks stand. */
function linked(decision: Decision, setting: Setting, above: Outcome | undefined): DecisionAnnotation {
  const { motion, motions, segmented } = setting;
  const { proposed: _proposed, result: _result, candidate: _candidate, isListed: _isListed, ...rest } = decision;
  const fact = {
    ...rest,
    ...votesOf(decision, setting),
    ...(isStep(motion) && { kind: 'step' as const }),
    isLinked: true,
  };
  const amendments = motions.flatMap((each) =>
    each.parent === motion && each.rank === 'amendment' ? (fateOf(each) ?? []) : [],
  );
  if (motion.isAmended) amendments.push('carried');
  const proposal: Proposal = { ...ownProposal(decision, setting, above), amendments };
  const isUnexplained = proposal.reading === 'rejected' && !hasGrounds('rejected', passagesOf(decision), segmented);
  const hasLostMotion = motions.some(
    (each) =>
      each !== motion &&
      fateOf(each) !== 'carried' &&
      each.settlements.length > 0 &&
      (isUnexplained || isInText(each, decision)),
  );
  if (decision.isListed) return decided(fact, proposal);
  // The results were those of its amendments, and the minutes do not say what became of the motion itself.
  const isLeft =
    motion.form === 'moved' && !fateOf(motion) && motions.some((each) => each.parent === motion && fateOf(each));
  if (isLeft && !isFormal(decision) && !reportedOutcome(decision, segmented))
    return decided(fact, { ...proposal, isOpen: true });
  if (!hasLostMotion || fateOf(motion) !== 'carried') return decided(fact, proposal);
  const sentence = resultOf(motion)?.words ?? hull(motion.settlements.slice(-1));
  const survived: Proposal = { ...proposal, result: { fate: 'carried', words: sentence } };
  const isAmended = amendments.includes('carried');
  if (proposal.reading === 'adopted-amended' ? isAmended : passing.has(proposal.reading))
    return decided(fact, { ...survived, mainVerb: undefined });
  // The reader has taken the other motion for the decision, so the words on the main motion give its meaning.
  const stated = outcomeIn(segmented, extentOf(motion));
  const added = sentence.start >= decision.end && sentence.end <= setting.end ? [sentence] : [];
  // The words and sums of the lost motion are left out, unless a profile or a reviewer has marked them.
  const kept = added.length > 0 && decision.candidate ? [] : passagesOf(decision);
  const passages = [...kept, ...added].map((each) => hull([each]));
  return decided(
    { ...fact, ...hull(passages), passages, outcomeWords: stated?.span },
    { ...survived, reading: stated?.outcome ?? 'unknown', mainVerb: undefined },
  );
}

/** Only its place shows that "Lund moved to amend the rate" amends a motion, which then has its own result and row. */
function isStep({ rank, form, parent }: Motion): boolean {
  const isOnMotion = rank === 'amendment' && form === 'moved' && parent?.form === 'moved';
  return isOnMotion && parent.decisions.length > 0 && fateOf(parent) !== undefined;
}

/** Where the votes of an item stand above their decisions, only a motion's own vote is known. */
function votesOf(
  decision: Decision,
  { motion, motions, segmented }: Setting,
): Pick<DecisionAnnotation, 'vote' | 'otherVotes' | 'movers'> {
  const places = (settlements: Motion['settlements']): Span[] =>
    settlements.flatMap(({ vote, namesOnlyMovers }) => (vote && !namesOnlyMovers ? hull([vote]) : []));
  const isPlain = motions.every(({ rank, form }) => rank === 'main' && form !== 'moved');
  const [first, last] = [motions[0], motions.at(-1)];
  if (isPlain && first?.decisions.length === 0 && last?.decisions.length && !places(last.settlements).length) {
    const isApproved = fateOf(motion) === 'carried' || passing.has(reportedOutcome(decision, segmented));
    return {
      otherVotes: isApproved
        ? places(motions.flatMap((each) => (fateOf(each) === 'lost' ? each.settlements : [])))
        : [],
    };
  }
  // A result that no words belong to may be the rest of this motion's vote.
  const mayBeOwn = (each: Motion): boolean =>
    each.rank === 'main' &&
    !each.words &&
    fateOf(each) !== 'lost' &&
    (!voteOf(motion) || motions.indexOf(each) > motions.indexOf(motion));
  const others = motions.flatMap((each) => [
    ...each.earlierSettlements,
    ...(each === motion || mayBeOwn(each) ? [] : each.settlements),
  ]);
  const movers = motions.length > 1 ? motion.movers : undefined;
  return { vote: places(motion.settlements).at(-1), otherVotes: places(others), movers };
}

function ownProposal(decision: Decision, setting: Setting, above: Outcome | undefined): Proposal {
  const votes = setting.ownVotes.map(({ result }) => result ?? null);
  if (above && isDitto(decision, setting.segmented)) return { reading: above, votes };
  // A won vote below the decision may be on it, even if its words suggest another motion.
  const isCarried = fateOf(setting.motion) === 'carried' || (votes.length === 0 && setting.votes.some(isWon));
  const mainVerb = decision.isListed ? undefined : (mainVerbOf(decision, setting) ?? verbOfMotion(decision, setting));
  return {
    reading: decision.proposed,
    mainVerb,
    votes,
    result: statedResult(decision, mainVerb !== undefined, setting),
    isOpen: !isCarried && isOpen(decision, mainVerb !== undefined, setting),
    isPlain: setting.ownVotes.some(isWon) && (setting.motion.rank === 'amendment' || isPlainMotion(decision, setting)),
  };
}

/** Nothing but ditto marks, or words for them. */
export function isDitto(decision: Span, { folded, lexicon }: Setting['segmented']): boolean {
  const words = sliceOf(folded, decision).split(/[\s"„“”〃'’‘.,–—-]/u);
  return words.every((word) => word === '' || lexicon.language.historical.dittos.includes(word));
}
