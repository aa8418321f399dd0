// Detects the amendments to a motion, and a main motion that passed although another motion was lost.
//
//   Ek moved to sell the boat. An amendment was lost. The motion was carried.   adopted

import { carried, type LinkedMatter, passing } from '../../annotations/matter.ts';
import { hull, sharedLength, spansIn } from '../../annotations/spans.ts';
import { sentencesOf } from '../../assemble/details/place.ts';
import { detailWords, hasCue } from '../../assemble/details/words.ts';
import { maxLinkDistance } from '../../assemble/placement.ts';
import { hasGrounds } from '../../parse/decisions/grounds.ts';
import { isOnAnother } from '../../parse/decisions/main-motions.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { isDefeat, resultMatchers, rulingIn } from '../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { type Decision, isLost, isMoved, isWon, reportedOutcome, type Setting } from './context.ts';
import { approves } from './proposals.ts';

/** Characters of a sentence that only states a result. */
const maxResultLength = 80;

/** The main motion passed after another one, such as an amendment, was defeated. */
interface Survival {
  /** The text of the other motion. Its lost votes do not belong to the decision. */
  readonly rival: Span;
  /** The sentence that says that the main motion passed. Absent if only a vote shows it. */
  readonly sentence: Span | undefined;
  /** Another motion was carried as well. */
  readonly isAmended: boolean;
  /** The reader or the nearest vote suggests that the decision itself was defeated. */
  readonly isMisled: boolean;
}

/** Finds the last defeat in or after the decision, and then the sentence or vote that passes the main motion. */
export function survivalOf(decision: Decision, own: LinkedMatter, setting: Setting): Survival | undefined {
  const isDefeated =
    own.proposed === 'rejected' ||
    own.result?.fate === 'lost' ||
    (setting.ownVotes.length > 0 && setting.ownVotes.every(isLost));
  const { segmented, votes } = setting;
  const { folded, lexicon } = segmented;
  const { amendments, recommendations } = detailWords(lexicon);
  const after = { start: decision.end, end: setting.end };
  // A motion without an outcome may be settled after an amendment to it.
  const isOpen = own.proposed === 'unknown' && !isDefeated && hasCue(amendments, folded, after);
  const end = isOpen ? Math.min(setting.end, decision.end + maxLinkDistance) : decision.end;
  const sentences = sentencesOf(setting, [{ start: decision.start, end }]);
  const [won, lost] = [votes.filter(isWon), votes.filter(isLost)];
  // If the item's last decision is only a lost amendment, a debate may come before the result of the main motion.
  const isOnlyAmendment = setting.seeksMainMotion && isDefeated && isOnAnother('', sliceOf(folded, decision), lexicon);
  const reported = sentences.findLast((each) => reportsDefeat(each, lost, setting)) ?? lost.at(-1);
  const defeat = reported ?? (isOnlyAmendment ? hull([decision]) : undefined);
  if (!defeat) return survivalAbove(decision, own, setting);
  if (lost.some(({ start }) => start >= decision.end && start > defeat.end)) return undefined;

  const rival = { start: decision.start, end: defeat.end };
  const isAmendment = isOnlyAmendment || hasCue(amendments, folded, rival);
  // The decision may end before the sentence that gives the result.
  const rest = sentencesOf(setting, isAmendment && isDefeated ? [after] : []).filter(
    (each) => each.end - each.start > 1 && !reportsDefeat(each, lost, setting),
  );
  const next = isOnlyAmendment ? rest : rest.slice(0, 1);
  const later = isAmendment ? won.filter(({ start }) => start >= defeat.end) : [];
  // "The recommendation was then put to the vote.": only the tally gives its result.
  const put = next.find(
    (each) =>
      hasCue(recommendations, folded, each) && later.some(({ start, end }) => start <= each.end + 1 && end >= each.end),
  );
  const passes = isOnlyAmendment ? [...later, ...setting.ruledAfter.filter(({ outcome }) => carried.has(outcome))] : [];
  const main = next.find(
    (each) =>
      sharedLength(passes, [each]) > 0 && isOnAnother(sliceOf(folded, each), sliceOf(folded, decision), lexicon),
  );
  const result = mainResult([...sentences, ...next], defeat, setting) ?? put ?? main;
  if (!result && !later.some(({ start }) => start < decision.end || (own.proposed === 'adopted' && !isDefeated)))
    return undefined;
  const isAmended =
    won.length > 1 || sentences.some((each) => each !== result && carried.has(reportedOutcome(each, segmented)));
  return { rival, sentence: result, isAmended, isMisled: isDefeated };
}

