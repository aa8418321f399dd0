// Decides whether an answer has faults of its own. Where it only differs from the tagger, that is a dispute.

import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { validate } from '#extractors/validation/validate.ts';
import type { AnsweredPart } from '#schemas/assist/model.ts';
import type { IssueCode } from '#schemas/codes.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Reading } from './reading.ts';

/** A model that can follow the format loses a few per cent of its pointers. */
const maxDroppedShare = 0.25;

const contradictions: readonly IssueCode[] = ['OUTCOME_CONTRADICTS_VOTE', 'VOTE_TALLY_MISMATCH', 'VOTER_TWICE'];

/** Why the answer must not be used, or null. The reason quotes nothing. `before` is the record without the answer. */
export function objectionTo(
  parts: readonly AnsweredPart[],
  { anchored, dropped }: Reading,
  before: MinutesRecord,
  after: MinutesRecord,
): string | null {
  if (dropped > maxDroppedShare * (anchored + dropped))
    return `${dropped} of its ${anchored + dropped} pointers do not match the text`;
  if (anchored === 0 || parts.every(isEmpty)) return 'it points at no date, person or item';
  if (parts.every(listsNothing) && reportsBusiness(before)) return 'it ends after the header, with no person or item';
  if (parts.some(repeatsItself)) return 'most of its titles and names point at the same text';
  // The document may contradict itself, and then does so without the answer too.
  const added = contradictionsIn(after) - contradictionsIn(before);
  if (2 * added > after.items.flatMap(({ votes }) => votes).length) return 'most of its votes contradict themselves';
  return null;
}

/** The record that the facts would give, without file details or versions. */
export function draftRecord(facts: MinutesFacts): MinutesRecord {
  return validate(facts, { sha256: '', name: '', size: 0 }, { pipelineVersion: '', configHash: '' }).record;
}

function isEmpty(part: AnsweredPart): boolean {
  return part.answer.meeting.date === null && listsNothing(part);
}

function listsNothing({ answer: { attendance, items } }: AnsweredPart): boolean {
  return items.length === 0 && attendance.every(({ names }) => names.length === 0);
}

/** A header alone is the right answer for a notice or a cancelled meeting, but not for such minutes. */
function reportsBusiness({ attendance, items }: MinutesRecord): boolean {
  return attendance.length > 0 && items.some(({ decisions }) => decisions.length > 0);
}

function repeatsItself({ answer: { items, attendance } }: AnsweredPart): boolean {
  const pointers = [...items.flatMap(({ title }) => title ?? []), ...attendance.flatMap(({ names }) => names)];
  return pointers.length > 2 * (new Set(pointers).size + 1);
}

function contradictionsIn({ issues }: MinutesRecord): number {
  return issues.filter(({ code }) => contradictions.includes(code)).length;
}
