// `npm run benchmark -- --model NAME`: the options, the question about the cost, and the report.
import path from 'node:path';
import { createInterface } from 'node:readline/promises';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { addModelOptions, priceOption } from '#apps/cli/assist/options.ts';
import { usageText } from '#apps/cli/assist/report.ts';
import { counted, oneLine } from '#apps/cli/terminal.ts';
import { costOf, type Usage } from '#assist/endpoint/budget.ts';
import { type ModelOptions, requireModel } from '#assist/endpoint/settings.ts';
import type { Build } from '#bench/compare/builds.ts';
import type { Judged } from '#evaluation/archives/scores.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { committedScores, keyedNames, type ScorePart, verdictsIn } from '../archives.ts';
import { downloads, importListed, type MeasureOptions } from '../measure.ts';
import { coverage, coverageFailures, readerTable } from '../report.ts';
import { type Tried, totalOf, tryModel } from './trial.ts';

export interface TrialOptions extends ModelOptions {
  readonly meetings: number;
  readonly yes?: true;
}

const defaultMeetings = 10;

export function addTrialOptions(command: Command): Command {
  addModelOptions(
    command,
    'score this model, instead of the offline reader',
    new Option('--meetings <n>', 'how many of the keyed meetings it reads, or "all"')
      .argParser(countFrom)
      .default(defaultMeetings),
    priceOption(),
    new Option('--yes', 'send without asking'),
  );
  command.options.find((option) => option.name() === 'model')?.conflicts(['answers', 'write', 'changes']);
  return command;
}

function countFrom(text: string): number {
  if (text === 'all') return Number.POSITIVE_INFINITY;
  if (/^[1-9]\d{0,5}$/u.test(text)) return Number(text);
  throw new InvalidArgumentError('It must be a whole number from 1, or "all".');
}

/** By archive. Each archive gives one meeting before any gives a second, and a few meetings are spread over the list. */
export function chosenMeetings(keyed: ReadonlyMap<string, readonly string[]>, count: number): Map<string, string[]> {
  const archives = [...keyed];
  const step = Math.max(1, archives.length / count);
  const spread = archives.filter((_, i) => Math.floor(i / step) !== Math.floor((i - 1) / step));
  const ranked = spread.flatMap(([name, files]) => files.map((file, rank) => ({ name, file, rank })));
  const chosen = Map.groupBy(ranked.sort((a, b) => a.rank - b.rank).slice(0, count), ({ name }) => name);
  return new Map(Array.from(chosen, ([name, own]) => [name, own.map(({ file }) => file)]));
}

export async function scoreOwnModel(
  names: readonly string[],
  options: TrialOptions & MeasureOptions,
  build: Build,
): Promise<void> {
  // Before the download and the import, which take a while.
  const { request } = requireModel(options);
  const chosen = chosenMeetings(new Map(names.map((name) => [name, keyedNames(name)])), options.meetings);
  const archives = await Array.fromAsync(chosen, ([name, files]) => importListed(name, options, build, files));
  const [lacking] = coverageFailures(archives);
  if (lacking) throw new MinutebookError('bad_args', `${coverage(archives)}\n${lacking}`);
  const agrees = (usage: Usage): Promise<boolean> => isAgreed(usage, options);
  const tried = await tryModel(
    archives,
    { flags: flagsOf(options), replies: path.join(downloads, 'replies'), agrees },
    build,
  );
  console.log(
    tried ? trialReport(tried, request.model, options) : 'Nothing was sent. To send without being asked, add --yes.',
  );
  if (tried?.reports.some(({ stop, documents }) => stop ?? documents.failed)) process.exitCode = 1;
}

function flagsOf(options: TrialOptions & MeasureOptions): string[] {
  const { model, provider, modelUrl, modelTimeout, modelParameters, chunkSize, sendConfidential, jobs } = options;
  const values = {
    ...{ model, provider, 'model-url': modelUrl, 'model-timeout': modelTimeout, 'chunk-size': chunkSize, jobs },
    'model-parameters': modelParameters && JSON.stringify(modelParameters),
  };
  const flags = Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : `--${name}=${value}`));
  return sendConfidential ? [...flags, '--send-confidential'] : flags;
}

async function isAgreed(usage: Usage, { price, yes }: TrialOptions): Promise<boolean> {
  console.log(usageText({ mode: 'dry-run', usage, cost: costOf(usage, price) }));
  if (!price) console.log('Add --price IN,OUT for the cost.');
  if (yes || usage.requests === 0) return true;
  if (!process.stdin.isTTY) return false;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  return /^y/iu.test(await terminal.question('Send them? [y/N] ').finally(() => terminal.close()));
}

function trialReport({ measured, reports }: Tried, model: string, { price }: TrialOptions): string {
  const committed = (part: ScorePart): Judged[] =>
    measured.flatMap(({ name, findings }) =>
      committedScores(name, part)
        .filter(({ file }) => findings.has(file))
        .flatMap(verdictsIn),
    );
  const own = measured.flatMap(({ findings }) => [...findings.values()].flat());
  const usage = totalOf(reports);
  const problems = reports.flatMap((report) => report.problems);
  const read = measured.reduce((sum, { files }) => sum + files, 0);
  return [
    readerTable({
      'offline reader': committed('scores'),
      'a large model': committed('answer-scores'),
      [`your model (${oneLine(model)})`]: own,
    }),
    `\nScored ${counted(read, 'meeting')}. ${usageText({ mode: 'endpoint', usage, cost: costOf(usage, price) })}`,
    ...(problems.length > 0
      ? ["These got no usable answer, so your model's column has the offline reader's facts for them:"]
      : []),
    ...problems.map(({ name = '', message = '' }) => oneLine(`${name}: ${message}`, Number.POSITIVE_INFINITY)),
  ].join('\n');
}
