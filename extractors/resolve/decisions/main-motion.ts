// Detects a main motion that passed although another motion, such as an amendment, was lost.
//
//   Ek moved to sell the boat. An amendment was lost. The motion was carried.   adopted

import { passagesOf } from '../../annotations/annotation.ts';
import { hull, sharedLength } from '../../annotations/spans.ts';
import { sentencesOf } from '../../assemble/details/place.ts';
import { detailWords, hasCue } from '../../assemble/details/words.ts';
import { maxLinkDistance } from '../../assemble/placement.ts';
import { isOnAnother } from '../../parse/decisions/main-motions.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { isDefeat, rulingIn } from '../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { type Decision, type Finding, isLost, isMoved, isWon, reportedOutcome, type Setting } from './context.ts';
import { approves, carried, passing } from './outcomes.ts';
import { carriedAmendment, laterResult, lostVote } from './results.ts';

/** The main motion passed after another one, such as an amendment, was defeated. */
interface Survival {
  /** The text of the other motion. Its lost votes do not belong to the decision. */
  readonly rival: Span;
  /** The sentence that says that the main motion passed. Absent if only a vote shows it. */
  readonly result: Span | undefined;
  /** Another motion was carried as well. */
  readonly isAmended: boolean;
}

export function mainMotionPassed(decision: Decision, setting: Setting): Finding {
  const voted = { ...decision, ...(lostVote(decision, setting) ?? laterResult(decision, setting)) };
  const survival = survivalOf(voted, setting);
  if (!survival) return null;
  const { rival, result, isAmended } = survival;
  // Another amendment may have been carried.
  const amended = (found: NonNullable<Finding>): Finding => ({
    ...found,
    ...carriedAmendment({ ...voted, ...found }, setting),
  });
  if (voted.outcome === 'adopted-amended' ? isAmended : passing.has(voted.outcome))
    return amended({ outcome: voted.outcome, rival });
  const stated = result && outcomeIn(setting.segmented, [result]);
  const passages = [...passagesOf(voted), ...(result && result.end > voted.end ? [result] : [])].map((each) =>
    hull([each]),
  );
  return amended({
    ...hull(passages),
    passages,
    rival,
    outcome: stated?.outcome ?? 'adopted',
    outcomeWords: stated?.span,
  });
}

/** Finds the last defeat in or after the decision, and then the sentence or vote that passes the main motion. */
function survivalOf(decision: Decision, setting: Setting): Survival | undefined {
  const { segmented, votes } = setting;
  const { folded, lexicon } = segmented;
  const { amendments, recommendations } = detailWords(lexicon);
  const after = { start: decision.end, end: setting.end };
  // A motion without an outcome may be settled after an amendment to it.
  const isOpen = decision.outcome === 'unknown' && hasCue(amendments, folded, after);
  const end = isOpen ? Math.min(setting.end, decision.end + maxLinkDistance) : decision.end;
  const sentences = sentencesOf(setting, [{ start: decision.start, end }]);
  const [won, lost] = [votes.filter(isWon), votes.filter(isLost)];
  // If the item's last decision is only a lost amendment, a debate may come before the result of the main motion.
  const isOnlyAmendment =
    setting.seeksMainMotion && decision.outcome === 'rejected' && isOnAnother('', sliceOf(folded, decision), lexicon);
  const reported = sentences.findLast((each) => reportsDefeat(each, lost, setting)) ?? lost.at(-1);
  const defeat = reported ?? (isOnlyAmendment ? hull([decision]) : undefined);
  if (!defeat || lost.some(({ start }) => start >= decision.end && start > defeat.end)) return undefined;

  const rival = { start: decision.start, end: defeat.end };
  const isAmendment = isOnlyAmendment || hasCue(amendments, folded, rival);
  // The decision may end before the sentence that gives the result.
  const rest = sentencesOf(setting, isAmendment && decision.outcome === 'rejected' ? [after] : []).filter(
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
  if (!result && !later.some(({ start }) => start < decision.end || decision.outcome === 'adopted')) return undefined;
  const isAmended =
    won.length > 1 || sentences.some((each) => each !== result && carried.has(reportedOutcome(each, segmented)));
  return { rival, result, isAmended };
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
