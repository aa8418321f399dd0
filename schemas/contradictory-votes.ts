// Finds the votes that contradict themselves, in records of every version. The review app uses this module too.

import type { IssueCode } from './codes.ts';
import { isConfirmed, mainFields } from './confirmation.ts';
import type { Ballot, MinutesRecord, Vote } from './record.ts';

/** The highest quality of a record with such a vote: the top of the grade `fair`. */
const maxQuality = 0.69;

/** The notes of a vote that a warning has marked. They name nobody, because the public sees them. */
export const markNotes = {
  counts: 'the counts do not fit the rest of the minutes',
  voters: 'the voters do not fit the attendance',
  twice: 'a voter is named twice',
  mover: 'the mover or seconder is listed as absent',
} as const;

const isParty = ({ name, party }: Ballot): boolean => name === party;

/** A party may split its votes, and two voters on one side of a tally that adds up may share a name. */
export function repeatedBallots({ ballots, reconciliation }: Vote): Ballot[] {
  const partyless = new Set(ballots.filter(({ party }) => !party).map(({ name }) => name));
  const keyOf = ({ person, name, party, option }: Ballot): string =>
    person ?? `${name} ${partyless.has(name) ? '' : party} ${name === party ? option : ''}`;
  const areNamesakes = (same: readonly Ballot[]): boolean =>
    reconciliation.status === 'consistent' && same.every(({ person, option }) => !person && option === same[0]?.option);
  return [...Map.groupBy(ballots, keyOf).values()].flatMap((same) => (areNamesakes(same) ? [] : same.slice(1)));
}

/** Without those that a person has reviewed or corrected, or whose warnings are dismissed. */
export function contradictoryVotes({ items, issues, review }: MinutesRecord): Vote[] {
  if (review?.status === 'reviewed') return [];
  const byVote = Map.groupBy(issues, ({ code, path }) => `${code} ${path.split('/', 5).join('/')}`);
  return items.flatMap(({ votes }, i) =>
    votes.filter((vote, k) => {
      const isOpen = (code: IssueCode): boolean | undefined =>
        byVote.get(`${code} /items/${i}/votes/${k}`)?.some(({ dismissed }) => !dismissed);
      if (isConfirmed(vote, mainFields.vote)) return false;
      if (repeatedBallots(vote).length > 0 && (isOpen('VOTER_TWICE') ?? true)) return true;
      // Earlier releases compared the number of parties with the number of votes.
      if (vote.reconciliation.notes?.endsWith(' named') && vote.ballots.some(isParty)) return false;
      // Where a vote only disagrees with the attendance, either may be wrong, so the mark is enough.
      const isMarked = Object.values(markNotes).some((note) => note === vote.reconciliation.notes);
      return isOpen('VOTE_TALLY_MISMATCH') ?? (vote.reconciliation.status === 'mismatch' && !isMarked);
    }),
  );
}

/** The record's `extraction`, graded at most `fair` while it has such a vote. */
export function cappedExtraction(record: MinutesRecord): MinutesRecord['extraction'] {
  const { extraction } = record;
  if (['fair', 'poor'].includes(extraction.grade) || contradictoryVotes(record).length === 0) return extraction;
  return { ...extraction, ...(extraction.quality !== undefined && { quality: maxQuality }), grade: 'fair' };
}
