// Lists what happens in an item, in printed order: a motion is put, a result is reported, or a decision is worded.
//
//   Ek moved to buy a truck.    Holm moved to table it.    The motion failed 2-5.    RESOLVED that it be bought.
//   ^ motion                    ^ motion                   ^ settlement              ^ decision

import { type Movers, passagesOf, type VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { isSubstitute, type Rank, rankNamedIn, rankOfMotion } from '#extractors/parse/decisions/main-motions.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { ownWords } from '#extractors/parse/statements/motions.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { statementsIn } from '#extractors/parse/statements/text-statements.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Decision, isMotion, isMoved, reportedOutcome } from '../context.ts';
import { isLabel, labelledRank, motionField, moverAbove } from './labels.ts';
import { resultIn, type Settlement, settlementIn, settlementOfVote } from './settlements.ts';

/** A sentence that puts a motion. */
export interface MotionEvent extends Span {
  readonly type: 'motion';
  readonly rank: Rank;
  /** It is a motion in due form, and not just a suggestion in the debate. */
  readonly isFormal: boolean;
  readonly movers: Movers | undefined;
  readonly isSeconded: boolean;
  /** "The motion to table failed." names a motion that may have been put before. */
  readonly isNamedInResult: boolean;
  /** How many of its words say what is moved. */
  readonly ownWords: number;
}

/** The start of a decision that a reader has found. */
export interface DecisionEvent extends Span {
  readonly type: 'decision';
  readonly decision: Decision;
  /** Its mover is named in a line of its own above it. */
  readonly followsMover: boolean;
  readonly movers: Movers | undefined;
  /** The motion above that line, if it stands in the field for that motion's result. */
  readonly motionField?: Span | undefined;
  /** What a label above that line says that the motion is. */
  readonly label: Rank | undefined;
  /** It is nothing but a vote: "2 against (Ek, Holm)". */
  readonly isTally: boolean;
  /** It declares what a vote has just done: "The bills stand approved." */
  readonly confirms: boolean;
  /** Its first sentence reports a vote, and puts no motion: "The council agreed, and the minutes were signed." */
  readonly isVoted: boolean;
  /** Only the network takes it for a decision, and no word of it reports a result. */
  readonly isRemark: boolean;
}

export type Event = MotionEvent | Settlement | DecisionEvent;

/** Sentences of debate, and the one after them in which a motion is seconded. */
const secondingReach = 3;
/** The share of a decision that a vote must cover for it to be nothing but that vote. */
const minCovered = 0.8;

/** Within one sentence, a motion is put before its decision starts, and is settled after that. */
const order: Readonly<Record<Event['type'], number>> = { motion: 0, decision: 1, settlement: 2 };

/** `body` is the item's text. A decision may also start in its heading. */
export function eventsIn(
  body: Span,
  decisions: readonly Decision[],
  votes: readonly VoteAnnotation[],
  { segmented, context }: Scope,
): Event[] {
  const statements = statementsIn(body, segmented, context);
  const units = statements.map(({ unit }) => unit);
  const voted = votes.map((vote) => settlementOfVote(vote, statements, segmented));
  const proposals = statements.flatMap(
    (each, i) => motionIn(each, statements.slice(i + 1, i + 1 + secondingReach), segmented) ?? [],
  );
  const events: Event[] = [
    ...proposals.filter(
      (each) => !(each.isNamedInResult && voted.some(({ start, end }) => start < each.start && each.end <= end)),
    ),
    ...decisions.map((decision): DecisionEvent => {
      const mover = moverAbove(statements, decision, segmented);
      const label = mover === undefined ? undefined : labelledRank(statements[mover - 1], segmented);
      const followsMover = mover !== undefined;
      const isTally = isOnlyVote(decision, votes, segmented);
      const confirms = statements.some(({ kind, unit }) => kind === 'standing' && sharedLength([unit], [decision]) > 0);
      const isVoted =
        voted.some(({ start, namesOnlyMovers }) => start === decision.start && !namesOnlyMovers) &&
        !isMotion(decision, segmented);
      const isRemark =
        decision.candidate !== undefined && !decision.candidate.verdict && !reportedOutcome(decision, segmented);
      const start = startOfMotion(decision, proposals, body, segmented);
      return {
        start,
        end: decision.end,
        type: 'decision',
        decision,
        followsMover,
        movers: mover === undefined ? undefined : moversOf(statements[mover], statements[mover + 1]),
        motionField: mover === undefined ? undefined : motionField(statements, mover, decision, segmented),
        label,
        isTally,
        confirms,
        isVoted,
        isRemark,
      };
    }),
    ...voted,
    ...statements.flatMap((each) =>
      sharedLength(voted, [each.unit]) > 0 ? [] : (settlementIn(each, segmented) ?? []),
    ),
  ];
  const sentenceAt = ({ start }: Span): number => spansIn(units, { start, end: start + 1 })[0]?.start ?? start;
  // "Action: Approved the motion to table it." puts no second motion.
  const fields = events.filter((each) => each.type === 'decision' && each.motionField);
  return events
    .filter((each) => each.type !== 'motion' || sharedLength([each], fields) === 0)
    .sort((a, b) => sentenceAt(a) - sentenceAt(b) || order[a.type] - order[b.type] || a.start - b.start);
}

/** "~New pump - Ek moved to buy it.~": a decision may start with its heading or with the matter, before its motion. */
function startOfMotion(
  decision: Decision,
  proposals: readonly MotionEvent[],
  body: Span,
  segmented: Segmented,
): number {
  const [first] = spansIn(proposals, decision);
  if (!first?.isFormal || first.start <= decision.start) return decision.start;
  const isLeadIn = first.rank === 'main' && !reportedOutcome({ start: decision.start, end: first.start }, segmented);
  const isFirstText = !/\p{L}/u.test(segmented.folded.slice(body.start, first.start));
  return isLeadIn || isFirstText ? first.start : decision.start;
}

function motionIn(
  statement: Statement,
  following: readonly Statement[],
  segmented: Segmented,
): MotionEvent | undefined {
  const { kind, unit, vote } = statement;
  // "Holm moved, as a substitute, to …"
  const isSecondedSubstitute = following[0]?.kind === 'seconding' && isSubstitute(unit.folded, segmented.lexicon);
  const isPut = kind !== 'tally' && (isMoved(unit, segmented) || (kind === 'other' && isSecondedSubstitute));
  if (kind === 'motion' ? ownWords(segmented, statement) === 0 : !isPut) return undefined;
  const next = following.find((each) => each.kind !== 'other' || isMoved(each.unit, segmented));
  const isSeconded = vote.seconder !== null || (next?.kind === 'seconding' && !next.vote.mover);
  const isInDueForm = kind === 'motion' || (kind === 'other' && isSeconded);
  if (isLabel(statement)) return undefined;
  const rank = rankOfMotion(unit.folded, segmented.lexicon);
  // "Roll call on the main motion:"
  if (!vote.mover && rankNamedIn(unit.folded, segmented.lexicon) === 'main' && !isMoved(unit, segmented))
    return undefined;
  const isNamedInResult = vote.mover === null && resultIn(statement, segmented) !== undefined;
  // "The motion was made, seconded and passed."
  if (isNamedInResult && rank === 'main' && lacksSubject(unit.folded, segmented.lexicon)) return undefined;
  return {
    ...hull([unit]),
    type: 'motion',
    rank,
    isFormal: isInDueForm,
    isSeconded,
    movers: moversOf(statement, next),
    isNamedInResult,
    ownWords: ownWords(segmented, statement),
  };
}

function moversOf(motion: Statement | undefined, next: Statement | undefined): Movers | undefined {
  const seconder = motion?.vote.seconder ?? (next?.kind === 'seconding' ? next.vote.seconder : null);
  return motion?.vote.mover ? { mover: motion.vote.mover, ...(seconder && { seconder }) } : undefined;
}

function isOnlyVote(decision: Decision, votes: readonly VoteAnnotation[], segmented: Segmented): boolean {
  const covers = (vote: VoteAnnotation): boolean =>
    sharedLength(passagesOf(vote), [decision]) >= minCovered * (decision.end - decision.start);
  return votes.some(covers) && !isMotion(decision, segmented) && !outcomeIn(segmented, passagesOf(decision));
}
