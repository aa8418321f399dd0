// Turns the raw scores of the extractors into calibrated confidences: of facts with 0.9, nine in ten are right.
import * as z from 'zod';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Agreement } from '../assemble/agreement.ts';
import { agreementConfidence } from './agreement.ts';
import committed from './calibration.json' with { type: 'json' };
import { type Features, featuresIn } from './features.ts';
import { isSupplied } from './ocr.ts';

/** The groups of facts whose confidence is calibrated apart. */
export const factGroups = ['meeting', 'attendance', 'items', 'decisions', 'votes', 'attachments'] as const;
export type FactGroup = (typeof factGroups)[number];

/** Log-odds are a sum: `intercept`, and each feature of the fact times its weight. */
const logisticModel = z.strictObject({ intercept: z.number(), weights: z.record(z.string(), z.number()) });
export type LogisticModel = z.infer<typeof logisticModel>;

/** One model per group of facts, and one for the record's F1; written by `npm run train`. */
export const calibrationTable = z.strictObject({
  meeting: logisticModel,
  attendance: logisticModel,
  items: logisticModel,
  decisions: logisticModel,
  votes: logisticModel,
  attachments: logisticModel,
  quality: logisticModel,
});
export type CalibrationTable = z.infer<typeof calibrationTable>;

/** The log-odds of the raw score as they are. */
const unchanged: LogisticModel = { intercept: 0, weights: { raw: 1 } };

/** The table that changes nothing: with it, records carry the raw scores that calibration is fitted to. */
export const identityTable: CalibrationTable = {
  meeting: unchanged,
  attendance: unchanged,
  items: unchanged,
  decisions: unchanged,
  votes: unchanged,
  attachments: unchanged,
  quality: unchanged,
};

/** The table in use: `extractors/confidence/calibration.json`. */
export const committedTable: CalibrationTable = calibrationTable.parse(committed);

/** Confidences have this many decimals in a record: more would claim more than the gold records can tell. */
const decimals = 3;

/** The probability that a fact with these features is right, 0..1, rounded to three decimals. */
export function calibrated(
  group: keyof CalibrationTable,
  features: Features,
  table: CalibrationTable = committedTable,
): number {
  return Number(probability(table[group], features).toFixed(decimals));
}

/** The same, not rounded. A feature that the fact does not have counts as 0. */
export function probability({ intercept, weights }: LogisticModel, features: Features): number {
  const odds = Object.entries(weights).reduce(
    (sum, [feature, weight]) => sum + weight * (features[feature] ?? 0),
    intercept,
  );
  return 1 / (1 + Math.exp(-odds));
}

/**
 * Given a record with raw scores, the same record with calibrated confidences: the last step of extraction. Extractors
 * never see the table, so that `npm run train` can always get the raw scores back by running with `identityTable`.
 */
export function withConfidence(
  record: MinutesRecord,
  table: CalibrationTable = committedTable,
  agreements?: ReadonlyMap<string, Agreement>,
): MinutesRecord {
  const features = featuresIn(record);
  const estimate = (group: FactGroup, id: string, own: Features): number => {
    const agreement = agreements?.get(id);
    return agreement ? agreementConfidence(group, agreement) : calibrated(group, own, table);
  };
  const of = <Fact extends { id: string; confidence: number }>(group: FactGroup, facts: readonly Fact[]): Fact[] =>
    facts.map((fact) => ({ ...fact, confidence: estimate(group, fact.id, features.of(fact)) }));
  const fields = Object.keys(record.meeting.confidence);
  return {
    ...record,
    meeting: {
      ...record.meeting,
      confidence: Object.fromEntries(
        fields.map((field) => [
          field,
          isSupplied(record, field) ? 1 : estimate('meeting', field, features.ofField(field)),
        ]),
      ),
    },
    attendance: of('attendance', record.attendance),
    items: of('items', record.items).map((item) => ({
      ...item,
      decisions: of('decisions', item.decisions),
      votes: of('votes', item.votes),
      attachments: of('attachments', item.attachments),
    })),
    attachments: of('attachments', record.attachments),
  };
}
