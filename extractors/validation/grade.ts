// Estimates the quality of a record and derives its grade. See docs/record.md.
import type { IssueCode } from '#schemas/codes.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { Grade, MinutesRecord } from '#schemas/record.ts';
import type { Agreement } from '../assemble/agreement.ts';
import { type CalibrationTable, calibrated, identityTable, withConfidence } from '../confidence/confidence.ts';
import { withOcrConfidence } from '../confidence/ocr.ts';
import { type Missed, qualityFeatures } from '../confidence/quality.ts';
import type { Layout } from '../layout/model.ts';

/** The lowest quality of each grade. `excellent` lies one typical estimation error above `good`. */
const minQuality = { excellent: 0.85, good: 0.7, fair: 0.5 } as const;

/** With more errors than this, most pages may have failed, so the record is poor whatever the rest is like. */
const maxErrorsPerPage = 0.5;

/** Warnings about the document itself, not about how well it was read. */
const contentWarnings: ReadonlySet<IssueCode> = new Set([
  'PERSONAL_NUMBER',
  'HIDDEN_TEXT',
  'ACTIVE_CONTENT',
  'ATTACHMENTS_EMBEDDED',
]);

export function gradeOf(quality: number): Grade {
  return (['excellent', 'good', 'fair'] as const).find((grade) => quality >= minQuality[grade]) ?? 'poor';
}

/** Replaces the raw scores of a record with confidences, and sets its quality and grade. */
export function withEstimates(
  raw: MinutesRecord,
  table: CalibrationTable,
  missed?: Missed,
  layout?: Layout,
  agreements?: ReadonlyMap<string, Agreement>,
): MinutesRecord {
  const fitted = withConfidence(raw, table, agreements);
  // The identity table must return the raw scores.
  const record = layout && table !== identityTable ? withOcrConfidence(fitted, layout) : fitted;
  const quality = Number(
    Math.min(calibrated('quality', qualityFeatures(record, missed), table), qualityCeiling(record)).toFixed(3),
  );
  return { ...record, extraction: { ...record.extraction, quality, grade: gradeOf(quality) } };
}

/** Known faults limit the estimate, because the labelled documents have too few of them to fit. */
function qualityCeiling({ extraction: { coverage }, items, issues, disputes }: MinutesRecord): number {
  const below = (grade: keyof typeof minQuality): number => minQuality[grade] - 0.01;
  const errors = issues.filter(({ severity }) => severity === 'error').length;
  if (coverage.characters === 0) return 0;
  if (items.length === 0 || errors > coverage.pages * maxErrorsPerPage) return below('fair');
  if (errors > 0) return below('good');
  if (undecidedDisputes({ disputes }).length > 0) return below('excellent');
  return issues.some(({ severity, code }) => severity === 'warning' && !contentWarnings.has(code))
    ? below('excellent')
    : 1;
}
