// Fits the confidence and quality models, and predicts for organisations that a fit has not seen.

import {
  type CalibrationTable,
  factGroups,
  identityTable,
  type LogisticModel,
  withConfidence,
} from '#extractors/confidence/confidence.ts';
import { type Features, featuresIn } from '#extractors/confidence/features.ts';
import { type Missed, qualityFeatures } from '#extractors/confidence/quality.ts';
import { withEstimates } from '#extractors/validation/grade.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { compareRecord } from '../comparison.ts';
import { overall } from '../tally.ts';
import { fitLogistic } from './logistic.ts';

export interface Sample {
  /** The row of the report that it belongs to. */
  readonly set: string;
  readonly organisation: string;
  /** 0 keeps it out of every fit. */
  readonly weight: number;
  readonly gold: GoldRecord;
  /** With raw scores. */
  readonly record: MinutesRecord;
  readonly missed?: Missed;
}

export interface Observation {
  readonly features: Features;
  /** 0..1 */
  readonly target: number;
  readonly weight: number;
}

/** L2 penalties on standardised weights. */
const ridge = { facts: 10, quality: 0.5 } as const;
/** The facts of one group in one document are correlated, so together they count as at most this many. */
export const maxFactsPerDocument = 8;

/** Drops features until no weight is negative: with few organisations, a warning sign could pass for a good one. */
export function fitNonNegative(observations: readonly Observation[], penalty: number): LogisticModel {
  const rounded = (value: number): number => Number(value.toFixed(3));
  let names = [...new Set(observations.flatMap(({ features }) => Object.keys(features)))];
  for (;;) {
    const examples = observations.map(({ features, target, weight }) => ({
      values: names.map((name) => features[name] ?? 0),
      right: target,
      weight,
    }));
    const { intercept, weights } = fitLogistic(examples, penalty);
    const kept = names.map((name, at) => [name, rounded(weights[at] ?? 0)] as const).filter(([, weight]) => weight > 0);
    if (kept.length === names.length) return { intercept: rounded(intercept), weights: Object.fromEntries(kept) };
    names = kept.map(([name]) => name);
  }
}

interface Scored extends Sample {
  readonly score: number;
  readonly facts: ReadonlyMap<string, readonly Observation[]>;
}

function scored(sample: Sample): Scored {
  const { judged, tallies } = compareRecord(sample.gold, sample.record);
  const features = featuresIn(sample.record);
  const groups = Array.from(
    Map.groupBy(judged, ({ group }) => group),
    ([group, facts]): [string, Observation[]] => [
      group,
      facts.map(({ fact, right }) => ({
        features: typeof fact === 'string' ? features.ofField(fact) : features.of(fact),
        target: Number(right),
        weight: sample.weight * Math.min(1, maxFactsPerDocument / facts.length),
      })),
    ],
  );
  return { ...sample, score: overall(tallies) ?? 0, facts: new Map(groups) };
}

function fitTable(samples: readonly Scored[]): CalibrationTable {
  const table = { ...identityTable };
  for (const group of factGroups) {
    const observations = samples.flatMap(({ facts }) => facts.get(group) ?? []);
    if (observations.length > 0) table[group] = fitNonNegative(observations, ridge.facts);
  }
  const records = samples.map(({ record, missed, score, weight }) => ({
    features: qualityFeatures(withConfidence(record, table), missed),
    target: score,
    weight,
  }));
  return records.length === 0 ? table : { ...table, quality: fitNonNegative(records, ridge.quality) };
}

export interface Calibration {
  readonly table: CalibrationTable;
  /** The samples with estimates from a fit without their organisation. */
  readonly heldOut: readonly Sample[];
}

/** Organisations are dealt to the folds in order, so up to this many consecutive ones are left out one at a time. */
const foldCount = 11;

export function calibrate(samples: readonly Sample[]): Calibration {
  const training = samples.filter(({ weight }) => weight > 0).map(scored);
  const organisations = [...new Set(training.map(({ organisation }) => organisation))];
  const foldOf = ({ organisation }: Sample): number => organisations.indexOf(organisation) % foldCount;
  const table = fitTable(training);
  const tables = organisations
    .slice(0, foldCount)
    .map((_, fold) => fitTable(training.filter((sample) => foldOf(sample) !== fold)));
  const heldOut = samples.map((sample) => ({
    ...sample,
    record: withEstimates(sample.record, tables[foldOf(sample)] ?? table, sample.missed),
  }));
  return { table, heldOut };
}
