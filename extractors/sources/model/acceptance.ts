// Decides whether a model's reading validates worse than the facts without it.
import type { IssueCode } from '../../../schemas/codes.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
import { overlapIndex } from '../../annotations/spans.ts';
import type { MinutesFacts } from '../../assemble/facts.ts';
import type { Span } from '../../text/span.ts';
import { validate } from '../../validation/validate.ts';
import type { Reading } from './reading.ts';

const thresholds = {
  /** A model that can follow the format loses a few per cent of its pointers. */
  maxDroppedShare: 0.25,
  /** Facts with this confidence are mostly right, so a sound answer keeps most of them. */
  confident: 0.7,
  minKeptShare: 0.5,
  /** With fewer confident facts of a kind, all may be wrong for one reason. */
  minGroupSize: 3,
  /** More votes reveal more of the document's own contradictions. */
  contradictionsPerVote: 0.25,
} as const;

const contradictions: readonly IssueCode[] = [
  'OUTCOME_CONTRADICTS_VOTE',
  'VOTE_TALLY_MISMATCH',
  'VOTER_TWICE',
  'ATTENDANCE_CONTRADICTION',
];

/** Why the reading must not be used, or null. The reason quotes nothing. */
export function objectionTo(
  { anchored, dropped }: Reading,
  before: MinutesRecord,
  after: MinutesRecord,
): string | null {
  if (dropped > thresholds.maxDroppedShare * (anchored + dropped))
    return `${dropped} of its ${anchored + dropped} pointers do not match the text`;
  if (anchored === 0) return 'it points at nothing';
  const increase = (count: (record: MinutesRecord) => number): number => count(after) - count(before);
  if (after.items.length === 0 && before.items.length > 0) return 'it has no items';
  if (after.meeting.date === null && before.meeting.date !== null) return 'it has no date';
  if (increase(({ issues }) => issues.filter(({ severity }) => severity === 'error').length) > 0)
    return 'it adds validation errors';
  if (increase((record) => attachmentsOf(record).filter((each) => each.public === false).length) < 0)
    return 'it loses a closed attachment';
  const allowed = thresholds.contradictionsPerVote * after.items.flatMap(({ votes }) => votes).length;
  if (increase(({ issues }) => issues.filter(({ code }) => contradictions.includes(code)).length) > allowed)
    return 'it adds contradictions';
  const lost = Object.entries(groups).find(([name, factsOf]) =>
    losesMost(factsOf(before), name === 'items' ? after.items : factsOf(after)),
  );
  return lost ? `it leaves out most of the ${lost[0]} that were found with high confidence` : null;
}

/** The record that the facts would give, without file details or versions. */
export function draftRecord(facts: MinutesFacts): MinutesRecord {
  return validate(facts, { sha256: '', name: '', size: 0 }, { pipelineVersion: '', configHash: '' }).record;
}

type Facts = readonly { readonly confidence: number; readonly evidence: readonly Span[] }[];

const attachmentsOf = (record: MinutesRecord): MinutesRecord['attachments'] =>
  [record, ...record.items].flatMap(({ attachments }) => attachments);

const groups: Readonly<Record<string, (record: MinutesRecord) => Facts>> = {
  // Sound readers differ on subheadings, and those that are omitted become disputes.
  items: ({ items }) => items.filter(({ level, number }) => level === 1 && number !== null),
  people: ({ attendance }) => attendance,
  decisions: ({ items }) => items.flatMap(({ decisions }) => decisions),
  votes: ({ items }) => items.flatMap(({ votes }) => votes),
};

function losesMost(before: Facts, after: Facts): boolean {
  const confident = before.filter(({ confidence }) => confidence >= thresholds.confident);
  const factsAt = overlapIndex(after.flatMap(({ evidence }) => evidence));
  const kept = confident.filter(({ evidence }) => evidence.some((span) => factsAt(span).length > 0));
  return (
    confident.length >= thresholds.minGroupSize &&
    Math.min(kept.length, after.length) < thresholds.minKeptShare * confident.length
  );
}
