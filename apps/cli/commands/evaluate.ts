// `minutebook evaluate`: records against gold, as tables or JSON.

import { type Command, Option } from 'commander';
import type { ModelOptions } from '#assist/endpoint/settings.ts';
import { type GoldDocument, type RecordFinder, readGold, recordsIn } from '#evaluation/gold-set.ts';
import { type LeaveOutReport, leaveOut } from '#evaluation/leave-out.ts';
import { type DocumentReport, type EvaluationReport, evaluate } from '#evaluation/report.ts';
import { leaveOutLines, missLines, reportLines } from '#evaluation/report-text.ts';
import { learningLines } from '#learning/profile/report-text.ts';
import { evaluateLearning, type Series, seriesOf } from '#learning/series.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { archiveWithoutStore } from '../archive.ts';
import { addModelOptions } from '../assist/options.ts';
import { exitCodeOfAssist, showAssistReport } from '../assist/report.ts';
import { addExamples } from '../examples.ts';
import { withLabelledPages } from '../labelled-pages.ts';
import { localPath, noTaggerOption, wholeNumber } from '../options.ts';
import { forceProfileOption, type ProfileOptions, profileOption } from '../profile-options.ts';
import { startCounting } from '../progress/counting.ts';
import { displayRun } from '../reported-run.ts';
import { type Settings, settingsOf } from '../settings.ts';
import { notice, print, printable, printJson } from '../terminal.ts';
import { unmatchedNotice } from '../views/report-view.ts';
import { showTaskWarnings } from '../warnings.ts';

interface EvaluateOptions extends ModelOptions, ProfileOptions {
  readonly gold: string;
  readonly out?: string;
  readonly only?: string;
  readonly verbose?: true;
  readonly leaveOut?: true;
  readonly learn?: number;
  readonly tagger: boolean;
  readonly ocr: Configuration['ocr'];
}

export function addEvaluate(program: Command): void {
  const command = program
    .command('evaluate')
    .summary('score records against gold labels')
    .description(
      'Compares records with gold labels. Reports precision, recall and F1 per fact group, scores per ' +
        'document (worst first) and confidence calibration. Without --out, the PDFs next to the gold ' +
        'files are extracted first. docs/evaluation.md defines the scoring.',
    )
    .requiredOption('--gold <dir>', 'folder with NAME.gold.json files (searched recursively)')
    .option('--out <dir>', 'folder with extracted NAME.json files', localPath)
    .option('--only <text>', 'only gold files whose path contains this text')
    .option('--verbose', 'list every missed or spurious fact')
    .option('--leave-out', 'also score each folder and template by itself, and score the other documents without it')
    .addOption(
      new Option('--ocr <when>', 'without --out: use OCR, or text layers only')
        .choices(['auto', 'never'])
        .default('auto'),
    )
    .addOption(noTaggerOption().conflicts(['out', 'learn']))
    .addOption(profileOption().conflicts('out'))
    .addOption(forceProfileOption().conflicts('out'))
    .addOption(
      new Option(
        '--learn <count>',
        'per folder, learn from this many of the oldest minutes and score the rest with and without the profile',
      )
        .argParser(wholeNumber(1, 99))
        .conflicts(['out', 'profile', 'forceProfile', 'leaveOut', 'verbose']),
    )
    .action(async (options: EvaluateOptions, self: Command) => evaluateGold(options, self));
  addModelOptions(command, 'send every document to this model');
  addExamples(command, [
    ['evaluate --gold labelled/', 'extracts the PDFs next to the gold files and scores the records'],
    ['evaluate --gold labelled/ --out records/ --verbose', 'scores existing records and lists every error'],
    ['evaluate --gold labelled/ --only /da/ --json', 'prints the scores of one folder as JSON'],
    ['evaluate --gold labelled/ --no-tagger', 'scores the rules alone'],
    ['evaluate --gold labelled/ --learn 2', 'shows what a profile gains from two examples per folder'],
  ]);
}

async function evaluateGold(options: EvaluateOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  if (options.model !== undefined && (options.out ?? options.learn) !== undefined)
    throw new MinutebookError('bad_args', '--model cannot be used with --out or --learn.');
  const golds = await readGold(options.gold, options.only);
  if (options.learn !== undefined) return evaluateSeries(seriesOf(golds, options.learn), options, settings);
  if (options.out !== undefined) return show(await evaluate(golds, await recordsIn(options.out)), options, settings);
  const find = await extract(golds, options, command);
  if (find) show(await evaluate(golds, find), options, settings);
}

async function evaluateSeries(
  all: readonly Series[],
  { ocr, learn }: EvaluateOptions,
  settings: Settings,
): Promise<void> {
  const series = all.filter(({ later }) => later.length > 0);
  const need = `--learn ${learn} needs more than ${learn} gold records in each organisation's folder.`;
  if (series.length === 0) throw new MinutebookError('bad_args', `There is nothing to score: ${need}`);
  for (const { folder, later } of all) if (later.length === 0) notice(`Skipped ${printable(folder)}: ${need}`);
  const report = await withLabelledPages({ ocr, limits: {} }, settings, (pagesOf) => evaluateLearning(series, pagesOf));
  if (report === null) return;
  if (settings.json) printJson(report);
  else for (const line of learningLines(report)) print(printable(line));
}

async function extract(
  golds: readonly GoldDocument[],
  options: EvaluateOptions,
  command: Command,
): Promise<RecordFinder | null> {
  const settings = settingsOf(command);
  const { gold, out, only, verbose, leaveOut, learn, profile: profiles, ...input } = options;
  const { hooks, interruption } = displayRun({ settings, options: {} });
  interruption.listen();
  await using archive = await archiveWithoutStore(command);
  const { find, unmatched, warnings } = await archive.run(
    'extractGold',
    { ...input, golds, profiles },
    {
      ...hooks,
      startProgress: (total) => startCounting(total, settings, interruption.signal),
      onModelReport(report) {
        showAssistReport(report, { ...settings, quiet: true });
        process.exitCode = exitCodeOfAssist(report);
      },
    },
  );
  showTaskWarnings(warnings, settings);
  if (unmatched > 0 && !settings.quiet) notice(unmatchedNotice(unmatched));
  if (interruption.exitCode() === null) return find;
  process.exitCode = interruption.exitCode();
  return null;
}

function show(report: EvaluationReport, options: EvaluateOptions, { json }: Settings): void {
  const parts = options.leaveOut ? leaveOut(report.documents) : null;
  if (json) printJson({ ...report, documents: report.documents.map(withoutJudged), ...(parts && { leaveOut: parts }) });
  else for (const line of textLines(report, parts, options)) print(printable(line));
}

/** Facts judged one by one are summed up in the reliability table. */
function withoutJudged({ judged: _judged, ...document }: DocumentReport): Omit<DocumentReport, 'judged'> {
  return document;
}

function textLines(report: EvaluationReport, parts: LeaveOutReport | null, { verbose }: EvaluateOptions): string[] {
  return [
    ...(verbose ? missLines(report) : []),
    ...(parts === null ? [] : [...leaveOutLines(parts), '']),
    ...reportLines(report),
  ];
}
