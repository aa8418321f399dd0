// What the constraints on votes know of the document, and what the parsers read in a vote.

import { type AttendeeAnnotation, passagesOf, type VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { indexAfter, sameSpan, spansIn, united } from '#extractors/annotations/spans.ts';
import type { PartyScope } from '#extractors/assemble/details/parties.ts';
import { attendeeFinder } from '#extractors/parse/people/entries.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { statementsIn } from '#extractors/parse/statements/text-statements.ts';
import { hasBothSides, type VoteCounts } from '#extractors/parse/votes/counts.ts';
import type { VoteFacts } from '#extractors/parse/votes/vote-facts.ts';
import { factsIn, withMarkedCounts } from '#extractors/parse/votes/vote-text.ts';
import { type CountedVote, countVote } from '#extractors/parse/votes/votes.ts';
import type { Outlined } from '#extractors/tagger/decode/choice.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';

export interface VoteContext extends Outlined {
  readonly attendees: readonly AttendeeAnnotation[];
}

export type Vote = Reading<VoteAnnotation>;

/** From this many ballots on, a roll call has been read. */
const minBallots = 3;

/** Nothing but a vote is printed in this way. */
export function isCounted({ counts, ballots }: Pick<VoteFacts, 'counts' | 'ballots'>): boolean {
  const isRollCall = ballots.length >= minBallots && ballots.some(({ option }) => option === 'yes');
  return isRollCall || (counts.yes !== null && (counts.no ?? counts.abstain) !== null);
}

/** The text of the vote, with what the rules have read as part of it. */
export function textOf(vote: Vote): Span[] {
  const { agreement, verdict } = vote.candidate ?? {};
  if (vote.passages || !agreement || !verdict) return [...passagesOf(vote)];
  return sameSpan(vote, verdict.entry) ? [...verdict.passages] : united([vote, ...verdict.passages]);
}

export function wordsOf(vote: Vote, { rules }: VoteContext): string {
  return textOf(vote).reduce((words, span) => `${words} ${sliceOf(rules.segmented.folded, span)}`.trim(), '');
}

/** Knows the attendees of both the tagger and the rules. */
export const scopeOf = memoised(({ attendees, rules: { segmented, reading } }: VoteContext): PartyScope => {
  const attendeeNamed = attendeeFinder(attendees, segmented);
  const personId = (name: string): string | null => {
    const attendee = attendeeNamed(name);
    return attendee ? sliceOf(segmented.layout.text, attendee) : reading.context.personId(name);
  };
  return { segmented, context: { ...reading.context, personId }, attendance: [] };
});

/** Cached, because each vote is compared with all the others. */
const known = new WeakMap<Vote, CountedVote>();

export function read(vote: Vote, context: VoteContext): CountedVote {
  const cached = known.get(vote);
  if (cached) return cached;
  const [spans, scope] = [textOf(vote), scopeOf(context)];
  const { segmented } = scope;
  const facts = factsIn(spans, scope);
  const [counts, ballots] = [withMarkedCounts(facts.counts, vote.parts, segmented), vote.ballots ?? facts.ballots];
  const counted = { ...countVote({ ...facts, counts, ballots, spans }, vote.result ?? null, scope), ...vote.settled };
  known.set(vote, counted);
  return counted;
}

/** A shorter list of attendees does not give the size of the body. */
export const minListed = 5;

export const total = ({ yes, no, abstain }: VoteCounts): number => (yes ?? 0) + (no ?? 0) + (abstain ?? 0);

/** The number present, and the median of the other tallies; 0 where unknown. */
export function sizeOfBody(
  vote: Vote,
  votes: readonly Vote[],
  context: VoteContext,
): { listed: number; tallied: number } {
  const { length } = context.attendees.filter(({ status }) => !['absent', 'excused', 'substituted'].includes(status));
  const others = votes.map((other) => read(other, context)).filter((_, i) => votes[i] !== vote);
  const totals = others.flatMap(({ counts, facts }) =>
    hasBothSides(counts) && !facts.alternative ? total(counts) : [],
  );
  const listed = Math.max(length < minListed ? 0 : length, context.rules.reading.quorum?.present ?? 0);
  return { listed, tallied: totals.sort((a, b) => a - b)[Math.floor(totals.length / 2)] ?? 0 };
}

/** The vote with a warning, and with values in place of the parsed ones. */
export function withheld(vote: Vote, settled: Vote['settled'], reason: string): Vote {
  const contradiction = { code: 'VOTE_TALLY_MISMATCH', message: `${reason} Check the vote.` } as const;
  return { ...vote, settled: { ...vote.settled, ...settled }, contradiction };
}

export function outside({ start, end }: Span, others: readonly Span[]): Span[] {
  const cuts = spansIn(others, { start, end });
  return [start, ...cuts.map((cut) => cut.end + 1)]
    .map((from, i) => ({ start: from, end: cuts[i] ? cuts[i].start - 1 : end }))
    .filter((span) => span.start < span.end);
}

/** The statements of the item that a vote stands in. */
export function statementsAround(
  { start }: Span,
  { headings, rules: { segmented, reading } }: VoteContext,
): readonly Statement[] {
  const [next, limit] = [indexAfter(headings, start), segmented.appendedFrom ?? segmented.layout.bodyEnd];
  const item = { start: headings[next - 1]?.end ?? 0, end: Math.min(headings[next]?.from ?? limit, limit) };
  return statementsIn(item, segmented, reading.context);
}
