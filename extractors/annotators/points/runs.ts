// Gives one decision for each run of points with one outcome.
//
//   Ad 1. Godkendt.  Ad 2. Godkendt.  Ad 3. Ikke godkendt.  Ad 4. Godkendt.
//   ~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~  ~~~~~~~~~~~~~~~~~~~~  ~~~~~~~~~~~~~~~

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { carried, passing } from '#extractors/annotations/proposal.ts';
import { factSpan, hull, sharedLength, united } from '#extractors/annotations/spans.ts';
import { spansOfPoints } from '#extractors/assemble/details/points.ts';
import { isOperative, outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { clausesIn, type Verdict } from '#extractors/parse/verdicts/verdicts.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { isFinal } from '../superiors.ts';
import { type Answering, answerOf, followsRefusal, onlyAnswers, stepsOf } from './answer.ts';

interface Answer {
  readonly verdict: Verdict;
  readonly points: readonly Span[];
  /** The table of outcomes has the last word. */
  readonly proposed: Outcome;
}

export function runDecisions(verdicts: readonly Verdict[], answering: Answering): DecisionAnnotation[] | undefined {
  const answers = answersOf(verdicts, answering);
  if (answers.every(({ verdict }) => !verdict.clause)) return undefined;
  const runs: Answer[][] = [];
  for (const each of answers) {
    const last = runs.at(-1);
    if (last && goTogether(last, each, answering)) last.push(each);
    else runs.push([each]);
  }
  const steps = stepsOf(verdicts, answering);
  // What the readers found before the first verdict, such as a ruling on a conflict of interest, stays.
  const others = answering.found.filter(
    (each) => sharedLength([each], [hull(answers.map(({ verdict }) => verdict)), ...steps]) === 0,
  );
  const isUndivided = answering.points.length === 1;
  const decisions = runs.map((run) => {
    const outcomes = run.map(({ proposed }) => proposed);
    const outcome = outcomes.find((each) => each === 'adopted-amended') ?? outcomes.find((each) => each !== 'noted');

    // A recommendation whose points were not told apart is the text of none of several runs.
    const own = isUndivided && runs.length > 1 ? [] : united(run.flatMap((each) => each.points));
    const points = own.length > 0 || runs.length > 1 ? own : undefined;
    return answerOf(
      run.map(({ verdict }) => verdict),
      outcome ?? 'noted',
      points,
      answering,
    );
  });
  return [...others, ...steps, ...decisions];
}

/** A point belongs to one verdict: the first that disposes of it. */
function answersOf(verdicts: readonly Verdict[], answering: Answering): Answer[] {
  const { draft, points: all, item, recommendation } = answering;
  const [lead] = verdicts;
  const isRest = (each: Verdict): boolean =>
    each.points === 'rest' && each.clause !== undefined && (each !== lead || onlyAnswers(each.clause, draft));
  const rest = verdicts.findLast(isRest);
  const keysOf = ({ points }: Verdict): string[] =>
    points === 'rest' ? [] : points.map((each) => `${each.number} ${each.part}`);
  const named = verdicts.filter((each, i) => {
    const taken = verdicts.flatMap((other, at) => (other.clause && (at < i || !each.clause) ? keysOf(other) : []));
    // Beside a verdict on all points, "Ad 2: …" only adds a remark.
    return keysOf(each).some((key) => !taken.includes(key)) && !(rest && !each.clause && !each.isException);
  });
  const spansOf = ({ points }: Verdict): Span[] => (points === 'rest' ? [] : spansOfPoints(points, all, draft));
  const isDifferent = new Set(verdicts.map(({ clause }) => clause?.meaning)).has('recommended');
  return verdicts.flatMap((verdict): Answer[] => {
    if (verdict !== rest && !named.includes(verdict)) return [];
    const { clause } = verdict;
    const refused = named.filter(
      (each) => each !== verdict && (verdict === rest || !passing.has(each.clause?.meaning)),
    );
    const barred = verdict === rest || passing.has(clause?.meaning) ? refused.flatMap(spansOf) : [];
    const points = (verdict === rest ? all : spansOf(verdict)).filter((each) => sharedLength([each], barred) === 0);
    const stated = followsRefusal(verdict, points, draft)
      ? 'rejected'
      : (clause?.meaning ?? unstated(verdict, answering));
    // A clerk who writes "recommended" of one point means "approved" of another.
    const isAdvice = carried.has(stated) && !isDifferent && isFinal([verdict], recommendation, item, draft) === false;
    return [{ verdict, points, proposed: isAdvice ? 'recommended' : stated }];
  });
}

/** Without a verdict, its vote decides, or else words that order something. */
function unstated(verdict: Verdict, { item, draft }: Answering): Outcome {
  if (verdict.isException) return 'unknown';
  const vote = item.votes.findLast((each) => overlaps(factSpan(each), verdict));
  if (vote?.result)
    return vote.result === 'pass' && verdict.lostMotions.length === 0
      ? 'adopted'
      : vote.result === 'fail'
        ? 'rejected'
        : 'unknown';
  const mayRefuse = clausesIn(verdict, draft.segmented).some((each) => each.mayRefuse);
  return !mayRefuse && isOperative(draft.segmented, [verdict]) ? 'adopted' : 'unknown';
}

/** A point that only asked to be noted has passed by being noted. */
function goTogether(run: readonly Answer[], next: Answer, { draft }: Answering): boolean {
  const groupOf = ({ proposed, points }: Answer): string => {
    const isAsked =
      points.length > 0 && points.every((each) => outcomeIn(draft.segmented, [each])?.outcome === 'noted');
    return proposed === 'noted' && isAsked ? 'as asked' : carried.has(proposed) ? 'adopted' : proposed;
  };
  const groups = new Set([...run, next].map(groupOf));
  return (
    groups.size === 1 ||
    (groups.delete('as asked') && groups.size === 1 && [...groups].every((each) => passing.has(each)))
  );
}
