// Gives the decisions of a meeting their outcomes, in one order:
//
//   proposals → verdicts → links → the table of outcomes → rows

import { type Annotation, type DecisionAnnotation, rejectOthers } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { passing } from '#extractors/annotations/proposal.ts';
import { byStart } from '#extractors/annotations/spans.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import { offersOutcomes } from '#extractors/parse/decisions/refusal.ts';
import { verdictsIn } from '#extractors/parse/verdicts/verdicts.ts';
import { overlaps, sliceOf } from '#extractors/text/span.ts';
import type { Decision, Item } from '#schemas/record.ts';
import { ownAdvice } from './advice.ts';
import { type Answer, answersOf } from './answers.ts';
import { withConsentEntries } from './consent.ts';
import { isLearned, pointLinks } from './links.ts';
import { matterRows } from './matters.ts';
import { memberMotionRows } from './member-motion.ts';
import { pointRows } from './rows.ts';
import { wholeRows } from './whole.ts';
import { wordedProposal } from './wording.ts';

/** What stands in the place of an annotation. */
type Changes = Map<Annotation, readonly Annotation[]>;

export function withOutcomes(proposed: Annotated): Annotated {
  const input = withConsentEntries(proposed);
  const draft = assemble(input);
  const [worded, answered]: [Changes, Changes] = [new Map(), new Map()];
  const added: Annotation[] = [];
  for (const item of draft.items) {
    const decisions = item.decisions.flatMap((each) => wordedDecision(each, item, draft, worded));
    added.push(...ownAdvice(item, decisions, draft));
    for (const answer of answersOf(item, decisions, draft)) added.push(...answeredDecisions(answer, answered));
  }
  if (worded.size + answered.size + added.length === 0) return input;
  const annotations = [worded, answered].reduce(
    (all, changes) => all.flatMap((each) => changes.get(each) ?? each),
    input.annotations,
  );
  return { ...input, annotations: [...annotations, ...added] };
}

function wordedDecision(decision: Decision, item: Item, draft: Draft, changes: Changes): DecisionAnnotation[] {
  const { origins, segmented } = draft;
  const origin = origins.get(decision.id);
  if (origin?.role !== 'decision') return [];
  const isListed = origin.constraints?.includes('listedOutcome');
  const isForm = !isListed && offersOutcomes(sliceOf(segmented.folded, origin), segmented.lexicon);
  const proposal = wordedProposal(decision, origin, item, draft);
  if (!proposal && !isForm) return [origin];
  const own =
    proposal && !isForm ? [decided({ ...origin, ...(proposal.words && { operative: proposal.words }) }, proposal)] : [];
  changes.set(origin, own);
  // Its lost votes rest on the same misread word.
  if (proposal?.check === 'withoutVerdict' && proposal.wording === 'agrees')
    for (const { id, result } of item.votes) {
      const vote = origins.get(id);
      if (vote && result === 'fail' && decision.votes.includes(id)) changes.set(vote, []);
    }
  return own;
}

/** The rows that replace what the readers have found in an answer. */
function answeredDecisions(answer: Answer, changes: Changes): Annotation[] {
  const { found, text, misread } = answer;
  const rows = rowsOf(answer)?.toSorted(byStart);
  for (const each of misread) changes.set(each, []);
  if (!rows) return [];
  for (const each of found) changes.set(each, []);
  for (const [vote, settled] of settledVotes(rows, answer)) changes.set(vote, [settled]);
  // What a profile's decision has overruled stays overruled.
  const overruled = found.flatMap(({ source }) =>
    source === 'profile' ? { ...rejectOthers('decision', source), ...text } : [],
  );
  return [...overruled, ...rows];
}

/** Undefined if the readers' decisions stand. */
function rowsOf(answer: Answer): readonly DecisionAnnotation[] | undefined {
  const { draft, text, points } = answer;
  const verdicts = isLearned(answer) || points.length > 1 ? verdictsIn(text, points.length, draft.segmented) : [];
  if (verdicts.some((each) => each.points !== 'rest')) return pointRows(pointLinks(verdicts, answer), verdicts, answer);
  const [whole] = verdicts;
  const moved = isLearned(answer) ? memberMotionRows(answer) : undefined;
  return moved ?? matterRows(answer) ?? (whole && wholeRows(whole, answer));
}

/** "Godkendt. Imod stemte A og B.": a vote that names only those against is lost only if nothing says otherwise. */
function settledVotes(decisions: readonly DecisionAnnotation[], { item, draft }: Answer): [Annotation, Annotation][] {
  return item.votes.flatMap(({ id, result, resultVerbatim, counts }): [Annotation, Annotation][] => {
    const vote = draft.origins.get(id);
    if (vote?.role !== 'vote' || result !== 'fail' || resultVerbatim !== null || counts.yes !== null) return [];
    const isOwn = ({ answer, otherVotes = [], outcome }: DecisionAnnotation): boolean =>
      passing.has(outcome) &&
      answer !== undefined &&
      overlaps(answer, vote) &&
      !otherVotes.some((each) => overlaps(each, vote));
    return decisions.some(isOwn)
      ? [[vote, { ...vote, result: 'pass', settled: { ...vote.settled, result: 'pass' } }]]
      : [];
  });
}
