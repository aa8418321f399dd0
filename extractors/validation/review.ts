// Finishes the record of a corrected meeting: its closures, review status, confirmations and confidences.

import { isConfirmed, mainFields } from '#schemas/confirmation.ts';
import type { Decision, MinutesRecord } from '#schemas/record.ts';
import { firstOffset } from '../annotations/spans.ts';
import { confirmedByReview, mapFacts } from '../assemble/confirmations.ts';
import type { MinutesFacts } from '../assemble/facts.ts';
import { type RecordFact, recordFacts } from '../assemble/record-facts.ts';
import { withCorrectedAccess } from '../privacy/closures/corrected.ts';

/** `uncorrected` is the record without the corrections. */
export function withReview(estimated: MinutesRecord, facts: MinutesFacts, uncorrected: MinutesRecord): MinutesRecord {
  if (!facts.corrections || !facts.earlier) return estimated;
  const corrected = withCorrectedAccess(estimated, facts, facts.corrections, facts.earlier);
  const isReviewed = facts.corrections.status === 'reviewed';
  const record = withConfidences(isReviewed ? confirmedByReview(corrected) : corrected, uncorrected);
  const { extraction } = record;
  const isComplete = isReviewed && facts.corrections.unanchored.length + extraction.coverage.failedPages.length === 0;
  return isComplete ? { ...record, extraction: { ...extraction, quality: 1, grade: 'excellent' } } : record;
}

/**
 * What a person has confirmed has confidence 1. An estimate also depends on the other facts, such as the length of a
 * list, so any other fact keeps the one that it had before they were corrected. The same holds for a decision's doubt.
 */
function withConfidences(record: MinutesRecord, uncorrected: MinutesRecord): MinutesRecord {
  const earlier = new Map(recordFacts(uncorrected).map((fact) => [identityOf(fact), fact.confidence]));
  const kept = new Map(recordFacts(record).map((fact) => [`${fact.role} ${fact.id}`, earlier.get(identityOf(fact))]));
  const doubts = new Map(
    uncorrected.items.flatMap(({ decisions }) => decisions.map((each) => [placeOf(each), each.doubtful] as const)),
  );
  const withKeptDoubt = (decision: Decision): Decision => {
    const doubtful = isConfirmed(decision, mainFields.decision) ? false : doubts.get(placeOf(decision));
    return doubtful === undefined ? decision : { ...decision, doubtful };
  };
  const items = record.items.map((item) => ({ ...item, decisions: item.decisions.map(withKeptDoubt) }));
  const { meeting } = record;
  const fields = Object.entries(meeting.confidence).map(([field, confidence]) => [
    field,
    isConfirmed(meeting, [field]) ? 1 : confidence,
  ]);
  return {
    ...mapFacts({ ...record, items }, (fact, role) => ({
      ...fact,
      confidence: isConfirmed(fact, mainFields[role]) ? 1 : (kept.get(`${role} ${fact.id}`) ?? fact.confidence),
    })),
    meeting: { ...meeting, confidence: Object.fromEntries(fields) },
  };
}

const placeOf = ({ evidence, outcome }: Decision): string => `${firstOffset(evidence)} ${outcome}`;

/** A fact under another heading, or a decision with another outcome, is estimated afresh. */
function identityOf({ role, evidence, item, values }: RecordFact): string {
  return [role, firstOffset(evidence), item && firstOffset(item.evidence), values.outcome, values.name].join();
}
