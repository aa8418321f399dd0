// Checks each vote against its own ballots and against the attendance.

import { firstOffset, itemSpan } from '#extractors/annotations/spans.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { issueOf } from '#extractors/assemble/issues.ts';
import { hasVoted, isVisitor } from '#extractors/assemble/presence.ts';
import { unlistedVotersIn } from '#extractors/parse/votes/unlisted-voters.ts';
import type { Issue } from '#schemas/codes.ts';
import { isConfirmed } from '#schemas/confirmation.ts';
import { repeatedBallots } from '#schemas/contradictory-votes.ts';
import type { Attendance, Item, Vote } from '#schemas/record.ts';
import { describeUnmatched, unmatchedVoters } from '../unmatched-voters.ts';
import { doubtedAbsentees } from './absentees.ts';
import { isAway, mayVote, mentionsProxies, minListed, votesCast } from './voters.ts';

export function peopleIssues(facts: MinutesFacts): Issue[] {
  const votes = facts.items.flatMap((item) =>
    item.votes.flatMap((vote, i) => {
      const path = `/items/${item.order - 1}/votes/${i}`;
      const own = [...tallyIssues(vote, item, path), ...ballotIssues(vote, path, facts)];
      return own.some(({ severity }) => severity === 'warning')
        ? own
        : [...own, ...sizeIssues(vote, item, path, facts)];
    }),
  );
  return [...votes, ...namesakes(facts.attendance)];
}

function tallyIssues(vote: Vote, { decisions }: Item, path: string): Issue[] {
  const { id, counts, result, reconciliation, appliesTo } = vote;
  const mismatch = (message: string): Issue[] => [
    issueOf('VOTE_TALLY_MISMATCH', 'warning', `${path}/counts`, message, vote.evidence),
  ];
  if (reconciliation.status === 'mismatch')
    return mismatch(reconciliation.notes ?? 'The printed counts and the named votes differ.');
  if (result !== 'pass') return [];
  if (counts.yes === 0) return mismatch('The motion is carried, but has no vote for it.');
  // Whoever abstains may record a dissent, and so may those who object to one entry of a consent list.
  const room = counts.no === null || appliesTo.length > 1 ? Infinity : counts.no + (counts.abstain ?? 0);
  const own = decisions.find(({ votes, typed }) => votes.join() === id && !typed?.includes('dissent'));
  const opponents = own?.dissent.filter(({ person }) => person).length ?? 0;
  return opponents > room ? mismatch(`${opponents} opponents are named, but ${counts.no} voted against.`) : [];
}

function ballotIssues(vote: Vote, path: string, facts: MinutesFacts): Issue[] {
  const [repeated, unmatched] = [repeatedBallots(vote), unmatchedVoters(vote, facts.attendance)];
  return vote.ballots.flatMap((ballot, i) => {
    const [{ name, person, evidence }, at] = [ballot, `${path}/ballots/${i}`];
    const issues: Issue[] = [];
    if (repeated.includes(ballot))
      issues.push(issueOf('VOTER_TWICE', 'warning', at, `${name} is named twice in this vote.`, evidence));
    if (ballot === unmatched[0])
      issues.push({ code: 'NAME_UNRESOLVED', severity: 'info', path: at, ...describeUnmatched(unmatched) });
    const absent = facts.attendance.find((each) => each.id === person && isAway(each));
    if (absent && hasVoted(ballot) && !mayVoteByProxy(absent, facts))
      issues.push(
        issueOf('VOTER_NOT_PRESENT', 'warning', at, `${name} votes, but is listed as ${absent.status}.`, evidence),
      );
    return issues;
  });
}

const mayVoteByProxy = (person: Attendance, facts: MinutesFacts): boolean =>
  isAway(person) && (Boolean(person.proxyHolder) || (person.status === 'excused' && mentionsProxies(facts)));

/** Five members cannot cast six votes. A list of officers alone does not give the size of the body. */
function sizeIssues({ counts, evidence }: Vote, item: Item, path: string, facts: MinutesFacts): Issue[] {
  const { attendance, meeting, segmented } = facts;
  const [cast, present] = [votesCast(counts), attendance.filter(mayVote)];
  if (cast <= present.length || present.length < minListed || !present.some(({ role }) => role === 'member')) return [];
  const proxies = attendance.filter((each) => !isVisitor(each) && mayVoteByProxy(each, facts)).length;
  const voters = Math.max(present.length, meeting.quorum?.present ?? 0) + proxies;
  const [own, second] = [segmented.items[item.order - 1], segmented.items[1]];
  const opening = { start: 0, end: Math.min(second?.heading.start ?? Infinity, firstOffset(evidence)) };
  if (!own || cast <= voters || cast <= voters + unlistedVotersIn(opening, itemSpan(own), segmented)) return [];
  const message = `${cast} votes are counted, but only ${voters} members are listed as present.`;
  return [issueOf('VOTER_NOT_PRESENT', 'warning', `${path}/counts`, message, evidence)];
}

/** The absences that are still contradicted after a person has corrected another fact. */
export function absenteeIssues(facts: MinutesFacts): Issue[] {
  return [...doubtedAbsentees(facts)].flatMap(([person, message]) => {
    const path = `/attendance/${facts.attendance.indexOf(person)}`;
    return isConfirmed(person, ['status'])
      ? []
      : issueOf('ATTENDANCE_CONTRADICTION', 'warning', path, message, person.evidence);
  });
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
