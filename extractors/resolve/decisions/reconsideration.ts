// Keeps a failed motion to reconsider or rescind from changing the decision that it was aimed at.

import { passagesOf } from '../../annotations/annotation.ts';
import { carried } from '../../annotations/matter.ts';
import { hull, spansIn } from '../../annotations/spans.ts';
import { sentencesOf } from '../../assemble/details/place.ts';
import { isFailedUndoing } from '../../parse/decisions/main-motions.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { type Decision, isMoved, reportedOutcome, type Setting } from './context.ts';
import { linked } from './links.ts';
import { type LinkContext, settingFinder } from './setting.ts';

/** "The sale was approved. A motion to reconsider failed.": the attempt leaves only its lost vote. */
export function failedUndoingChangesNothing(decisions: readonly Decision[], context: LinkContext): Decision[] {
  const settingAt = settingFinder(decisions, context);
  const kept: Decision[] = [];
  for (const [i, decision] of decisions.entries()) {
    const setting = settingAt(decision, i);
    const own = withoutAttempt(decision, setting);
    // The lost vote of a dropped motion must not pass to the decision before it.
    const previous = own ? undefined : kept.pop();
    if (previous)
      kept.push({ ...previous, rival: { start: previous.rival?.start ?? decision.start, end: setting.end } });
    if (own) kept.push(own);
  }
  return kept;
}

function withoutAttempt(decision: Decision, setting: Setting): Decision | null {
  const { segmented, previous, titles, votes, end } = setting;
  const { layout, folded, lexicon } = segmented;
  const undoes = (span: Span): boolean => isFailedUndoing(sliceOf(folded, span), 'rejected', lexicon);
  const around = { start: previous?.end ?? decision.start, end };
  if (!undoes(around) || titles.some(undoes)) return decision;
  const attempt = sentencesOf(setting, [around]).find(undoes);
  if (!attempt) return decision;
  const isLost = isFailedUndoing(sliceOf(folded, attempt), linked(decision, setting).outcome ?? 'unknown', lexicon);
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
  const [proposed] = results({ start: decision.start, end: attempt.start });
  if (!proposed || !carried.has(proposed) || results(rival).some((each) => carried.has(each))) return decision;
  if (!isLost) return spansIn(votes, rival).length > 0 ? { ...decision, rival } : decision;
  const cut = layout.text.slice(0, attempt.start).trimEnd().length;
  const passages = passagesOf(decision).flatMap(({ start, end }) =>
    start < cut ? { start, end: Math.min(end, cut) } : [],
  );
  return { ...decision, proposed, result: undefined, outcomeWords: undefined, ...hull(passages), passages, rival };
}
