// Tells the names of parties from those of people.

import type { Scope } from '#extractors/parse/context.ts';
import { fold } from '#extractors/text/folding.ts';
import { wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Attendance, Vote } from '#schemas/record.ts';
import { detailWords, hasCue } from './words.ts';

export interface PartyScope extends Scope {
  readonly attendance: readonly Attendance[];
}

/** A party of the attendance, a well-known one, or a name with a word such as "group". */
export function isParty(name: string, { attendance, segmented, context }: PartyScope): boolean {
  const folded = fold(name);
  if (attendance.some(({ party }) => party !== null && fold(party) === folded)) return true;
  if (context.personId(name) !== null) return false;
  const { parties, groups } = detailWords(segmented.lexicon);
  const isKnown = [folded, ...folded.split(' ', 1)].some((words) => wholeIn(parties, words) !== null);
  return isKnown || hasCue(groups, folded, { start: 0, end: folded.length });
}

/** A ballot of a whole party has its name as `party`, and no person. Beside parties, an unknown name is one too. */
export function withPartyBallots(vote: Vote, scope: PartyScope): Vote {
  if (vote.typed?.includes('ballots')) return vote;
  const parties = vote.ballots.filter(({ name, party }) => party === name || (party === null && isParty(name, scope)));
  const isByParty =
    parties.length > 1 &&
    vote.ballots.every((ballot) => parties.includes(ballot) || (ballot.person === null && ballot.party === null));
  return {
    ...vote,
    ballots: vote.ballots.map((ballot) =>
      isByParty || parties.includes(ballot) ? { ...ballot, person: null, party: ballot.name } : ballot,
    ),
  };
}
