// Lists what happens in an item, in printed order: a motion is put, a result is reported, or a decision is worded.
//
//   Ek moved to buy a truck.    Holm moved to table it.    The motion failed 2-5.    RESOLVED that it be bought.
//   ^ proposal                  ^ proposal                 ^ report                  ^ wording

import { passagesOf, type VoteAnnotation } from '../../../annotations/annotation.ts';
import { carried, droppedBy, type Fate, passing, type Result } from '../../../annotations/matter.ts';
import { hull, sharedLength, spansIn } from '../../../annotations/spans.ts';
import { detailWords } from '../../../assemble/details/words.ts';
import type { Ruling } from '../../../languages/word-lists/result-words.ts';
import type { Segmented } from '../../../outline/model.ts';
import type { Scope } from '../../../parse/context.ts';
import { type Rank, rankNamedIn, rankOfMotion } from '../../../parse/decisions/main-motions.ts';
import { decisionMatchers } from '../../../parse/decisions/matchers.ts';
import { outcomeIn } from '../../../parse/decisions/outcome.ts';
import { rulingIn } from '../../../parse/decisions/rulings.ts';
import { lacksSubject } from '../../../parse/decisions/subjectless.ts';
import { ownWords } from '../../../parse/statements/motions.ts';
import type { Statement } from '../../../parse/statements/statements.ts';
import { statementsIn } from '../../../parse/statements/text-statements.ts';
import { hasPhrase } from '../../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../../text/span.ts';
import { type Decision, isMotion, isMoved, reportedOutcome } from '../context.ts';
import { isLabel, labelledRank, moverAbove } from './labels.ts';

/** A sentence that puts a motion. */
export interface Proposal extends Span {
  readonly type: 'proposal';
  readonly rank: Rank;
  /** It is a motion in due form, and not just a suggestion in the debate. */
  readonly isFormal: boolean;
  readonly hasMover: boolean;
  readonly isSeconded: boolean;
  /** "The motion to table failed." names a motion that may have been put before. */
  readonly isRecalled: boolean;
  /** How many of its words say what is moved. */
  readonly ownWords: number;
}

/** A vote, or a sentence that says what became of a motion. */
export interface Report extends Span {
  readonly type: 'report';
  readonly vote?: VoteAnnotation | undefined;
  /** What its words say, whatever its counts. */
  readonly result?: Result | undefined;
  readonly names?: Rank | undefined;
  /** "The council approved the fee." is the result of a motion only directly after an amendment to it. */
  readonly hasOwnMatter?: boolean;
  /** It speaks of "the motion", so it is not the result of a plain statement. */
  readonly isOnMotion?: boolean;
  /** The motion found no seconder, or was withdrawn, so even a suggestion was a motion. */
  readonly isAbandoned?: boolean;
  /** The vote only names the movers, so the motion stays open. */
  readonly isOnlyMovers?: boolean;
}

