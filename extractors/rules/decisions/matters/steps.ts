// Groups neighbouring statements into the spans of decisions and votes, with one handler for each kind of statement.
//
//   motion → seconding → (discussion) → result, tally     one matter: text = motion and seconding, vote = the rest
//   formal statement                                one matter, with its own vote if it reports one

import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import type { Statement, StatementKind } from '#extractors/parse/statements/statements.ts';
import { joinedFacts, noVote, type VoteFacts } from '#extractors/parse/votes/vote-facts.ts';
import type { Span } from '#extractors/text/span.ts';
import { isLabelLine, isLone, leadsTally } from '../forms.ts';
import { hasVoteDetails, type Matter, type MatterText } from './matters.ts';
import {
  awaitsResult,
  hasOwnMatter,
  isUnmoved,
  isVoteApart,
  isVoteOn,
  motionAbove,
  pendingMotion,
  precedes,
  recent,
} from './pending-matters.ts';

/** A statement being entered into the matters found so far. */
export interface Entry {
  readonly matters: Matter[];
  readonly statement: Statement;
  readonly at: number;
  readonly text: MatterText;
}

type Step = (entry: Entry) => void;

const steps: Readonly<Partial<Record<StatementKind, Step>>> = {
  motion: (entry) => {
    const { statement, text } = entry;
    const own = text.worded(statement);
    const above = recent(entry.matters, entry.at, 1);
    const after = statement.vote.held || above?.open === true;
    if (!own && after && !text.leadsOn(entry.at) && joinsAbove(entry)) return;
    const texts = text.textOf(statement, entry.at);
    const grown = texts.length > 1 || texts[0] !== statement.unit;
    const apart = grown && texts.at(-1) !== statement.unit;
    if (!own && !grown && !above?.vote.result && joinsAbove(entry)) return;
    if (!own && !grown && !text.leadsOn(entry.at, true) && joinsAbove(entry)) return;
    if (above && !above.worded && above.open && statement.vote.mover === null)
      add(entry, above, { texts, worded: true, apart: true });
    else open(entry, { texts, vote: statement.vote, ...stateOf(statement), worded: own || grown, apart });
  },
  dropped: ({ matters }) => {
    const motion = pendingMotion(matters);
    if (motion) matters.splice(matters.indexOf(motion), 1);
  },
  seconding: (entry) => {
    const motion = pendingMotion(entry.matters);
    const aside = motion?.apart || isLabelLine(entry.statement.unit) || leadsTally(entry.statement);
    const texts = motion && aside ? motion.texts : motion && withUnit(motion, entry);
    if (motion && texts) add(entry, motion, { texts, open: entry.statement.vote.result === null });
    else if (entry.statement.vote.result !== null && entry.text.worded(entry.statement)) decides(entry, 'formal');
    else if (entry.statement.vote.mover && entry.statement.vote.seconder) movedBefore(entry);
    else proposedBefore(entry);
  },
  result: (entry) => {
    const { matters, statement, at, text } = entry;
    const alone = pendingMotion(matters) === undefined && recent(matters, at) === undefined;
    const says = statement.unit.words >= t.ownResultWords || statement.vote.counts.yes !== null;
    const isCountedDefeat = statement.vote.result === 'fail' && statement.vote.counts.no !== null;
    const isOwn =
      alone && !statement.spoken && (text.hasPending() || (says && (isCountedDefeat || text.confirms(statement))));
    if (isOwn) decides(entry, 'formal');
    else settle(entry);
  },
  verdict: (entry) => {
    const motion = pendingMotion(entry.matters);
    const near = motion !== undefined && entry.at - motion.at <= t.reach;
    const last = recent(entry.matters, entry.at, 1);
    const own = entry.statement.unit.first && motion === undefined;
    const voted = last !== undefined && (awaitsResult(last) || last.atOnce === true);
    if (!near && !voted && !entry.statement.spoken && (own || isLone(entry.statement))) bare(entry);
    else settle(entry);
  },
  tally: (entry) => {
    const { matters, statement, at } = entry;
    const matter = recent(matters, at, 1) ?? pendingMotion(matters) ?? motionAbove(matters, at);
    if (!matter) entry.text.keep(statement.vote);
    else if (matter.vote.ballots.length === 0 || statement.vote.ballots.length === 0)
      add(entry, matter, { open: matter.open && !hasVoteDetails(statement.vote) });
  },
  resolution: (entry) => {
    const texts = entry.text.textOf(entry.statement, entry.at);
    const before = entry.matters.findLast((matter) => matter.kind !== 'soft');
    const headed = (texts[0]?.start ?? 0) >= entry.statement.unit.end;
    if (before?.kind === 'resolution' && entry.at - before.at <= 1 && !headed) {
      add(entry, before, { texts: [...before.texts, ...texts] });
    } else if (before && precedes(before, entry.at)) {
      add(entry, before, { kind: 'resolution', texts, open: false, worded: true });
    } else open(entry, { texts, vote: entry.statement.vote });
  },
  standing: (entry) => {
    const motion = recent(entry.matters, entry.at);
    if (motion?.kind === 'motion') add(entry, motion, { texts: withUnit(motion, entry), open: false });
    else if (entry.text.confirms(entry.statement)) decides(entry, 'formal');
  },
  closing: (entry) => {
    const motion = recent(entry.matters, entry.at);
    if (motion?.open) add(entry, motion, { texts: withUnit(motion, entry), open: false });
  },
  formal: (entry) => {
    const motion = recent(entry.matters, entry.at);
    if (motion && confirmedBy(motion, entry)) add(entry, motion, { texts: withUnit(motion, entry), open: false });
    else decides(entry, 'formal');
  },
  soft: (entry) => open(entry, { texts: entry.text.textOf(entry.statement, entry.at), vote: entry.statement.vote }),
  bare: (entry) => {
    const motion = pendingMotion(entry.matters);
    const near = motion !== undefined && (entry.statement.spoken || entry.at - motion.at <= t.reach);
    const voted = recent(entry.matters, entry.at, 1);
    if (near) settle(entry);
    else if (voted && isVoteOn(voted, entry.statement)) add(entry, voted, {});
    else bare(entry);
  },
  other: (entry) => {
    const { vote } = entry.statement;
    const matter = recent(entry.matters, entry.at, 1);
    if (matter && vote.ballots.length > 0) add(entry, matter, {});
    else if (vote.held && !entry.text.isOnAnother([], entry.statement)) entry.text.keep(vote);
  },
  elected: (entry) => {
    const before = entry.matters.at(-1);
    const next = before?.kind === 'elected' && entry.at - before.at <= t.tallyReach;
    if (next) add(entry, before, { texts: withUnit(before, entry) });
    else open(entry, { texts: [entry.statement.unit], vote: entry.statement.vote });
  },
};