function reportsDefeat(sentence: Span, lost: readonly Span[], { segmented }: Setting): boolean {
  const stated = outcomeIn(segmented, [sentence])?.outcome;
  const ruling = rulingIn(sliceOf(segmented.folded, sentence), segmented.lexicon)?.meaning;
  return stated === 'rejected' || isDefeat(ruling) || (!stated && sharedLength(lost, [sentence]) > 0);
}

/** The sentence that passes the main proposal: one after the defeat of a motion, or the first if a rival follows it. */
function mainResult(sentences: readonly Span[], defeat: Span, { segmented }: Setting): Span | undefined {
  const { folded, lexicon } = segmented;
  const { amendments, recommendations, motions } = detailWords(lexicon);
  const [first = defeat] = sentences;
  const rival = hull([first, defeat]);
  const isRival = hasCue(amendments, folded, rival) || isMoved(rival, segmented);
  if (!isRival && !hasCue(motions, folded, rival)) return undefined;
  return sentences.find((sentence) => {
    const words = sliceOf(folded, sentence);
    if (!passing.has(reportedOutcome(sentence, segmented)) || isOnAnother('', words, lexicon)) return false;
    const isBare = lacksSubject(words, lexicon);
    if (sentence.start < defeat.end)
      return (
        sentence === first &&
        first.end <= defeat.start &&
        !isMoved(first, segmented) &&
        (isBare || isOnAnother(words, sliceOf(folded, defeat), lexicon))
      );
    return (
      isBare ||
      (isRival && approves([sentence], segmented)) ||
      [recommendations, motions].some((each) => hasCue(each, folded, sentence))
    );
  });
}

/** "The amendment fell. ~Approved as recommended.~", "The amendment fell. The proposal was carried 4-3. ~The rate stays.~" */
function survivalAbove(decision: Decision, own: LinkedMatter, setting: Setting): Survival | undefined {
  const { segmented, lead, votes, votesBefore } = setting;
  const above = votesBefore.at(-1);
  const defeat = votesBefore.findLast(isLost) ?? (own.result?.fate === 'lost' ? own.result.words : undefined);
  if (!defeat || defeat.end > decision.start || votes.some(isLost) || decision.isListed) return undefined;
  const found = { sentence: undefined, isAmended: true };
  if (above && isWon(above)) {
    const isMisled =
      own.proposed === 'rejected' && votes.length === 0 && !hasGrounds('rejected', [decision], segmented);
    return isMisled ? { ...found, rival: { ...lead, end: above.start }, isMisled } : undefined;
  }
  // The rules have read the defeat and the approval as one decision.
  const isJoined = decision.candidate?.verdict?.outcome === 'rejected';
  const isApproved = carried.has(own.proposed) && carried.has(reportedOutcome(decision, segmented));
  return isJoined && isApproved ? { ...found, rival: lead, isMisled: false } : undefined;
}

/** "The amendment was carried. The motion was then adopted." */
export function hasCarriedAmendment(decision: Decision, setting: Setting): boolean {
  const { segmented, siblings, votesBefore, votes } = setting;
  const { layout, folded, lexicon } = segmented;
  if (!decision.candidate) return decision.matter?.amendments?.includes('carried') === true;
  const isAmendment = (span: Span): boolean =>
    hasCue(resultMatchers(lexicon).amendments, folded, span) && isOnAnother('', sliceOf(folded, span), lexicon);
  const isCarried = (sentence: Span): boolean =>
    sentence.end - sentence.start < maxResultLength &&
    isAmendment(sentence) &&
    !isMoved(sentence, segmented) &&
    outcomeIn(segmented, [sentence])?.outcome === 'adopted';
  const last = sentencesOf(setting, [decision]).at(-1);
  if (!last || isAmendment(last)) return false;
  // The rules have linked a motion with its result, and the amendment lies between the two.
  const { verdict, agreement } = decision.candidate;
  const result = agreement > 0 && verdict?.rule === 'decision-motion' && verdict.related?.at(-1);
  if (
    result &&
    sentencesOf(setting, [{ start: decision.end, end: Math.max(decision.end, result.start) }]).some(isCarried)
  )
    return true;
  if (siblings.some((each) => each.start > decision.start || !isAmendment(each))) return false;
  const paragraphs = [...siblings, decision, ...votesBefore, ...votes].map((each) =>
    hull(spansIn(layout.blocks, each)),
  );
  return sentencesOf(setting, paragraphs).some((each) => each.end <= last.start && isCarried(each));
}
