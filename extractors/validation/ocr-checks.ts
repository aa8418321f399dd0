// Warns about dates, times, amounts and vote counts that OCR was unsure of.

import type { Issue } from '#schemas/codes.ts';
import { isConfirmed } from '#schemas/confirmation.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Word } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { MinutesFacts } from '../assemble/facts.ts';
import { issueOf } from '../assemble/issues.ts';
import { exactFields, hasDigit, isSupplied, ocrWordsOf } from '../confidence/ocr.ts';
import { validationThresholds as t } from './thresholds.ts';

/** Values that a person supplied, corrected or reviewed get no warning. Messages never quote: the item may be closed. */
export function unsureValueIssues(
  record: MinutesRecord,
  { segmented: { layout }, amountsRead }: MinutesFacts,
): Issue[] {
  const check = (path: string, what: string, evidence: Evidence[], counts: (word: Word) => boolean): Issue[] => {
    const words = ocrWordsOf(layout, evidence).filter(counts);
    const lowest = words.reduce((min, { confidence = 1 }) => Math.min(min, confidence), 1);
    if (lowest >= t.lowOcrValue) return [];
    const message = `OCR read this ${what} with low confidence (${lowest.toFixed(2)}). Check it against the page.`;
    return [issueOf('OCR_LOW_CONFIDENCE', 'warning', path, message, evidence)];
  };
  const { meeting, items } = record;
  const fields = exactFields.flatMap((field) => {
    const evidence = meeting.evidence[field] ?? [];
    if (isSupplied(record, field) || isConfirmed(meeting, [field])) return [];
    return check(`/meeting/${field}`, field.endsWith('Time') ? 'time' : 'date', evidence, () => true);
  });
  const figures = items.flatMap(({ decisions, votes }, i) => [
    ...decisions.flatMap((decision, k) =>
      isConfirmed(decision, ['amounts', 'text'])
        ? []
        : check(`/items/${i}/decisions/${k}`, 'amount', amountsRead.get(decision.id) ?? [], hasDigit),
    ),
    ...votes.flatMap((vote, k) =>
      isConfirmed(vote, [...Object.keys(vote.counts), 'ballots']) ||
      Object.values(vote.counts).every((count) => count === null)
        ? []
        : check(`/items/${i}/votes/${k}`, 'vote count', vote.evidence, hasDigit),
    ),
  ]);
  return [...fields, ...figures];
}
