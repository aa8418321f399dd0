// Commits the scores of a run, and words those of the list of decisions for the README and docs/accuracy.md.
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { countsOf, type Judged, type Measure, markedShare, measures, scoreOf } from '#evaluation/archives/scores.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Figures } from '#training/accuracy/pages.ts';
import { markdownTable } from '#training/score-table.ts';
import {
  archiveNames,
  archivesFolder,
  committedScores,
  keyedNames,
  type ScorePart,
  scoresOf,
  verdictsIn,
  writeLines,
} from './archives.ts';
import type { Measured } from './measure.ts';

/** The tagger has learned from minutes of these archives. */
export const trained: readonly string[] = 'alslevnord cerney erlangen mymairie nkc taquari township vance'.split(' ');

const labels: readonly [Measure | 'marks', string][] = [
  ['business', 'Real business is listed once, with its right outcome (F1)'],
  ['kinds', 'Business, procedure and steps are told apart (%)'],
  ['contested', 'Refusals, withdrawals and divided votes are listed rightly (F1)'],
  ['tallies', 'A printed tally is shown rightly (%)'],
  ['paid', 'A sum that is paid to someone is counted (%)'],
  ['payees', 'It is counted with the right payee (F1)'],
  ['marks', 'Rows that are marked uncertain (%)'],
  ['marked', 'Wrong rows among those (%)'],
  ['unmarked', 'Wrong rows among the others (%)'],
];

/** Refuses an incomplete run, because the docs give the scores for all listed files. */
export function commitScores(archives: readonly Measured[], part: ScorePart = 'scores'): void {
  const incomplete = archives.filter(({ missing }) => missing.length > 0).map(({ name }) => name);
  if (incomplete.length > 0)
    throw new MinutebookError(
      'bad_args',
      `No scores were written, because files of ${incomplete.join(', ')} are missing. If they are gone for good, delete their lines in bench/archives.`,
    );
  for (const { name, findings } of archives)
    writeLines(
      name,
      part,
      Array.from(findings, ([file, own]) => scoresOf(file, own)),
    );
}

function cell(verdicts: readonly Judged[], measure: Measure | 'marks'): string {
  if (measure === 'marks') return markedShare(verdicts)?.toFixed(0) ?? '–';
  const [score, { total }] = [scoreOf(verdicts, measure), countsOf(verdicts, measure)];
  return score === null ? '–' : `${score.toFixed(0)} (${total})`;
}

/** A column for each group of verdicts, by its heading. */
function registerTable(columns: Readonly<Record<string, readonly Judged[]>>): string {
  const rows = labels.map(([measure, label]) => [label, ...Object.values(columns).map((own) => cell(own, measure))]);
  return markdownTable(['what is measured', ...Object.keys(columns)], rows);
}

/** The scores on minutes whose errors we never read. `npm run accuracy` writes them, as those minutes are not distributed. */
export const unseenFile: string = path.join(archivesFolder, 'unseen.json');
const unseenScores = z.record(z.enum(['offline', 'model']), z.partialRecord(z.enum(measures), z.string()));
export type UnseenScores = z.infer<typeof unseenScores>;

const countedLabels: readonly [Measure, string][] = [
  ['business', 'business, with its outcome'],
  ['contested', 'refusals and divided votes'],
  ['tallies', 'tallies'],
  ['paid', 'sums paid'],
  ['payees', 'payees'],
  ['topics', 'topics'],
];

export const countedCells = (verdicts: readonly Judged[]): UnseenScores['model'] =>
  Object.fromEntries(countedLabels.map(([measure]) => [measure, cell(verdicts, measure)]));

/** Both readers on the files that the model has answered. */
function countingTable(): string {
  const cellsOf = (part: ScorePart): UnseenScores['model'] =>
    countedCells(
      archiveNames().flatMap((name) => {
        const keyed = keyedNames(name);
        return committedScores(name, part).flatMap((each) => (keyed.includes(each.file) ? verdictsIn(each) : []));
      }),
    );
  const unseen = unseenScores.parse(JSON.parse(fs.readFileSync(unseenFile, 'utf8')));
  const columns = {
    'studied: offline': cellsOf('scores'),
    'studied: large model': cellsOf('answer-scores'),
    'unseen: offline': unseen.offline,
    'unseen: large model': unseen.model,
  };
  const rows = countedLabels.map(([measure, label]) => [
    label,
    ...Object.values(columns).map((own) => own[measure] ?? '–'),
  ]);
  return markdownTable(['what you count', ...Object.keys(columns)], rows);
}

/** From the committed scores. */
export function registerFigures(): Figures {
  const verdictsOf = (names: readonly string[]): Judged[] =>
    names.flatMap((name) => committedScores(name)).flatMap(verdictsIn);
  const all = archiveNames();
  const untrained = all.filter((name) => !trained.includes(name));
  return {
    counting: countingTable(),
    register: registerTable({
      [`all ${all.length} archives`]: verdictsOf(all),
      [`the ${untrained.length} not trained on`]: verdictsOf(untrained),
    }),
  };
}
