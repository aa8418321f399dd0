// Computes the features from which the F1 score of a whole record is estimated.
import type { MinutesRecord } from '../../schemas/record.ts';
import { documentFeatures, type Features, logOdds, meanOf } from './features.ts';

/** The record must hold calibrated confidences. */
export function qualityFeatures(record: MinutesRecord): Features {
  const { coverage } = record.extraction;
  return {
    raw: logOdds(expectedScore(record)),
    ...documentFeatures(record),
    assignedText: coverage.charactersAssigned / Math.max(1, coverage.characters),
  };
}

/** The missed facts assumed for each unexplained sentence. Many such sentences are only discussion. */
const missRate = 0.5;

/** Averages the groups as the overall score does: decisions count twice, for their text and for their outcome. */
function expectedScore({
  meeting,
  attendance,
  items,
  attachments,
  documentKind,
  extraction: { signals },
}: MinutesRecord): number {
  const decisions =
    expectedF1(
      items.flatMap((item) => item.decisions),
      signals?.unexplainedDecisions,
    ) ?? 0;
  const scores = [
    meanOf(Object.values(meeting.confidence)),
    expectedF1(items) ?? 0,
    // Minutes nearly always have attendance and decisions, so an empty group counts as missed.
    ...(documentKind === 'agenda' ? [] : [expectedF1(attendance) ?? 0, decisions, decisions]),
    expectedF1(
      items.flatMap((item) => item.votes),
      signals?.unexplainedVotes,
    ),
    expectedF1([...attachments, ...items.flatMap((item) => item.attachments)]),
  ];
  return meanOf(scores.filter((score) => score !== null));
}

/** A wrong fact is assumed to replace a true one. Null if the group probably has no facts. */
function expectedF1(facts: readonly { readonly confidence: number }[], unexplained = 0): number | null {
  const total = 2 * facts.length + missRate * unexplained;
  return total < 1 ? null : (2 * facts.reduce((sum, { confidence }) => sum + confidence, 0)) / total;
}
