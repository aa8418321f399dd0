// Keeps the votes of an item's motions apart, and gives each the movers of the motion that it settles.

import { type DecisionAnnotation, passagesOf, type VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, overlap, sameSpan, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { rankNamedIn } from '#extractors/parse/decisions/main-motions.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { factsIn } from '#extractors/parse/votes/vote-text.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { outside, statementsAround, textOf, type Vote, type VoteContext } from './context.ts';

/** "Defeated⏎~Moved by: Ek~⏎Resolved that …", "The amendment carried. ~The motion as amended carried 4-2.~" */
export function voteEndsAtNextMotion(votes: readonly Vote[], context: VoteContext): Vote[] {
  const { lexicon } = context.rules.segmented;
  return votes.flatMap((vote) => {
    const all = statementsAround(vote, context);
    const own = all.filter(({ unit }) => sharedLength(textOf(vote), [unit]) > 0);
    const settled = own.findIndex((each) => each.vote.result !== null);
    const isAmended = ({ unit: { start } }: Statement): boolean =>
      all.some(({ unit }) => unit.start < start && hasPhrase(resultMatchers(lexicon).amendments, unit.folded));
    const isOnMain = (each: Statement): boolean =>
      own[settled]?.vote.result === 'pass' &&
      rankNamedIn(own[settled].unit.folded, lexicon) !== 'main' &&
      rankNamedIn(each.unit.folded, lexicon) === 'main' &&
      own.some((later) => later.unit.start >= each.unit.start && later.vote.result) &&
      isAmended(each);
    const next = own
      .slice(settled < 0 ? own.length : settled + 1)
      .find((each) => movesNext(each, all) || isOnMain(each));
    if (!next) return [vote];
    const { start } = next.unit;
    const first = partOf(vote, outsideOf(vote, { start, end: Infinity }), own[settled]?.vote.result);
    const isHeld = own.slice(own.indexOf(next)).some((each) => each.vote.held);
    const rest = outsideOf(vote, { start: 0, end: start - 1 });
    const isMarked = votes.some((other) => other !== vote && sharedLength(textOf(other), rest) > 0);
    const result = own.findLast((each) => each.unit.start >= start && each.vote.result)?.vote.result;
    return isHeld && !isMarked ? [first, partOf(vote, rest, result)] : [first];
  });
}

/** It names a mover, and the words of a resolution follow. */
function movesNext(statement: Statement, all: readonly Statement[]): boolean {
  if (statement.kind !== 'motion' || !statement.vote.mover || statement.vote.held) return false;
  return all.slice(all.indexOf(statement) + 1).find(({ kind }) => kind !== 'seconding')?.kind === 'resolution';
}

const outsideOf = (vote: Vote, cut: Span): Span[] => textOf(vote).flatMap((span) => outside(span, [cut]));

function partOf({ source, confidence }: Vote, passages: Span[], result: Vote['result'] = null): Vote {
  return { ...hull(passages), passages, role: 'vote', source, confidence, result };
}

/** The nearest mover above a vote may be that of an amendment. A vote that only repeats the movers is left out. */
export function withOwnMovers(
  votes: readonly VoteAnnotation[],
  decisions: readonly DecisionAnnotation[],
  scope: Scope,
): VoteAnnotation[] {
  const moved = decisions.filter(({ movers, vote }) => movers && vote);
  return votes.flatMap((vote) => {
    const owner = moved.find((each) => each.vote && sameSpan(each.vote, vote));
    if (!owner?.movers) {
      const isRepeat = moved.some(({ movers }) => movers && spansIn(passagesOf(vote), movers.mover).length > 0);
      return isRepeat && !factsIn(passagesOf(vote), scope).held ? [] : vote;
    }
    const { mover, seconder, ...counts } = vote.parts ?? {};
    const isBetween = ({ start }: Span): boolean => owner.end <= start && start < vote.start;
    const isApart = [...decisions, ...(owner.otherVotes ?? [])].some(isBetween);
    if (mover ? overlap(mover, owner.movers.mover) > 0 : !isApart) return vote;
    const parts = { ...counts, ...(seconder && overlap(seconder, owner) > 0 && { seconder }), ...owner.movers };
    return { ...vote, parts, motion: passagesOf(owner).map((span) => hull([span])) };
  });
}
