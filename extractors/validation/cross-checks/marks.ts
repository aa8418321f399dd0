// Marks the decisions and votes that an open contradiction is about, in the fields that every view shows.

import { personFinder } from '#extractors/parse/people/person-finder.ts';
import type { IssueCode } from '#schemas/codes.ts';
import { isConfirmed, mainFields } from '#schemas/confirmation.ts';
import { markNotes } from '#schemas/contradictory-votes.ts';
import type { MinutesRecord, Vote } from '#schemas/record.ts';
import { isAway } from './voters.ts';

const notes: Readonly<Partial<Record<IssueCode, string>>> = {
  VOTE_TALLY_MISMATCH: markNotes.counts,
  VOTER_NOT_PRESENT: markNotes.voters,
  VOTER_TWICE: markNotes.twice,
};

/** A dismissed warning marks nothing, and what a person has confirmed stays as it is. */
export function withMarks(record: MinutesRecord): MinutesRecord {
  const open = record.issues.filter(({ severity }) => severity === 'warning');
  if (open.length === 0 || record.review?.status === 'reviewed') return record;
  const byFact = Map.groupBy(open, ({ path }) => path.split('/', 5).join('/'));
  const codesAt = (path: string): IssueCode[] => byFact.get(path)?.map(({ code }) => code) ?? [];
  const personId = personFinder(record.attendance);
  const absent = record.attendance.filter(
    (each, i) =>
      (isAway(each) || each.status === 'unknown') && codesAt(`/attendance/${i}`).includes('ATTENDANCE_CONTRADICTION'),
  );
  const marked = (vote: Vote, path: string): Vote => {
    const isMoved = absent.some(({ id }) => [vote.mover, vote.seconder].some((name) => name && personId(name) === id));
    const [note] = [...codesAt(path).flatMap((code) => notes[code] ?? []), ...(isMoved ? [markNotes.mover] : [])];
    if (!note || vote.reconciliation.status === 'mismatch' || isConfirmed(vote, mainFields.vote)) return vote;
    return { ...vote, reconciliation: { status: 'mismatch', notes: note } };
  };
  const items = record.items.map((item, i) => ({
    ...item,
    decisions: item.decisions.map((decision, k) =>
      codesAt(`/items/${i}/decisions/${k}`).includes('OUTCOME_CONTRADICTS_VOTE') &&
      !isConfirmed(decision, mainFields.decision)
        ? { ...decision, doubtful: true }
        : decision,
    ),
    votes: item.votes.map((vote, k) => marked(vote, `/items/${i}/votes/${k}`)),
  }));
  return { ...record, items };
}
