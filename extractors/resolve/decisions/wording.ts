// The grounds for an outcome that lie in a decision's own words.
import type { Outcome } from '../../../schemas/record.ts';
import { passagesOf } from '../../annotations/annotation.ts';
import { choosesThing } from '../../assemble/details/choices.ts';
import { sentencesOf } from '../../assemble/details/place.ts';
import { cuesIn, detailWords, hasCue } from '../../assemble/details/words.ts';
import { hasGrounds } from '../../parse/decisions/grounds.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { resultMatchers } from '../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { isForAnother } from '../../parse/statements/own-recommendations.ts';
import { wordCount } from '../../text/characters.ts';
import { findPhrases, firstPhrase, hasPhrase } from '../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import {
  type Decision,
  type Finding,
  isFormal,
  isListed,
  isMoved,
  isWon,
  reportedOutcome,
  type Setting,
} from './context.ts';
import { approves, carried, dropped, likelyOutcome, minUnstated, probabilityOf } from './outcomes.ts';

/** Words of deciding before what is decided: "Sogneraadet vedtog enstemmigt". */
const maxLeadWords = 4;
/** Characters of a sentence that only states a result. */
const maxResultLength = 80;
/** Multiplies the confidence of an outcome that no known word states. */
const ungroundedFactor = 0.7;

const rare: ReadonlySet<Outcome> = new Set(['rejected', 'withdrawn', 'postponed', 'elected']);