/** Given the statements of one text, returns its matters in order. */
export function mattersOf(statements: readonly Statement[], text: MatterText): Matter[] {
  const matters: Matter[] = [];
  statements.forEach((statement, at) => {
    if (text.taken.has(at)) return;
    const entry = { matters, statement, at, text };
    if (isVoteApart(matters, statement, text)) {
      if (statement.kind === 'dropped' || hasOwnMatter(statement)) return;
      // The motions above it may be decisions, so they are proposed.
      if (!text.isOnAnother([], statement))
        matters.splice(0, Infinity, ...matters.map((each) => (each.open ? { ...each, isAnswered: true } : each)));
      open(entry, { kind: 'tally', texts: [statement.unit], vote: statement.vote });
      return;
    }
    steps[statement.kind]?.(entry);
  });
  return matters;
}

type Opening = Pick<Matter, 'texts' | 'vote'> & Partial<Matter>;

function open({ matters, statement, at, text }: Entry, opening: Opening): void {
  matters.push({
    kind: statement.kind,
    deciding: statement.unit,
    earlier: [],
    open: false,
    worded: true,
    at: lastTaken(text, at),
    ...opening,
  });
}

/** The index of the last statement consumed by the matter's text. */
function lastTaken({ taken }: MatterText, at: number): number {
  let last = at;
  while (taken.has(last + 1)) last++;
  return last;
}

/** A motion waits for its result, unless its own sentence states it. */
function stateOf({ vote }: Statement): Pick<Matter, 'open' | 'atOnce'> {
  const settled = vote.result !== null || hasVoteDetails(vote);
  return { open: !settled, atOnce: settled };
}

/**
 * "RESOLVED to pay the bill." / "Proposed by Ek, seconded by Holm and carried.": the movers of the matter
 * directly above.
 */
function joinsAbove(entry: Entry): boolean {
  const above = recent(entry.matters, entry.at, 1);
  if (!above || !isUnmoved(above)) return false;
  add(entry, above, { open: above.open && stateOf(entry.statement).open });
  return true;
}

