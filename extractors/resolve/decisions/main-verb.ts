// Reads what the main verb of a motion does, where other words of it could mislead. It does not look at any reader's proposal.

import { passagesOf } from '#extractors/annotations/annotation.ts';
import { carried } from '#extractors/annotations/proposal.ts';
import { sentencesOf } from '#extractors/assemble/details/place.ts';
import { cuesIn, detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import { setsAside } from '#extractors/parse/decisions/main-motions.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { type FoundOutcome, outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { isForAnother } from '#extractors/parse/statements/own-recommendations.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { firstPhrase, openingOf } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { type Decision, isFormal, isMoved, isWon } from './context.ts';
import { approves } from './proposals.ts';
import type { Setting } from './setting.ts';

/** Words of deciding before what is decided: "Sogneraadet vedtog enstemmigt". */
const maxLeadWords = 4;
/** Characters of a sentence that only states a result. */
const maxResultLength = 80;

export function mainVerbOf(decision: Decision, setting: Setting): Outcome | undefined {
  const { segmented, ownVotes, isAdapted } = setting;
  const { folded, lexicon } = segmented;
  const { effects, negations, qualified, unopposed } = resultMatchers(lexicon);
  const [sentence = decision, more] = sentencesOf(setting, [decision]);
  const stated = outcomeIn(segmented, [sentence]);
  const hasPassed = ownVotes.length > 0 && ownVotes.every(isWon);
  if (stated?.outcome === 'noted' && !isAdapted && approvesPayments(sentence, setting)) return 'adopted';
  // "… to approve the consent agenda with item b tabled"
  if (hasPassed && hasCue(qualified, folded, sentence)) return 'adopted';
  // "… to amend the motion to strike the raffle" withdraws no matter.
  if (hasPassed && setting.motion.rank === 'amendment' && decision.proposed === 'withdrawn') return 'adopted';
  const [effect] = more && !hasPassed ? [] : cuesIn(effects, folded, sentence);
  if (effect) {
    // "It was agreed to defer the plan."
    const lead = { start: sentence.start, end: effect.start };
    const opensMotion =
      isMoved({ ...lead, end: effect.end }, segmented) && !hasCue(detailWords(lexicon).substance, folded, lead);
    const isDirect = opensMotion || (!more && wordCount(sliceOf(folded, lead)) <= maxLeadWords);
    if (isDirect && !hasCue(negations, folded, lead)) return effect.meaning;
  }
  if (stated && (!more || hasPassed) && followsApproval(stated, sentence, hasPassed, setting)) return 'adopted';
  // "There was no objection."
  const isOtherwise = stated !== null && stated.outcome !== 'adopted' && stated.outcome !== 'no-decision';
  if (!more && !isOtherwise && hasCue(unopposed, folded, sentence)) return 'adopted';
  return negated(decision, sentence, setting) ?? (isAdapted || !advises(decision, setting) ? undefined : 'recommended');
}

/** "Berg proposed to refer the matter. ~The proposal was adopted.~" does what that motion says. */
export function verbOfMotion(decision: Decision, { motion, segmented }: Setting): Outcome | undefined {
  const { words, rank } = motion;
  const { folded, lexicon } = segmented;
  // Under a decision's label, "the proposal" may be the item's own.
  const isNext =
    words && !isFormal(decision) && words.end <= decision.start && decision.start - words.end <= maxResultLength;
  if (!isNext || !setsAside(rank) || !openingOf(decisionMatchers(lexicon).proposed, sliceOf(folded, decision)))
    return undefined;
  return rank === 'referral' ? 'referred' : 'postponed';
}

/** "Resolved to note the receipts and approve the payments.", unlike "It was noted that the county had met and approved it." */
function approvesPayments(sentence: Span, { segmented: { folded, lexicon } }: Setting): boolean {
  const { and, that } = lexicon.language.general;
  return cuesIn(decisionMatchers(lexicon).outcomes, folded, sentence).some(({ meaning, start, end }) => {
    const words = sliceOf(folded, { ...sentence, end: start }).split(' ');
    const isJoined = words.slice(-2).some((word) => and.includes(word)) && !words.some((word) => that.includes(word));
    const isPaid = hasCue(detailWords(lexicon).payments, folded, { start: end, end: sentence.end });
    return meaning === 'adopted' && isJoined && isPaid;
  });
}

/** "… to accept the lowest bid and reject all others", unlike "… to approve the proposal to reject the bids". */
function followsApproval(stated: FoundOutcome, sentence: Span, hasPassed: boolean, setting: Setting): boolean {
  const { segmented, ownVotes } = setting;
  const { folded, lexicon } = segmented;
  const { motions, recommendations } = detailWords(lexicon);
  if (stated.outcome !== 'rejected' && !(stated.outcome === 'postponed' && hasPassed)) return false;
  const words = folded.slice(sentence.start, stated.span.start).trimEnd().split(' ');
  const joint = words.findLastIndex((word) => lexicon.language.general.and.includes(word));
  const main = outcomeIn(segmented, [{ ...sentence, end: sentence.start + words.slice(0, joint).join(' ').length }]);
  const isResolved = ownVotes.length === 0 && !isMoved(sentence, segmented) && !hasCue(motions, folded, sentence);
  if (joint < 1 || main?.outcome !== 'adopted' || !(hasPassed || isResolved)) return false;
  const object = { start: main.span.end, end: stated.span.start };
  // "to accept the recommendation and deny the appeal" denies it.
  const isOwn = !hasCue(recommendations, folded, object) && approves([{ ...sentence, end: object.end }], segmented);
  return isOwn && words.length - joint <= maxLeadWords + 2;
}

/** "The minutes were not approved.", "Resolved that consent be withheld." */
function negated(decision: Decision, first: Span, { segmented, isAdapted }: Setting): Outcome | undefined {
  const { folded, lexicon } = segmented;
  const stated = outcomeIn(segmented, passagesOf(decision))?.outcome;
  if (stated === 'rejected' && outcomeIn(segmented, [first])?.outcome === stated) return stated;
  const approvals = cuesIn(decisionMatchers(lexicon).outcomes, folded, first).filter(({ meaning }) =>
    carried.has(meaning),
  );
  if (!stated && approvals.length > 0 && hasCue(resultMatchers(lexicon).negations, folded, first)) {
    const isElection = approvals.every(({ meaning }) => meaning === 'elected');
    return isElection && first.end - first.start < maxResultLength ? 'rejected' : 'unknown';
  }
  const isWithheld = hasCue(detailWords(lexicon).withholding, folded, first) && !approves([first], segmented);
  return isWithheld && !isAdapted ? 'unknown' : undefined;
}

/** "Resolved that the board recommends: …", and "The council adopts the plan." as the decision of one of its committees. */
function advises(decision: Decision, { segmented, context }: Setting): boolean {
  const { folded, lexicon } = segmented;
  const [lead = ''] = /^[^:]{1,80}:/u.exec(sliceOf(folded, decision)) ?? [];
  const isAnnounced =
    firstPhrase(decisionMatchers(lexicon).resolutions, lead)?.start === 0 &&
    firstPhrase(detailWords(lexicon).recommendations, lead)?.end === lead.length;
  return isAnnounced || (isRuled(decision) && isForAnother([decision], segmented, context));
}

function isRuled({ candidate }: Decision): boolean {
  return candidate?.verdict?.outcome === 'recommended';
}
