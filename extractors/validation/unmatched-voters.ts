// Finds the voters who are missing from the attendance. The review app uses this module too.
import type { Issue } from '#schemas/codes.ts';
import type { Attendance, Ballot, Vote } from '#schemas/record.ts';

/** Fewer people, such as a chair and a clerk, are no attendance list. */
const minListed = 3;

export function unmatchedVoters({ ballots }: Vote, attendance: readonly Attendance[]): Ballot[] {
  if (attendance.length < minListed) return [];
  return ballots.filter(({ person, name, party }) => party !== name && !attendance.some(({ id }) => id === person));
}

export const namesOf = (ballots: readonly Ballot[]): string => [...new Set(ballots.map(({ name }) => name))].join(', ');

/** The wording and evidence of the one issue about them. */
export function describeUnmatched(ballots: readonly Ballot[]): Pick<Issue, 'message' | 'evidence'> {
  return {
    message: `${namesOf(ballots)} ${ballots.length > 1 ? 'vote, but are' : 'votes, but is'} not in the attendance.`,
    evidence: ballots.flatMap(({ evidence }) => evidence),
  };
}
