// Formats the accuracy of confidences, quality estimates and grades as Markdown tables. It names no document.
import { uncertainFacts } from '#catalogue/uncertainty.ts';
import { factGroups } from '#extractors/confidence/confidence.ts';
import { grade } from '#schemas/record.ts';
import { compareRecord } from '../comparison.ts';
import type { JudgedFact } from '../findings.ts';
import { reliability } from '../reliability.ts';
import { mean, overall } from '../tally.ts';
import { containment, minSimilarity, tokenF1 } from '../wording.ts';
import type { Sample } from './fit.ts';

interface Result extends Sample {
  readonly judged: readonly JudgedFact[];
  readonly score: number;
}

/** An excellent record with a lower F1 was graded wrongly. */
const acceptableScore = 0.7;

const points = (share: number | null): string => (share === null ? '–' : (100 * share).toFixed(1));

export function calibrationReport(samples: readonly Sample[]): string {
  const { quality, confidence, outcomes } = calibrationTables(samples);
  return [
    'Quality and true F1 in points. Under each grade: the number of records and their mean F1.',
    quality,
    'Expected calibration error of confidence in points, with the number of facts.',
    confidence,
    'Right outcomes of all stated ones, by whether they are marked as uncertain.',
    outcomes,
  ].join('\n\n');
}

export function calibrationTables(samples: readonly Sample[]): Record<'quality' | 'confidence' | 'outcomes', string> {
  const results = samples.map((sample) => {
    const { judged, tallies } = compareRecord(sample.gold, sample.record);
    return { ...sample, judged, score: overall(tallies) ?? 0 };
  });
  const sets = [...Map.groupBy(results, ({ set }) => set)];
  const table = (columns: readonly string[], cells: (own: readonly Result[]) => string[]): string =>
    [['set', ...columns], ['---', ...columns.map(() => '---')], ...sets.map(([set, own]) => [set, ...cells(own)])]
      .map((row) => `| ${row.join(' | ')} |`)
      .join('\n');
  return {
    quality: table(
      ['mean F1', 'mean quality', 'mean absolute error', 'correlation', ...grade.options, 'excellent with F1 under 70'],
      qualityCells,
    ),
    confidence: table(factGroups, (own) =>
      reliability(own.flatMap(({ judged }) => judged)).map(({ error, facts }) => `${points(error)} (${facts})`),
    ),
    outcomes: table(['not marked', 'marked'], outcomeCells),
  };
}

/** An outcome is right if a gold decision with about the same words has it, under whatever item. */
function outcomeCells(results: readonly Result[]): string[] {
  const isAlike = (one: string, other: string): boolean =>
    tokenF1(one, other) >= minSimilarity.loose || containment(one, other) >= minSimilarity.found;
  const outcomes = results.flatMap(({ gold: { items }, record }) => {
    if (!items?.some(({ decisions }) => decisions)) return [];
    const wanted = items.flatMap(({ decisions }) => decisions ?? []);
    const uncertain = uncertainFacts(record);
    return record.items
      .flatMap(({ decisions }) => decisions.filter(({ outcome }) => outcome !== 'unknown'))
      .map(({ id, text, outcome }) => ({
        isMarked: uncertain.has(id),
        right: wanted.some((one) => one.outcome === outcome && isAlike(one.text, text)),
      }));
  });
  return [false, true].map((wanted) => {
    const own = outcomes.filter(({ isMarked }) => isMarked === wanted);
    return `${own.filter(({ right }) => right).length} of ${own.length}`;
  });
}

function qualityCells(results: readonly Result[]): string[] {
  const qualityOf = ({ record }: Result): number => record.extraction.quality ?? 0;
  const scoresOf = (wanted: string): number[] =>
    results.filter(({ record }) => record.extraction.grade === wanted).map(({ score }) => score);
  const excellent = scoresOf('excellent');
  return [
    points(mean(results.map(({ score }) => score))),
    points(mean(results.map(qualityOf))),
    points(mean(results.map((result) => Math.abs(qualityOf(result) - result.score)))),
    correlation(
      results.map(qualityOf),
      results.map(({ score }) => score),
    ).toFixed(2),
    ...grade.options
      .map(scoresOf)
      .map((scores) => (scores.length === 0 ? '0' : `${scores.length} (${points(mean(scores))})`)),
    `${excellent.filter((score) => score < acceptableScore).length} of ${excellent.length}`,
  ];
}

/** Pearson's. */
function correlation(xs: readonly number[], ys: readonly number[]): number {
  const covariance = (a: readonly number[], b: readonly number[]): number =>
    (mean(a.map((value, i) => value * (b[i] ?? 0))) ?? 0) - (mean(a) ?? 0) * (mean(b) ?? 0);
  return covariance(xs, ys) / Math.sqrt(covariance(xs, xs) * covariance(ys, ys));
}