/** Merges a statement's vote facts and the given changes into a matter. */
function add({ matters, statement, at }: Entry, matter: Matter, change: Partial<Matter>): void {
  const place = matters.indexOf(matter);
  if (place >= 0) matters[place] = { ...matter, vote: joinedFacts(matter.vote, statement.vote), at, ...change };
}

/** "The minutes were taken as read. Ek/Holm. Carried": the movers follow the motion. */
function movedBefore(entry: Entry): void {
  const { statement, at, text, matters } = entry;
  const before = recent(matters, at, 1);
  if (before) {
    if (!before.vote.mover) add(entry, before, { open: before.vote.result === null });
    return;
  }
  const texts = text.textOf(statement, at);
  if (texts[0] !== statement.unit) open(entry, { kind: 'motion', texts, vote: statement.vote, open: true });
}

/** "Ek proposed that the limit be extended. This was seconded by Holm.": seconding makes the proposal a motion. */
function proposedBefore(entry: Entry): void {
  const { statement, at, text } = entry;
  const proposal = text.proposal(at);
  if (!proposal || !statement.vote.seconder) return;
  const vote = joinedFacts(proposal.vote, statement.vote);
  open(entry, { kind: 'formal', texts: [proposal.unit, statement.unit], vote, ...stateOf(statement), worded: false });
}

/** Opens a decision with any pending tally, or continues a series of joined clauses. */
function decides(entry: Entry, kind: StatementKind): void {
  const unfinished = recent(entry.matters, entry.at, 1);
  if (unfinished && entry.text.runsInto(unfinished, entry.statement)) {
    add(entry, unfinished, { texts: withUnit(unfinished, entry) });
    return;
  }
  const texts = entry.text.textOf({ ...entry.statement, kind }, entry.at);
  withoutCandidates(entry, texts);
  const before = absorbed(entry.matters, texts);
  open(entry, { kind, texts, vote: joinedFacts(joinedFacts(before, entry.text.pending()), entry.statement.vote) });
}

/** A list of people right above the sentence that elects them was the list of candidates. */
function withoutCandidates({ matters, at, text }: Entry, texts: readonly Span[]): void {
  const last = matters.at(-1);
  if (last?.kind === 'elected' && last.at === at - 1 && text.repeats(texts, last.texts)) matters.pop();
}

/** Removes the preceding matters that these texts contain and returns their vote. */
function absorbed(matters: Matter[], texts: readonly Span[]): VoteFacts {
  const within = (span: Span) => texts.some(({ start, end }) => start <= span.start && end >= span.end);
  let vote = noVote;
  for (let last = matters.at(-1); last?.texts.every(within); last = matters.at(-1)) {
    vote = joinedFacts(last.vote, vote);
    matters.pop();
  }
  return vote;
}

/** The result of the motion still open, else of the matter just before. */
function settle(entry: Entry): void {
  const motion = pendingMotion(entry.matters) ?? recent(entry.matters, entry.at);
  if (!motion) return;
  const unsettled = motion.open || motion.vote.result === null;
  if (unsettled || (motion.kind === 'motion' && motion.vote.ballots.length === 0)) add(entry, motion, { open: false });
}

/** An outcome on a line of its own, or after the sentence it decides on: "Resolution No. 15, “…”. Adopted." */
function bare(entry: Entry): void {
  const { statement, text } = entry;
  if (!isLone(statement)) {
    decides(isMereOutcome(entry) ? { ...entry, statement: { ...statement, vote: noVote } } : entry, 'bare');
    return;
  }
  const texts = text.textOf({ ...statement, kind: 'bare' }, entry.at);
  if (texts.length > 1) open(entry, { kind: 'bare', texts, vote: noVote });
}

/** `Adopted.` below a heading, with no motion and no other vote details: no vote is recorded. */
function isMereOutcome({ statement, text }: Entry): boolean {
  const { kind, vote } = statement;
  return (
    kind === 'verdict' &&
    vote.mover === null &&
    vote.method === null &&
    !hasVoteDetails(vote) &&
    !text.carries(statement)
  );
}

function withUnit(matter: Matter, { statement }: Entry): Span[] {
  return [...matter.texts, statement.unit];
}

/** "The minutes were approved." after the motion to approve them. */
function confirmedBy(motion: Matter, { statement, text }: Entry): boolean {
  if (motion.kind !== 'motion' || motion.texts.length >= t.confirmedTexts) return false;
  if (motion.atOnce && statement.unit.words > t.ownResultWords) return false;
  return motion.open || text.related(motion.texts, statement.unit);
}
