// Trains the model that finds the meetings of a volume, and cross-validates it by organisation.
import fs from 'node:fs';
import path from 'node:path';
import type { PageReader } from '#evaluation/read-pages.ts';
import { dateCandidates } from '#extractors/meetings/model/date-features.ts';
import { weightUnit } from '#extractors/meetings/model/installed.ts';
import {
  type FittedWeights,
  featureOf,
  type SplitModel,
  scoreOf,
  type Weights,
} from '#extractors/meetings/model/linear.ts';
import { isCandidate, openingFeatures } from '#extractors/meetings/model/opening-features.ts';
import { candidatesOf, describe, peakRows, sequenceFeatures } from '#extractors/meetings/model/sequence.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import type { Folders } from '../options.ts';
import type { LabelledVolume } from './bind.ts';
import { labelledFiles } from './data.ts';
import { type Example, fitterOf } from './fit.ts';
import { crossValidationTable } from './report.ts';
import { boundVolumes, clerksVolumes } from './volumes.ts';

const folds = 4;

interface TrainedModels {
  readonly model: SplitModel<FittedWeights>;
  /** A model that has not seen the organisation of a volume. */
  heldOut(volume: LabelledVolume): SplitModel;
}

/** Writes `extractors/meetings/model/weights.json`, and returns the cross-validation as a Markdown table. */
export async function trainBoundaries(folders: Folders, reader: PageReader): Promise<string> {
  const all = await labelledFiles(folders, reader);
  const files = all.filter(({ isScoredOnly }) => !isScoredOnly);
  const volumes = [...files, ...boundVolumes(files), ...clerksVolumes(files)];
  const { model, heldOut } = trainModels(volumes);
  writeWeights(model);
  return crossValidationTable([...volumes, ...all.filter(({ isScoredOnly }) => isScoredOnly)], heldOut);
}

function trainModels(volumes: readonly LabelledVolume[]): TrainedModels {
  const rows = new Map(volumes.map((volume) => [volume, openingExamples(volume)]));
  const opening = fitByFold([...rows.values()].flat());
  // The second model must learn how far to trust the first on minutes that the first has not seen.
  const sequence = fitByFold(
    volumes.flatMap((volume) => sequenceExamples(volume, rows.get(volume) ?? [], opening.without(volume.organisation))),
  );
  const date = fitByFold(volumes.flatMap(dateExamples));
  return {
    model: { opening: opening.all, sequence: sequence.all, date: date.all },
    heldOut: ({ organisation }) => ({
      opening: opening.without(organisation),
      sequence: sequence.without(organisation),
      date: date.without(organisation),
    }),
  };
}

function fitByFold(examples: readonly Example[]): { all: FittedWeights; without(organisation: string): Weights } {
  const foldOf = (organisation: string): number => (featureOf(organisation) >>> 8) % folds;
  const fitted = fitterOf(examples);
  const partial = Array.from({ length: folds }, (_, fold) => fitted((organisation) => foldOf(organisation) !== fold));
  return { all: fitted(() => true), without: (organisation) => partial[foldOf(organisation)] ?? new Map() };
}

type RowExample = Example & { readonly row: number };

/** Where the first row of a meeting is no candidate, such as a page number, the next one stands for it. */
function openingRows({ text, meetings }: LabelledVolume): number[] {
  return meetings.map(({ row }) =>
    row === 0 ? 0 : ([0, 1, 2, 3].map((i) => row + i).find((at) => isCandidate(text, at)) ?? row),
  );
}

function openingExamples(volume: LabelledVolume): RowExample[] {
  const { text, organisation } = volume;
  const starts = new Set(openingRows(volume));
  return text.rows.flatMap((_, row) =>
    isCandidate(text, row) ? { row, features: openingFeatures(text, row), isTrue: starts.has(row), organisation } : [],
  );
}

/** Each candidate follows the true opening before it. */
function sequenceExamples(volume: LabelledVolume, rows: readonly RowExample[], weights: Weights): Example[] {
  const { text, organisation } = volume;
  const starts = openingRows(volume).map((row) => describe(text, { row, score: 0 }));
  const scored = rows.map(({ row, features }) => ({ row, score: scoreOf(weights, features) }));
  const candidates = candidatesOf(text, 0, scored);
  // The peak may be a few rows off, as at the title below a letterhead.
  const peaks = starts.map((start) => candidates.find(({ row }) => Math.abs(row - start.row) <= peakRows) ?? start);
  return candidates.flatMap((candidate) => {
    const previous = peaks.findLast(({ row }) => row < candidate.row);
    const isTrue = peaks.includes(candidate);
    return previous ? { features: sequenceFeatures(text, candidate, previous), isTrue, organisation } : [];
  });
}

function dateExamples({ text, meetings, organisation }: LabelledVolume): Example[] {
  return meetings.flatMap(({ row, date: iso }, i) => {
    if (iso === null) return [];
    const [, month, day] = iso.split('-').map(Number);
    return dateCandidates(text, row, meetings[i + 1]?.row ?? text.rows.length).map(({ date, features }) => ({
      features,
      isTrue:
        (date.month === month && date.day === day) || (date.ambiguous && date.month === day && date.day === month),
      organisation,
    }));
  });
}

/** For each model, its features as differences from the one before, and their weights in hundredths. */
function writeWeights(model: SplitModel<FittedWeights>): void {
  const encode = (weights: FittedWeights): object => ({
    features: [...weights.keys()].map((feature, i, all) => feature - (all[i - 1] ?? 0)),
    weights: Array.from(weights.values(), (weight) => Math.round(weight / weightUnit)),
  });
  const encoded = { opening: encode(model.opening), sequence: encode(model.sequence), date: encode(model.date) };
  fs.writeFileSync(
    path.join(packageRoot, 'extractors', 'meetings', 'model', 'weights.json'),
    `${JSON.stringify(encoded)}\n`,
  );
}
