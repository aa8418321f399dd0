// Constraints that keep the defeat of another motion from becoming the result of the item.

import { passagesOf } from '../../annotations/annotation.ts';
import { hull, sharedLength, spansIn } from '../../annotations/spans.ts';
import { sentencesOf } from '../../assemble/details/place.ts';
import { detailWords, hasCue } from '../../assemble/details/words.ts';
import { maxLinkDistance } from '../../assemble/placement.ts';
import { isFailedUndoing, isOnAnother } from '../../parse/decisions/main-motions.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { isDefeat, rulingIn } from '../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../parse/decisions/subjectless.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { type Decision, isMoved, reportedOutcome, type Setting } from './context.ts';
import { approves, carried, withOutcome } from './outcomes.ts';

const passing: ReadonlySet<string | undefined> = new Set([...carried, 'recommended']);

/** "Ek moved an amendment. It fell. The plan was then approved.", "Godkendt. Forslaget fra Ø faldt." */
export function lostRivalIsNotOutcome(decision: Decision, setting: Setting): Decision {
  const { segmented, votes } = setting;
  const { folded, lexicon } = segmented;
  // An open motion may be settled after an amendment to it.
  const isOpen =
    decision.outcome === 'unknown' &&
    hasCue(detailWords(lexicon).amendments, folded, { start: decision.end, end: setting.end });
  const end = isOpen ? Math.min(setting.end, decision.end + maxLinkDistance) : decision.end;
  const sentences = sentencesOf(setting, [{ start: decision.start, end }]);
  const lost = votes.filter(({ result }) => result === 'fail');
  const defeat = sentences.findLast((each) => reportsDefeat(each, lost, setting)) ?? lost.at(-1);
  if (!defeat || lost.some(({ start }) => start >= decision.end && start > defeat.end)) return decision;
  const rival = { start: decision.start, end: defeat.end };
  const isAmendment = hasCue(detailWords(lexicon).amendments, folded, rival);
  // The decision may end before the sentence that gives the result.
  const after = isAmendment && decision.outcome === 'rejected' ? [{ start: decision.end, end: setting.end }] : [];
  const next = sentencesOf(setting, after).filter(
    (each) => each.end - each.start > 1 && !reportsDefeat(each, lost, setting),
  );
  const won = votes.filter(({ result }) => result === 'pass');
  const later = isAmendment ? won.filter(({ start }) => start >= defeat.end) : [];
  // "The recommendation was then put to the vote.": only the tally gives its result.
  const put = next.slice(0, 1).find((each) => hasCue(detailWords(lexicon).recommendations, folded, each));
  const tally = put && later.find(({ start, end }) => start <= put.end + 1 && end >= put.end);
  const result = mainResult([...sentences, ...next.slice(0, 1)], defeat, setting) ?? (tally && put);
  if (!result && !later.some(({ start }) => start < decision.end || decision.outcome === 'adopted')) return decision;
  const isAmended =
    won.length > 1 || sentences.some((each) => each !== result && carried.has(reportedOutcome(each, segmented)));
  if (decision.outcome === 'adopted-amended' ? isAmended : passing.has(decision.outcome)) return { ...decision, rival };
  const stated = result && outcomeIn(segmented, [result]);
  const passages = [...passagesOf(decision), ...(result && result.end > decision.end ? [result] : [])].map((each) =>
    hull([each]),
  );
  return {
    ...decision,
    ...hull(passages),
    passages,
    rival,
    outcome: stated?.outcome ?? 'adopted',
    outcomeWords: stated?.span,
  };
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

/** "The sale was approved. A motion to reconsider failed.": the attempt leaves only its lost vote. */
export function failedUndoingChangesNothing(decision: Decision, setting: Setting): Decision | null {
  const { segmented, previous, titles, votes, end } = setting;
  const { layout, folded, lexicon } = segmented;
  const undoes = (span: Span): boolean => isFailedUndoing(sliceOf(folded, span), 'rejected', lexicon);
  const around = { start: previous?.end ?? decision.start, end };
  if (!undoes(around) || titles.some(undoes)) return decision;
  const attempt = sentencesOf(setting, [around]).find(undoes);
  if (!attempt) return decision;
  const isLost = isFailedUndoing(sliceOf(folded, attempt), decision.outcome ?? 'unknown', lexicon);
  if (attempt.start <= decision.start) {
    // After a reconsideration that was carried, a defeat is that of the main motion.
    const between = sentencesOf(setting, [{ start: attempt.start, end: decision.start }]);
    const isOwn =
      attempt.end > decision.start ||
      (isMoved(attempt, segmented) &&
        !isMoved(decision, segmented) &&
        !between.some((each) => reportedOutcome(each, segmented)));
    return previous && isLost && isOwn && !votes.some(({ result }) => result === 'pass') ? null : decision;
  }
  const rival = { start: attempt.start, end };
  const results = (span: Span) => [
    ...sentencesOf(setting, [span]).flatMap((each) => reportedOutcome(each, segmented) ?? []),
    ...spansIn(votes, span).flatMap(({ result }) => (result === 'pass' ? ('adopted' as const) : [])),
  ];
  const [outcome] = results({ start: decision.start, end: attempt.start });
  if (!carried.has(outcome) || results(rival).some((each) => carried.has(each))) return decision;
  if (!isLost) return spansIn(votes, rival).length > 0 ? { ...decision, rival } : decision;
  const cut = layout.text.slice(0, attempt.start).trimEnd().length;
  const passages = passagesOf(decision).flatMap(({ start, end }) =>
    start < cut ? { start, end: Math.min(end, cut) } : [],
  );
  return { ...withOutcome(decision, outcome), ...hull(passages), passages, rival };
}
