// Withdraws a reader's proposal that neither the words nor the votes of a decision support.

import { passagesOf } from '#extractors/annotations/annotation.ts';
import { dropped } from '#extractors/annotations/proposal.ts';
import { choosesThing } from '#extractors/assemble/details/choices.ts';
import { sentencesOf } from '#extractors/assemble/details/place.ts';
import { cuesIn, detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import { hasGrounds } from '#extractors/parse/decisions/grounds.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { type Decision, isFormal, isMoved, isWon, type LinkContext, reportedOutcome } from './context.ts';
import { fateOf } from './motions/motion.ts';
import { approves, likelyOutcome, minUnstated, probabilityOf } from './proposals.ts';
import type { Setting } from './setting.ts';
import { withSettings } from './setting.ts';

/** Multiplies the confidence of an outcome that no known word states. */
const ungroundedFactor = 0.7;

const rare: ReadonlySet<Outcome> = new Set(['rejected', 'withdrawn', 'postponed', 'elected']);

export function proposalHasGrounds(decisions: readonly Decision[], context: LinkContext): Decision[] {
  return withSettings(decisions, context).map(([decision, setting]) => {
    if (decision.isListed) return decision;
    const stated = withStatedOutcome(decision, setting);
    // "The committee chose the site on Mill Lane." elects nobody.
    const isThing =
      stated.proposed === 'elected' && choosesThing({ ...setting, passages: passagesOf(stated) }, setting);
    const proposed = isThing ? 'adopted' : (besideAdvice(stated, setting) ?? stated.proposed);
    return proposed === decision.proposed ? stated : { ...stated, proposed, outcomeWords: undefined };
  });
}

/** A rare outcome that no known word or vote states needs a confident network, and no approval in the text. */
function withStatedOutcome(decision: Decision, { segmented, motion, ownVotes, titles, isAdapted }: Setting): Decision {
  const { candidate, proposed, outcomeWords } = decision;
  if (!candidate || !rare.has(proposed)) return decision;
  // "Ek voted no" in a vote that was won is no word of rejection.
  const telling = ownVotes.filter(
    (vote) => proposed !== 'rejected' || !isWon(vote) || outcomeIn(segmented, [vote])?.outcome === 'rejected',
  );
  const texts = [...passagesOf(decision), ...telling, ...(outcomeWords ? [outcomeWords] : [])];
  const isGrounded = (each: Outcome): boolean =>
    each === candidate.verdict?.outcome ||
    (each === 'rejected' && ownVotes.some(({ result }) => result === 'fail' || result === 'tied')) ||
    hasGrounds(each, each === 'elected' ? [...texts, ...titles.slice(0, 1)] : texts, segmented);
  if (isGrounded(proposed)) return decision;
  const isApproved = approves(passagesOf(decision), segmented);
  // The network takes plain remarks for postponements.
  const needsWords = proposed === 'elected' || (proposed === 'postponed' && !candidate.verdict && !isAdapted);
  // However sure the network is, its guess cannot stand against the motion's printed result or its vote.
  const isCarried = dropped.has(proposed) && (ownVotes.some(isWon) || fateOf(motion) === 'carried');
  if (!needsWords && !isApproved && !isCarried && probabilityOf(new Set([proposed]), candidate) >= minUnstated)
    return { ...decision, confidence: decision.confidence * ungroundedFactor };
  const next = likelyOutcome(candidate, passagesOf(decision), segmented, isGrounded);
  const stated = [candidate.verdict?.outcome, outcomeIn(segmented, texts)?.outcome];
  const isSupported = rare.has(next) || stated.includes(next) || (next === 'adopted' && ownVotes.some(isWon));
  const isOpposite =
    dropped.has(proposed) !== dropped.has(next) && !(isApproved && reportedOutcome(decision, segmented));
  return { ...decision, proposed: isSupported && !isOpposite ? next : 'unknown' };
}

/** "It grants the permit. It recommends keeping the tree." decides, and does not only advise. */
function besideAdvice(decision: Decision, setting: Setting): Outcome | undefined {
  const { segmented } = setting;
  const { folded, lexicon } = segmented;
  const { recommending, outcomes } = decisionMatchers(lexicon);
  const { superiors, recommendations, awaiting } = detailWords(lexicon);
  const { candidate, proposed } = decision;
  if (!candidate || (proposed !== 'recommended' && proposed !== 'unknown')) return undefined;
  // "The board resolves to grant the permit." has no word of advice at all.
  const { verdict } = candidate;
  const isResolved = proposed === 'recommended' && verdict?.rule === 'decision-formal' && verdict.outcome === 'adopted';
  if (isResolved && ![recommending, recommendations, superiors].some((each) => hasCue(each, folded, decision)))
    return 'adopted';
  const [first, ...rest] = sentencesOf(setting, [decision]);
  const aside = rest.find(
    (each) => hasCue(recommending, folded, each) && !lacksSubject(sliceOf(folded, each), lexicon),
  );
  if (!first || !aside || hasCue(superiors, folded, decision)) return undefined;
  // "It grants the proposed permit." moves nothing.
  const stated = outcomeIn(segmented, [first]);
  if (isMoved({ start: first.start, end: stated?.span.end ?? first.end }, segmented)) return undefined;
  if (hasCue(recommending, folded, first) || hasCue(recommendations, folded, first)) return undefined;
  if (approves([first], segmented)) return 'adopted';
  // In unknown words, the first sentence is what was resolved if the advice is not to approve or reject anything.
  const advised = { start: cuesIn(recommending, folded, aside).at(-1)?.end ?? aside.end, end: aside.end };
  const isOnMatter = [outcomes, awaiting, recommendations].some((each) => hasCue(each, folded, advised));
  if (isOnMatter || !isFormal(decision) || stated) return undefined;
  return setting.ownVotes.some(isWon) ? 'adopted' : 'unknown';
}
