// Votes and attendance → issues: tallies against ballots, voters against those present.
import type { Issue } from '../../../schemas/codes.ts';
import { repeatedBallots } from '../../../schemas/contradictory-votes.ts';
import type { Attendance, Item, Vote } from '../../../schemas/record.ts';
import { issueOf } from '../../assemble/issues.ts';
import { describeUnmatched, unmatchedVoters } from '../unmatched-voters.ts';

/** Checks every vote against itself and against the attendance. */
export function peopleIssues(items: readonly Item[], attendance: readonly Attendance[]): Issue[] {
  const votes = items.flatMap((item) =>
    item.votes.flatMap((vote, i) => voteIssues(vote, `/items/${item.order - 1}/votes/${i}`, attendance)),
  );
  return [...votes, ...namesakes(attendance)];
}

function voteIssues(vote: Vote, path: string, attendance: readonly Attendance[]): Issue[] {
  const issues: Issue[] = [];
  if (vote.reconciliation.status === 'mismatch')
    issues.push(
      issueOf(
        'VOTE_TALLY_MISMATCH',
        'warning',
        `${path}/counts`,
        vote.reconciliation.notes ?? 'The printed counts and the named votes differ.',
        vote.evidence,
      ),
    );
  const [repeated, unmatched] = [repeatedBallots(vote), unmatchedVoters(vote, attendance)];
  vote.ballots.forEach((ballot, i) => {
    const at = `${path}/ballots/${i}`;
    if (repeated.includes(ballot))
      issues.push(
        issueOf('VOTER_TWICE', 'warning', at, `${ballot.name} is named twice in this vote.`, ballot.evidence),
      );
    if (ballot === unmatched[0])
      issues.push({ code: 'NAME_UNRESOLVED', severity: 'info', path: at, ...describeUnmatched(unmatched) });
    issues.push(...voterIssues(ballot, at, attendance));
  });
  return issues;
}

function voterIssues(ballot: Vote['ballots'][number], at: string, attendance: readonly Attendance[]): Issue[] {
  const person = attendance.find((candidate) => candidate.id === ballot.person);
  const voted = ballot.option === 'yes' || ballot.option === 'no' || ballot.option === 'abstain';
  if (!person || !voted || !['absent', 'excused', 'substituted'].includes(person.status)) return [];
  return [
    issueOf(
      'VOTER_NOT_PRESENT',
      'warning',
      at,
      `${ballot.name} votes, but is listed as ${person.status}.`,
      ballot.evidence,
    ),
  ];
}

/** The same name twice in the attendance: two people, or one printed in two lists. */
function namesakes(attendance: readonly Attendance[]): Issue[] {
  return attendance.flatMap((person, i) => {
    // The entry "Mr and Mrs Roe" is that of her husband.
    const isSpouse = ({ verbatim }: Attendance): boolean =>
      person.verbatim !== person.name && verbatim.includes(` ${person.verbatim}`);
    const earlier = attendance.slice(0, i).find((other) => other.name === person.name && !isSpouse(other));
    if (!earlier) return [];
    return [
      issueOf(
        'ATTENDANCE_CONTRADICTION',
        'warning',
        `/attendance/${i}`,
        `${person.name} is listed twice (${earlier.status}, ${person.status}).`,
        person.evidence,
      ),
    ];
  });
}
