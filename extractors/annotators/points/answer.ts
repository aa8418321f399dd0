// Makes the decision for one verdict, or for a run of verdicts with one outcome.

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { passing } from '#extractors/annotations/proposal.ts';
import { byStart, hull, spansIn } from '#extractors/annotations/spans.ts';
import { referenceIn } from '#extractors/assemble/details/reference.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { learned } from '#extractors/parse/verdicts/meaning.ts';
import type { Verdict } from '#extractors/parse/verdicts/verdicts.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { outside, overlaps, type Span } from '#extractors/text/span.ts';
import type { Item, Outcome } from '#schemas/record.ts';
import { refuses } from '../effects.ts';

/** The text under one label of decision. */
export interface Answering {
  readonly draft: Draft;
  readonly item: Item;
  readonly text: Span;
  /** The decisions that the readers have found in it. */
  readonly found: readonly DecisionAnnotation[];
  /** Those that they have found in the recommendation, and that are only its points. */
  readonly misread: readonly DecisionAnnotation[];
  /** The item's recommendation with its lead-in, and its points. */
  readonly recommendation: readonly Span[];
  readonly points: readonly Span[];
}

/** From this chance, a verdict overrules the readers, and is not marked uncertain. */
export const minSure = 0.75;

/** It has no matter of its own: "Indstillingen tiltrådt.", "Godkendt med bemærkning om …", unlike "Godkendt, at …". */
export function onlyAnswers(clause: Span, draft: Draft): boolean {
  const { folded, lexicon } = draft.segmented;
  if (referenceIn([clause], draft) !== null) return true;
  const words = outcomeIn(draft.segmented, [clause])?.span;
  if (!words || wordCount(folded, clause.start, words.start) > 1) return false;
  const { details, general } = lexicon.language;
  const [, comma, next] = /^(,)? (\p{L}{1,20})/u.exec(folded.slice(words.end, clause.end)) ?? [];
  const [, second = ''] = folded.slice(words.start, words.end).split(' ', 2);
  if (next === undefined || details.remarks.includes(second)) return true;
  return comma ? !general.that.includes(next) : details.remarks.includes(next);
}

/** A verdict that agrees to "that the grant be refused" refuses the grant. */
export function followsRefusal({ clause }: Pick<Verdict, 'clause'>, points: readonly Span[], draft: Draft): boolean {
  return passing.has(clause?.meaning) && clause !== undefined && refuses(points, draft) && onlyAnswers(clause, draft);
}

/** Each lost motion of the verdicts is a step, which has its own vote and none of the points. */
export function stepsOf(verdicts: readonly Verdict[], answering: Answering): DecisionAnnotation[] {
  const step = { kind: 'step', operative: [] } as const;
  return verdicts
    .flatMap(({ lostMotions }) => lostMotions)
    .map((motion) => decided({ ...decisionAt([motion], motion, answering), ...step }, { reading: 'rejected' }));
}

/** The decision ends with its last verdict, or where a reader has ended it. */
export function answerOf(
  run: readonly Verdict[],
  outcome: Outcome,
  operative: readonly Span[] | undefined,
  answering: Answering,
): DecisionAnnotation {
  const { segmented } = answering.draft;
  const whole = hull(run);
  const clauses = run.flatMap(({ clause }) => clause ?? []);
  const words = hull([...clauses, ...answering.found.filter((each) => overlaps(each, whole))]);
  const last = run.at(-1);
  const end = last?.clause ? Math.min(words.end, whole.end) : whole.end;
  const start = run[0]?.points === 'rest' ? Math.max(words.start, whole.start) : whole.start;
  const motions = run.flatMap(({ lostMotions }) => lostMotions);
  const passages = outside({ start, end }, motions, segmented.layout.text);
  const isUnsure = clauses.some((each) => each.chance < minSure || (passing.has(outcome) && each.mayRefuse));
  const doubtful = isUnsure || clauses.length === 0;
  const stated = outcomeIn(segmented, clauses.slice(0, 1));
  const decision: DecisionAnnotation = {
    ...decisionAt(passages, whole, answering, motions),
    ...(operative && { operative }),
    // A member's amendment that disposes of a point is more than a step.
    ...(clauses.some(({ isCarried }) => isCarried) && { kind: 'business' }),
    ...(stated?.outcome === outcome && { outcomeWords: stated.span }),
    // Word lists give no chances, so what they have read is judged like any other decision.
    ...((doubtful || learned.includes(segmented.lexicon.language.code)) && { doubtful }),
  };
  return decided(decision, { reading: outcome });
}

/** `answer` is the text whose votes are its own. */
function decisionAt(
  passages: readonly Span[],
  answer: Span,
  { draft, item, found }: Answering,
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