/** The start of a decision that a reader has found. */
export interface Wording extends Span {
  readonly type: 'wording';
  readonly decision: Decision;
  /** Its mover is named in a line of its own above it. */
  readonly followsMover: boolean;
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

export type Event = Proposal | Report | Wording;

/** Characters of a sentence that only reports what became of the motion before it. */
const maxResultLength = 80;

/** Sentences of debate, and the one after them in which a motion is seconded. */
const secondingReach = 3;
/** Words of a line with a label, a result and a tally. */
const maxLabelledWords = 6;

/** The share of a decision that a vote must cover for it to be nothing but that vote. */
const minCovered = 0.8;

const fateOfRuling: Readonly<Record<Ruling, Fate>> = {
  lost: 'lost',
  short: 'lost',
  unseconded: 'lost',
  withdrawn: 'withdrawn',
  'casting-against': 'lost',
  'casting-for': 'carried',
};

/** Within one sentence, a motion is put before its decision starts, and is settled after that. */
const order: Readonly<Record<Event['type'], number>> = { proposal: 0, wording: 1, report: 2 };

/** `body` is the item's text. A decision may also start in its heading. */
export function eventsIn(
  body: Span,
  decisions: readonly Decision[],
  votes: readonly VoteAnnotation[],
  { segmented, context }: Scope,
): Event[] {
  const statements = statementsIn(body, segmented, context);
  const units = statements.map(({ unit }) => unit);
  const voted = votes.map((vote) => reportOfVote(vote, statements, segmented));
  const proposals = statements.flatMap(
    (each, i) => proposalIn(each, statements.slice(i + 1, i + 1 + secondingReach), segmented) ?? [],
  );
  const events: Event[] = [
    ...proposals.filter(
      (each) => !(each.isRecalled && voted.some(({ start, end }) => start < each.start && each.end <= end)),
    ),
    ...decisions.map((decision): Wording => {
      const mover = moverAbove(statements, decision, segmented);
      const label = mover === undefined ? undefined : labelledRank(statements[mover - 1], segmented);
      const followsMover = mover !== undefined;
      const isTally = isOnlyVote(decision, votes, segmented);
      const confirms = statements.some(({ kind, unit }) => kind === 'standing' && sharedLength([unit], [decision]) > 0);
      const isVoted =
        voted.some(({ start, isOnlyMovers }) => start === decision.start && !isOnlyMovers) &&
        !isMotion(decision, segmented);
      const isRemark =
        decision.candidate !== undefined && !decision.candidate.verdict && !reportedOutcome(decision, segmented);
      const start = startOfMotion(decision, proposals, body, segmented);
      return {
        start,
        end: decision.end,
        type: 'wording',
        decision,
        followsMover,
        label,
        isTally,
        confirms,
        isVoted,
        isRemark,
      };
    }),
    ...voted,
    ...statements.flatMap((each) => (sharedLength(voted, [each.unit]) > 0 ? [] : (reportIn(each, segmented) ?? []))),
  ];
  const sentenceAt = ({ start }: Span): number => spansIn(units, { start, end: start + 1 })[0]?.start ?? start;
  return events.sort((a, b) => sentenceAt(a) - sentenceAt(b) || order[a.type] - order[b.type] || a.start - b.start);
}

/** "~New pump - Ek moved to buy it.~": a decision may start with its heading or with the matter, before its motion. */
function startOfMotion(decision: Decision, proposals: readonly Proposal[], body: Span, segmented: Segmented): number {
  const [first] = spansIn(proposals, decision);
  if (!first?.isFormal || first.start <= decision.start) return decision.start;
  const isLeadIn = first.rank === 'main' && !reportedOutcome({ start: decision.start, end: first.start }, segmented);
  const isFirstText = !/\p{L}/u.test(segmented.folded.slice(body.start, first.start));
  return isLeadIn || isFirstText ? first.start : decision.start;
}

function proposalIn(statement: Statement, following: readonly Statement[], segmented: Segmented): Proposal | undefined {
  const { kind, unit, vote } = statement;
  if (kind === 'motion' ? ownWords(segmented, statement) === 0 : kind === 'tally' || !isMoved(unit, segmented))
    return undefined;
  const next = following.find((each) => each.kind !== 'other' || isMoved(each.unit, segmented));
  const isSeconded = vote.seconder !== null || (next?.kind === 'seconding' && !next.vote.mover);
  const isInDueForm = kind === 'motion' || (kind === 'other' && isSeconded);
  if (isLabel(statement)) return undefined;
  const rank = rankOfMotion(unit.folded, segmented.lexicon);
  // "Roll call on the main motion:"
  if (!vote.mover && rankNamedIn(unit.folded, segmented.lexicon) === 'main' && !isMoved(unit, segmented))
    return undefined;
  const isRecalled = vote.mover === null && resultIn(statement, segmented) !== undefined;
  // "The motion was made, seconded and passed."
  if (isRecalled && rank === 'main' && lacksSubject(unit.folded, segmented.lexicon)) return undefined;
  return {
    ...hull([unit]),
    type: 'proposal',
    rank,
    isFormal: isInDueForm,
    isSeconded,
    hasMover: vote.mover !== null,
    isRecalled,
    ownWords: ownWords(segmented, statement),
  };
}

function isOnlyVote(decision: Decision, votes: readonly VoteAnnotation[], segmented: Segmented): boolean {
  const covers = (vote: VoteAnnotation): boolean =>
    sharedLength(passagesOf(vote), [decision]) >= minCovered * (decision.end - decision.start);
  return votes.some(covers) && !isMotion(decision, segmented) && !outcomeIn(segmented, passagesOf(decision));
}

/** A vote is placed where it gives its result, because it may start with the movers far above. */
function reportOfVote(vote: VoteAnnotation, statements: readonly Statement[], segmented: Segmented): Report {
  const all = statements.filter(({ unit }) => sharedLength(passagesOf(vote), [unit]) > 0);
  // The label of the next motion may have been marked too.
  const [before, label] = [all.at(-2), all.at(-1)];
  const isHeading = before && label?.unit.folded.endsWith(':') && resultIn(before, segmented);
  const marked = isHeading || labelledRank(label, segmented) ? all.slice(0, -1) : all;
  // "An amendment was lost. The motion was then carried." may be marked as one vote.
  const fates = marked.map((each) => resultIn(each, segmented)?.fate);
  const split = fates.lastIndexOf('lost') + 1;
  const namesMain = marked.slice(split).some((each) => namedIn(each, segmented) === 'main');
  const isFirst = vote.result !== 'pass' && split > 0 && (fates.at(-1) === 'carried' || namesMain);
  const goesOn = namesMain || fates.includes('carried', split) || isAbandoned(marked[split - 1], segmented);
  const isLast = vote.result === 'pass' && split < marked.length && goesOn;
  const own = untilOtherResult(isFirst ? marked.slice(0, split) : marked.slice(isLast ? split : 0), segmented);
  const isMoving = ({ kind, vote }: Statement): boolean => (kind === 'motion' || kind === 'seconding') && !vote.held;
  const isHeld = ({ vote }: Statement): boolean => vote.held;
  // The label above the movers comes before their motion, and the result after it.
  const mover = own.findLastIndex(isMoving);
  const from = own.findIndex(isHeld) > mover ? mover + 1 : 0;
  const telling = own.slice(from).filter((each) => !isMoving(each));
  const sentences = telling.length > 0 ? telling : own.slice(-1);
  const reports = sentences.flatMap((each) => reportIn(each, segmented) ?? []).filter((each) => !each.hasOwnMatter);
  // A vote may take in the debate before it, which can mention any motion.
  const last = sentences.findLastIndex(({ kind, vote }) => kind === 'other' && !vote.held);
  // It may also run on into the next matter.
  const settled = sentences.findLastIndex((each) => resultIn(each, segmented));
  const naming = sentences.slice(Math.max(0, last), settled >= Math.max(0, last) ? settled + 1 : undefined);
  const [named] = naming.flatMap((each) => namedIn(each, segmented) ?? []);
  const isOnMotion = sentences.some(({ kind, unit }) => kind === 'result' && isMotion(unit, segmented));
  const { start, end } = sentences.length > 0 ? hull(sentences.map(({ unit }) => unit)) : vote;
  // The vote knows better than its words whether it was won.
  const agrees = (result: Result | undefined): boolean =>
    result !== undefined && (vote.result !== 'pass' || result.fate === 'carried');
  const result = reports.map((each) => each.result).findLast(agrees) ?? labelledResult(telling, vote, segmented);
  const isOnlyMovers = all.length > 0 && telling.length === 0 && reports.length === 0;
  return {
    start,
    end,
    type: 'report',
    vote,
    result,
    names: named,
    isOnMotion,
    isOnlyMovers,
    isAbandoned: reports.some((each) => each.isAbandoned),
  };
}

/** "~Amendment passes.~ Motion passes." may be marked as one vote, but settles two motions. */
function untilOtherResult(statements: readonly Statement[], segmented: Segmented): readonly Statement[] {
  const [first, second] = statements.filter((each) => resultIn(each, segmented)?.fate === 'carried');
  const isOnAmendment = (each: Statement): boolean => namedIn(each, segmented) === 'amendment';
  const differ = first && second && isOnAmendment(first) !== isOnAmendment(second);
  return differ ? statements.slice(0, statements.indexOf(second)) : statements;
}

/** It says that a motion found no seconder, or was withdrawn. */
function isAbandoned(statement: Statement | undefined, { lexicon }: Segmented): boolean {
  const ruling = statement && rulingIn(statement.unit.folded, lexicon, statement.unit.keys)?.meaning;
  return ruling === 'unseconded' || ruling === 'withdrawn';
}

/** "Result: Defeated", "RESULT: POSTPONED [2 TO 1]", where the vote was on that postponement. */
function labelledResult([first]: readonly Statement[], vote: VoteAnnotation, segmented: Segmented): Result | undefined {
  const found = first && first.unit.words <= maxLabelledWords ? outcomeIn(segmented, [first.unit]) : null;
  if (!first || !found || (vote.result === 'pass' && found.outcome === 'rejected')) return undefined;
  const lead = segmented.layout.text.slice(Math.max(0, found.span.start - 3), found.span.start);
  return /:\s*$/u.test(lead) ? droppedBy(found.outcome, found.span) : undefined;
}

function reportIn(statement: Statement, segmented: Segmented): Report | undefined {
  const result = resultIn(statement, segmented);
  const words = hull([statement.unit]);
  if (result)
    return {
      ...words,
      type: 'report',
      result,
      names: namedIn(statement, segmented),
      isAbandoned: isAbandoned(statement, segmented),
    };
  const approves = statement.kind === 'formal' && passing.has(reportedOutcome(words, segmented));
  return approves
    ? { ...words, type: 'report', result: { fate: 'carried', words }, names: 'main', hasOwnMatter: true }
    : undefined;
}

/** The words of a motion say what it is, and not which other one they settle. */
function namedIn({ kind, unit, vote }: Statement, { lexicon }: Segmented): Rank | undefined {
  return kind === 'motion' && vote.mover ? undefined : rankNamedIn(unit.folded, lexicon);
}

function resultIn({ kind, unit, vote }: Statement, segmented: Segmented): Result | undefined {
  const { lexicon } = segmented;
  const words = hull([unit]);
  const ruling = rulingIn(unit.folded, lexicon, unit.keys)?.meaning;
  if (ruling) return { fate: fateOfRuling[ruling], words };
  if (kind === 'other' || kind === 'tally' || kind === 'resolution') return undefined;
  if (vote.resultSpan && (vote.result === 'pass' || vote.result === 'fail'))
    return { fate: vote.result === 'pass' ? 'carried' : 'lost', words };
  if (kind === 'motion' || !refersBack(unit, segmented)) return undefined;
  const outcome = reportedOutcome(unit, segmented);
  return carried.has(outcome) ? { fate: 'carried', words } : outcome && droppedBy(outcome, words);
}

/** "Approved.", "The proposal was agreed.", "The council then adopted the recommendation.": it names no matter of its own. */
export function refersBack(span: Span, { folded, lexicon }: Segmented): boolean {
  const words = sliceOf(folded, span);
  return (
    words.length <= maxResultLength &&
    (lacksSubject(words, lexicon) ||
      hasPhrase(decisionMatchers(lexicon).proposed, words) ||
      hasPhrase(detailWords(lexicon).recommendations, words) ||
      rankNamedIn(words, lexicon) !== undefined ||
      rulingIn(words, lexicon) !== null)
  );
}
