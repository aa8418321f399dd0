// Says who can have voted, and completes the attendance with those who did.
import type { Attendance, Ballot, Vote } from '../../../schemas/record.ts';
import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { textKey } from '../../annotations/quotes.ts';
import { hull } from '../../annotations/spans.ts';
import type { Draft } from '../../assemble/draft.ts';
import { hasVoted, isVisitor } from '../../assemble/presence.ts';
import { withinOneEdit } from '../../text/similarity.ts';

/** Fewer people, such as a chair and a clerk, are no attendance list. */
export const minListed = 3;

export const isAway = ({ status }: Attendance): boolean => ['absent', 'excused', 'substituted'].includes(status);

export const mayVote = (person: Attendance): boolean => !isAway(person) && !isVisitor(person);

export const votesCast = ({ yes, no, abstain }: Vote['counts']): number => (yes ?? 0) + (no ?? 0) + (abstain ?? 0);

const votesOf = ({ items }: Draft): Vote[] => items.flatMap(({ votes }) => votes);

/** The ids of the staff and guests without whom the printed count of a roll call cannot be reached. */
export function votingVisitors(draft: Draft): ReadonlySet<string> {
  const idsOf = (test: (person: Attendance) => boolean) => new Set(draft.attendance.filter(test).map(({ id }) => id));
  const [seats, away, visitors] = [idsOf(mayVote).size, idsOf(isAway), idsOf(isVisitor)];
  const voters = votesOf(draft).flatMap(({ ballots, reconciliation }) => {
    const roll = new Set(ballots.filter(hasVoted).flatMap(({ person }) => person ?? []));
    const isSure = reconciliation.status === 'consistent' && roll.isDisjointFrom(away);
    return isSure && seats >= minListed && roll.size > seats ? [...roll] : [];
  });
  return visitors.intersection(new Set(voters));
}

/**
 * The one voter of a roll call whom the attendance lacks. The name resembles no attendee's, and either the minutes
 * report that person's arrival, or all who are listed have voted too.
 */
export function unlistedVoters(draft: Draft): AttendeeAnnotation[] {
  const { attendance, origins, input } = draft;
  const source = origins.get(attendance[0]?.id ?? '')?.source;
  const wordsOf = (name: string): string[] => textKey(name).split(' ');
  const known = attendance.flatMap(({ name }) => wordsOf(name));
  const added = new Map<string, AttendeeAnnotation>();
  for (const { ballots, reconciliation } of votesOf(draft)) {
    const [voter, another] = ballots.filter(({ person }) => !person);
    if (!source || !voter || another || ballots.length <= minListed || reconciliation.status === 'mismatch') continue;
    const surname = wordsOf(voter.name).at(-1) ?? '';
    if (!isPerson(voter) || added.has(surname) || known.some((word) => withinOneEdit(word, surname))) continue;
    const arrival = input.reading.movements.find(
      ({ change, person }) => change === 'arrival' && wordsOf(person.name).at(-1) === surname,
    );
    const isSurplus = attendance.filter(mayVote).every(({ id }) => ballots.some(({ person }) => person === id));
    if (!arrival && !(isSurplus && voter.name.includes(' '))) continue;
    const name = arrival?.person.nameSpan ?? hull(voter.evidence);
    const status = arrival ? 'partial' : 'present';
    const own = { role: 'attendee', office: 'member', status, source, confidence, rule: 'attendance-vote' } as const;
    added.set(surname, { ...hull([name]), ...own });
  }
  return [...added.values()];
}

/** Of an attendee who is known from a vote. */
const confidence = 0.8;

const isPerson = (ballot: Ballot): boolean => hasVoted(ballot) && ballot.name !== ballot.party;