/** Nothing but ditto marks, or words for them. */
export function ditto(decision: Decision, { segmented: { folded, lexicon }, outcomeAbove }: Setting): Finding {
  const words = sliceOf(folded, decision).split(/[\s"„“”〃'’‘.,–—-]/u);
  const isDitto = words.every((word) => word === '' || lexicon.language.historical.dittos.includes(word));
  return isDitto && outcomeAbove ? { outcome: outcomeAbove } : null;
}

/** "It was agreed to defer the plan." postpones it, and "… to accept the lowest bid and reject all others" adopts. */
export function mainVerb(decision: Decision, setting: Setting): Finding {
  const { segmented, ownVotes } = setting;
  const { folded, lexicon } = segmented;
  const { effects, negations, qualified } = resultMatchers(lexicon);
  const [sentence = decision, more] = sentencesOf(setting, [decision]);
  const hasPassed = ownVotes.length > 0 && ownVotes.every(isWon);
  if (decision.outcome === 'noted' && approvesAsWell(sentence, setting)) return { outcome: 'adopted' };
  if ((more && !hasPassed) || isListed(decision)) return null;
  if (hasPassed && decision.outcome !== 'adopted-amended' && hasCue(qualified, folded, sentence))
    return { outcome: 'adopted' };
  const [effect] = cuesIn(effects, folded, sentence);
  if (effect && (decision.outcome === 'adopted' || isAgreed(decision))) {
    const lead = { start: sentence.start, end: effect.start };
    const opensMotion =
      isMoved({ ...lead, end: effect.end }, segmented) && !hasCue(detailWords(lexicon).substance, folded, lead);
    const isDirect = opensMotion || (!more && wordCount(sliceOf(folded, lead)) <= maxLeadWords);
    if (isDirect && !hasCue(negations, folded, lead)) return { outcome: effect.meaning };
  }
  const stated = outcomeIn(segmented, [sentence]);
  if (stated?.outcome !== 'rejected' && !(stated?.outcome === 'postponed' && hasPassed)) return null;
  // The other verb must follow a conjunction, unlike in "to approve the proposal to reject the bids".
  const words = folded.slice(sentence.start, stated.span.start).trimEnd().split(' ');
  const joint = words.findLastIndex((word) => lexicon.language.general.and.includes(word));
  const main = outcomeIn(segmented, [{ ...sentence, end: sentence.start + words.slice(0, joint).join(' ').length }]);
  const isResolved =
    ownVotes.length === 0 && !isMoved(sentence, segmented) && !hasCue(detailWords(lexicon).motions, folded, sentence);
  if (joint < 1 || main?.outcome !== 'adopted' || !(hasPassed || isResolved)) return null;
  const object = { start: main.span.end, end: stated.span.start };
  // "to accept the recommendation and deny the appeal" denies it.
  const isOwn =
    !hasCue(detailWords(lexicon).recommendations, folded, object) &&
    approves([{ ...sentence, end: object.end }], segmented);
  const isJoined = words.length - joint <= maxLeadWords + 2;
  return isOwn && isJoined ? { outcome: 'adopted', outcomeWords: main.span } : null;
}

/** "Resolved to note the receipts and approve the payments.", unlike "It was noted that the county had met and approved it." */
function approvesAsWell(sentence: Span, { segmented, isAdapted }: Setting): boolean {
  const { folded, lexicon } = segmented;
  const { and, that } = lexicon.language.general;
  return cuesIn(decisionMatchers(lexicon).outcomes, folded, sentence).some(({ meaning, start, end }) => {
    const words = sliceOf(folded, { ...sentence, end: start }).split(' ');
    const isJoined = words.slice(-2).some((word) => and.includes(word)) && !words.some((word) => that.includes(word));
    const isPaid = hasCue(detailWords(lexicon).payments, folded, { start: end, end: sentence.end });
    return meaning === 'adopted' && isJoined && isPaid && !isAdapted;
  });
}

/** The network leaves open what the rules take for an adoption. */
function isAgreed({ outcome, candidate }: Decision): boolean {
  return (outcome === 'unknown' || outcome === 'no-decision') && candidate?.verdict?.outcome === 'adopted';
}

/** "The minutes were not approved.", "Resolved that consent be withheld.": the words contradict an adoption. */
export function negation(decision: Decision, setting: Setting): Finding {
  const { segmented } = setting;
  const { folded, lexicon } = segmented;
  const [first] =
    carried.has(decision.outcome) || decision.outcome === 'unknown' ? sentencesOf(setting, [decision]) : [];
  if (!first || isListed(decision)) return null;
  const words = sliceOf(folded, first);
  const approvals = findPhrases(decisionMatchers(lexicon).outcomes, words).filter(({ meaning }) =>
    carried.has(meaning),
  );
  const isNegated = approvals.length > 0 && hasPhrase(resultMatchers(lexicon).negations, words);
  const stated = outcomeIn(segmented, passagesOf(decision))?.outcome;
  const isDenied = stated ? stated === 'rejected' && outcomeIn(segmented, [first])?.outcome === stated : isNegated;
  const isDefeated = approvals.every(({ meaning }) => meaning === 'elected') && words.length < maxResultLength;
  if (isDenied) return { outcome: stated ?? (isDefeated ? 'rejected' : 'unknown') };
  const isWithheld = hasPhrase(detailWords(lexicon).withholding, words) && !approves([first], segmented);
  return isWithheld && !setting.isAdapted ? { outcome: 'unknown' } : null;
}

/** "There was no objection." rejects nothing. */
export function noObjection(decision: Decision, setting: Setting): Finding {
  const { segmented } = setting;
  if ((decision.outcome !== 'rejected' && !isAgreed(decision)) || isListed(decision)) return null;
  const isUnopposed =
    hasCue(resultMatchers(segmented.lexicon).unopposed, segmented.folded, decision) &&
    sentencesOf(setting, [decision]).length === 1;
  const stated = [outcomeIn(segmented, [decision]), decision.candidate?.verdict];
  return isUnopposed && stated.every((each) => each?.outcome !== 'rejected') ? { outcome: 'adopted' } : null;
}

/** "Resolved that the board recommends: …" only advises. "It grants the permit. It recommends keeping the tree." decides. */
export function advice(decision: Decision, setting: Setting): Finding {
  const { segmented } = setting;
  const { folded, lexicon } = segmented;
  const { recommending, outcomes, resolutions } = decisionMatchers(lexicon);
  const { superiors, recommendations, awaiting } = detailWords(lexicon);
  if (!decision.candidate) return null;
  if (decision.outcome === 'adopted' && !setting.isAdapted) {
    const [lead = ''] = /^[^:]{1,80}:/u.exec(sliceOf(folded, decision)) ?? [];
    const advises =
      firstPhrase(resolutions, lead)?.start === 0 && firstPhrase(recommendations, lead)?.end === lead.length;
    // "The council adopts the plan.", as the decision of one of its committees.
    const isDraft =
      decision.candidate.verdict?.outcome === 'recommended' && isForAnother([decision], segmented, setting.context);
    return advises || isDraft ? { outcome: 'recommended' } : null;
  }
  if (decision.outcome !== 'recommended' && decision.outcome !== 'unknown') return null;
  const [first, ...rest] = sentencesOf(setting, [decision]);
  const aside = rest.find(
    (each) => hasCue(recommending, folded, each) && !lacksSubject(sliceOf(folded, each), lexicon),
  );
  // "The board resolves to grant the permit." has no word of advice at all.
  const { verdict } = decision.candidate;
  const isResolved =
    decision.outcome === 'recommended' && verdict?.rule === 'decision-formal' && verdict.outcome === 'adopted';
  if (isResolved && ![recommending, recommendations, superiors].some((each) => hasCue(each, folded, decision)))
    return { outcome: 'adopted' };
  if (!first || !aside || hasCue(superiors, folded, decision)) return null;
  // "It grants the proposed permit." moves nothing.
  const stated = outcomeIn(segmented, [first]);
  if (isMoved({ start: first.start, end: stated?.span.end ?? first.end }, segmented)) return null;
  if (hasCue(recommending, folded, first) || hasCue(recommendations, folded, first)) return null;
  if (approves([first], segmented)) return { outcome: 'adopted' };
  // In unknown words, the first sentence is what was resolved if the advice is not to approve or reject anything.
  const advised = { start: cuesIn(recommending, folded, aside).at(-1)?.end ?? aside.end, end: aside.end };
  const isOnMatter = [outcomes, awaiting, recommendations].some((each) => hasCue(each, folded, advised));
  if (isOnMatter || !isFormal(decision) || stated) return null;
  return { outcome: setting.ownVotes.some(isWon) ? 'adopted' : 'unknown' };
}

/** "The committee chose the site on Mill Lane." elects nobody. */
export function chosenThing(decision: Decision, setting: Setting): Finding {
  if (decision.outcome !== 'elected' || isListed(decision)) return null;
  return choosesThing(
    {
      ...setting,

      passages: passagesOf(decision),
    },
    setting,
  )
    ? { outcome: 'adopted' }
    : null;
}

/** An outcome that no known word or vote states needs a confident network, and no approval in the text. */
export function noGrounds(decision: Decision, { segmented, ownVotes, titles, isAdapted }: Setting): Finding {
  const { candidate, outcome = 'unknown', outcomeWords } = decision;
  if (!candidate || !rare.has(outcome)) return null;
  // "No: 2" in a vote that was won is no word of rejection.
  const telling = ownVotes.filter((vote) => outcome !== 'rejected' || !isWon(vote) || outcomeIn(segmented, [vote]));
  const texts = [...passagesOf(decision), ...telling, ...(outcomeWords ? [outcomeWords] : [])];
  const isGrounded = (each: Outcome): boolean =>
    each === candidate.verdict?.outcome ||
    (each === 'rejected' && ownVotes.some(({ result }) => result === 'fail' || result === 'tied')) ||
    hasGrounds(each, each === 'elected' ? [...texts, ...titles.slice(0, 1)] : texts, segmented);
  if (isGrounded(outcome)) return null;
  const isApproved = approves(passagesOf(decision), segmented);
  // The network takes plain remarks for postponements.
  const needsWords = outcome === 'elected' || (outcome === 'postponed' && !candidate.verdict && !isAdapted);
  if (!needsWords && !isApproved && probabilityOf(new Set([outcome]), candidate) >= minUnstated)
    return { outcome, confidence: decision.confidence * ungroundedFactor };
  const next = likelyOutcome(candidate, passagesOf(decision), segmented, isGrounded);
  const stated = [candidate.verdict?.outcome, outcomeIn(segmented, texts)?.outcome];
  const isSupported = rare.has(next) || stated.includes(next) || (next === 'adopted' && ownVotes.some(isWon));
  const isOpposite =
    dropped.has(outcome) !== dropped.has(next) && !(isApproved && reportedOutcome(decision, segmented));
  return { outcome: isSupported && !isOpposite ? next : 'unknown' };
}
