// Computes the expected F1 score of a record from its confidences and its likely misses.
import type { MinutesRecord } from '#schemas/record.ts';
import { meetingFields } from '../annotations/annotation.ts';
import type { SourceNotes } from '../assemble/facts.ts';
import { type Features, logOdds, meanOf } from './features.ts';

export type Missed = SourceNotes['missed'];

/** The record must hold calibrated confidences. */
export function qualityFeatures(record: MinutesRecord, missed: Missed = {}): Features {
  return { raw: logOdds(expectedScore(record, missed)) };
}

/** The missed facts assumed for each unexplained sentence. Most such sentences are only discussion. */
const missRate = 0.2;

/** Averages the groups as the overall score does: decisions count twice, for their text and for their outcome. */
function expectedScore(record: MinutesRecord, missed: NonNullable<Missed>): number {
  const { meeting, attendance, items, attachments, documentKind } = record;
  const { unexplainedDecisions = 0, unexplainedVotes = 0 } = record.extraction.signals ?? {};
  const confidences = (facts: readonly { readonly confidence: number }[]): number[] =>
    facts.map((each) => each.confidence);
  const missedFields = meetingFields.reduce(
    (sum, field) => sum + (meeting[field] === null ? (missed[field] ?? 0) : 0),
    0,
  );
  const decisions = expectedF1(
    confidences(items.flatMap((item) => item.decisions)),
    (missed.decision ?? 0) + missRate * unexplainedDecisions,
  );
  const groups = [
    expectedF1(Object.values(meeting.confidence), missedFields + 0.5),
    // Minutes nearly always have items and attendance, so an empty group counts as missed.
    expectedF1(confidences(items), (missed.heading ?? 0) + Number(items.length === 0)),
    expectedF1(confidences([...attachments, ...items.flatMap((item) => item.attachments)]), missed.attachment),
    ...(documentKind === 'agenda'
      ? []
      : [
          expectedF1(confidences(attendance), (missed.attendee ?? 0) + 0.5 * Number(attendance.length === 0)),
          decisions,
          decisions,
          expectedF1(
            confidences(items.flatMap((item) => item.votes)),
            (missed.vote ?? 0) + missRate * unexplainedVotes,
          ),
        ]),
  ];
  return (
    meanOf(groups.map(({ score, weight }) => score * weight)) /
    Math.max(1e-9, meanOf(groups.map(({ weight }) => weight)))
  );
}

/** A wrong fact is assumed to replace a true one. `weight` is the probability that the group has any fact. */
function expectedF1(confidences: readonly number[], missed = 0): { score: number; weight: number } {
  if (confidences.length === 0) return { score: 0, weight: 1 - Math.exp(-missed) };
  return { score: (2 * confidences.reduce((a, b) => a + b, 0)) / (2 * confidences.length + missed), weight: 1 };
}
