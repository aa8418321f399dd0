// Checks the counts of a vote against the number of those who could vote.
import { hasBothSides, noCounts } from '#extractors/parse/votes/counts.ts';
import { unlistedVotersIn } from '#extractors/parse/votes/unlisted-voters.ts';
import { itemAround } from '../decisions/context.ts';
import { read, sizeOfBody, total, type Vote, type VoteContext, withheld, wordsOf } from './context.ts';

/**
 * The most votes, as a multiple of the size of the body. A list of attendees alone may lack some names, and tallies alone
 * vary with the abstentions.
 */
const maxMultiple = { listedAndTallied: 1.25, listed: 1.5, tallied: 3 } as const;

/** From this multiple, figures without labels are no counts at all. */
const foreignMultiple = 3;

/**
 * "For: 2. Against: 41." in a council of seven has only the result that its words state. "Approved 301-15" has no counts
 * either, because it may be the number of a bill.
 */
export function countsFitBody(vote: Vote, context: VoteContext, votes: readonly Vote[]): Vote {
  const { counts, facts } = read(vote, context);
  const cast = total(counts);
  // The names of the voters confirm a count.
  if (cast <= 2 * facts.ballots.length) return vote;
  const { listed, tallied } = sizeOfBody(vote, votes, context);
  // Those who are listed as absent may have come late, or have given a proxy.
  const size = Math.max(listed && context.attendees.length, listed, tallied);
  const basis = tallied === 0 ? 'listed' : listed === 0 ? 'tallied' : 'listedAndTallied';
  if (size === 0 || cast <= maxMultiple[basis] * size) return vote;
  const { segmented } = context.rules;
  // The first item often establishes who may vote.
  const opening = { start: 0, end: Math.min(context.headings[1]?.from ?? segmented.layout.bodyEnd, vote.start) };
  const unlisted = unlistedVotersIn(opening, itemAround(vote, context), segmented);
  if (cast <= Math.max(size + unlisted, maxMultiple[basis] * unlisted)) return vote;
  const figures = new RegExp(String.raw`(?<!\d)${counts.yes} ?[-:/] ?${counts.no}(?!\d)`, 'u');
  const isForeign = cast > foreignMultiple * size && hasBothSides(counts) && figures.test(wordsOf(vote, context));
  const result = vote.settled?.result === null && !isForeign ? null : facts.result;
  const reason = `${cast} votes are counted, but the meeting seems to have only ${size} voters.`;
  return withheld({ ...vote, result }, { result, ...(isForeign && { counts: noCounts }) }, reason);
}
