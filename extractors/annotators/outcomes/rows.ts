// Makes the rows, once each proposal has its outcome. Neighbours are one decision only if their outcomes are equal.
//
//   Ad 1. Godkendt.  Ad 2. Godkendt.  Ad 3. Ikke godkendt.  Ad 4. Godkendt.
//   ~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~  ~~~~~~~~~~~~~~~~~~~~  ~~~~~~~~~~~~~~~

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { decided, outcomeOf } from '#extractors/annotations/outcome-table.ts';
import { type Proposal, passing } from '#extractors/annotations/proposal.ts';
import { byStart, hull, sharedLength, spansIn, united } from '#extractors/annotations/spans.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { learned } from '#extractors/parse/verdicts/meaning.ts';
import type { PointVerdict } from '#extractors/parse/verdicts/verdicts.ts';
import { outside, overlaps, type Span } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import type { Answer } from './answers.ts';
import type { Link } from './links.ts';

/** From this chance, a verdict overrules the readers, and is not marked uncertain. */
export const minSure = 0.75;

export function outcomesOf({ proposals }: Link): Map<Outcome, Proposal[]> {
  return Map.groupBy(proposals, (each) => outcomeOf(each).outcome);
}

const pointsOf = (proposals: readonly Proposal[]): Span[] => united(proposals.flatMap(({ words = [] }) => words));

/** Undefined if no point has a verdict. */
export function pointRows(
  links: readonly Link[],
  verdicts: readonly PointVerdict[],
  answer: Answer,
): DecisionAnnotation[] | undefined {
  if (links.every(({ verdict }) => !verdict.clause)) return undefined;
  const steps = stepsOf(verdicts, answer);
  // What the readers found before the first verdict, such as a ruling on a conflict of interest, stays.
  const taken = [hull(links.map(({ verdict }) => verdict)), ...steps];
  const runs = runsOf(links);
  const rows = runs.map((run) => {
    const points = pointsOf(run.flatMap(({ proposals }) => proposals));
    if (runs.length === 1) return rowOf(run, points.length > 0 ? points : undefined, answer);
    // A recommendation whose points were not told apart is the text of none of several rows.
    return rowOf(run, answer.points.length === 1 ? [] : points, answer);
  });
  return [...answer.found.filter((each) => sharedLength([each], taken) === 0), ...steps, ...rows];
}

/** The links of each row. A verdict whose points have several outcomes gives a row for each, and is joined with no other. */
export function runsOf(links: readonly Link[]): Link[][] {
  const runs: Link[][] = [];
  let open: Outcome | undefined;
  for (const link of links) {
    const outcomes = outcomesOf(link);
    const [only] = outcomes.size === 1 ? outcomes.keys() : [];
    if (only && only === open) runs.at(-1)?.push(link);
    else runs.push(...outcomes.values().map((proposals) => [{ ...link, proposals }]));
    open = only;
  }
  return runs;
}

/** Each lost motion of the verdicts is a step, which has its own vote and none of the points. */
export function stepsOf(verdicts: readonly PointVerdict[], answer: Answer): DecisionAnnotation[] {
  const step = { kind: 'step', operative: [] } as const;
  return verdicts
    .flatMap(({ lostMotions }) => lostMotions)
    .map((motion) => decided({ ...decisionAt([motion], motion, answer), ...step }, { reading: 'rejected' }));
}

/** The decision ends with its last verdict, or where a reader has ended it. */
export function rowOf(
  run: readonly Link[],
  operative: readonly Span[] | undefined,
  answer: Answer,
): DecisionAnnotation {
  const { segmented } = answer.draft;
  const verdicts = run.map(({ verdict }) => verdict);
  const [proposal = { reading: 'unknown' }, ...joined] = run.flatMap(({ proposals }) => proposals);
  const whole = hull(verdicts);
  const clauses = verdicts.flatMap(({ clause }) => clause ?? []);
  const words = hull([...clauses, ...answer.found.filter((each) => overlaps(each, whole))]);
  const end = verdicts.at(-1)?.clause ? Math.min(words.end, whole.end) : whole.end;
  const start = verdicts[0]?.points === 'rest' ? Math.max(words.start, whole.start) : whole.start;
  const motions = verdicts.flatMap(({ lostMotions }) => lostMotions);
  const passages = outside({ start, end }, motions, segmented.layout.text);
  const isUnsure = clauses.some((each) => each.chance < minSure || (passing.has(proposal.reading) && each.mayRefuse));
  // The change to a proposal to refuse may be that something is granted.
  const isChanged = proposal.asks === 'refuse' && proposal.reading === 'adopted-amended';
  const doubtful = isUnsure || isChanged || clauses.length === 0;
  const stated = outcomeIn(segmented, clauses.slice(0, 1));
  const decision: DecisionAnnotation = {
    ...decisionAt(passages, whole, answer, motions),
    joined,
    verdicts: run.map(({ verdict: { start, end }, proposals }) => ({
      start,
      end,
      points: operative?.length ? pointsOf(proposals) : [],
    })),
    ...(operative && { operative }),
    // A member's amendment that disposes of a point is more than a step.
    ...(clauses.some(({ isCarried }) => isCarried) && { kind: 'business' }),
    ...(stated?.outcome === proposal.reading && { outcomeWords: stated.span }),
    // Word lists give no chances, so what they have read is judged like any other decision.
    ...((doubtful || learned.includes(segmented.lexicon.language.code)) && { doubtful }),
  };
  return decided(decision, proposal);
}

/** `answer` is the text whose votes are its own. */
function decisionAt(
  passages: readonly Span[],
  answer: Span,
  { draft, item, found }: Answer,
  motions: readonly Span[] = [],
): DecisionAnnotation {
  const { source = draft.readings ? 'tagger' : 'rules', confidence = minSure, under } = found[0] ?? {};
  const votes = item.votes.flatMap(({ id }) => draft.origins.get(id) ?? []).sort(byStart);
  const otherVotes = votes.filter((vote) => !overlaps(vote, answer) || spansIn(motions, vote).length > 0);
  const own = {
    ...hull(passages),
    passages,
    answer: hull([answer]),
    otherVotes: otherVotes.map((each) => hull([each])),
  };
  return { ...own, role: 'decision', source, confidence, under, isLinked: true };
}
