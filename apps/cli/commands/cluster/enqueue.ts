// `minutebook enqueue`: PDFs into a store and the queue, for `minutebook work` on any machine.

import { type Command, Option } from 'commander';
import pc from 'picocolors';
import { archiveOf } from '#apps/cli/archive.ts';
import { jobsText, waitingText } from '#apps/cli/assist/jobs.ts';
import { addModelOptions, askModelReads, choiceOptions } from '#apps/cli/assist/options.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { exitCodeOfSkipped } from '#apps/cli/exit.ts';
import { addInputOptions, announceFolders, type FileOptions, reportOption } from '#apps/cli/intake/join-pages.ts';
import { metadataText, showWarnings } from '#apps/cli/intake/metadata-options.ts';
import { addAnswerOptions, askPublication, stricterAnswerLines } from '#apps/cli/intake/publication-answer.ts';
import { returnedLines, sourceChangeLines } from '#apps/cli/intake/replacements.ts';
import { laterInterruption } from '#apps/cli/interruption.ts';
import { addReadingOptions, withoutDefaults } from '#apps/cli/ocr-options.ts';
import { noSplitOption, storeOption } from '#apps/cli/options.ts';
import { forceProfileOption, profileOption } from '#apps/cli/profile-options.ts';
import { type Settings, settingsOf } from '#apps/cli/settings.ts';
import { counted, notice, notices, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { batchText, showBatchProgress } from '#apps/cli/views/batch-view.ts';
import { row, skippedText, skipWarnings, usageText } from '#apps/cli/views/report-view.ts';
import { showTaskWarnings } from '#apps/cli/warnings.ts';
import { withWildcards } from '#apps/cli/wildcards.ts';
import type { Tally } from '#operations/tasks/queue/enqueue.ts';
import type { ResultOf } from '#operations/tasks/registry.ts';
import type { EnqueueResult } from '#pipeline/jobs/intake/enqueue.ts';
import type { AnswerOptions } from '#pipeline/jobs/intake/publication-answer.ts';
import type { Priority } from '#pipeline/jobs/queue/jobs.ts';
import { errorTable, MinutebookError } from '#pipeline/system/errors.ts';

interface EnqueueOptions extends FileOptions, AnswerOptions {
  readonly store: string;
  readonly priority: Priority;
  readonly wait?: true;
}

export function addEnqueue(program: Command): void {
  const command = program
    .command('enqueue')
    .summary('add PDFs to the queue')
    .description(
      'Stores PDFs from this machine or an S3 bucket and queues them as one batch for `minutebook ' +
        'work`. Identical files share one document and one job. Repeat the command to resume an ' +
        'interrupted run.',
    )
    .argument(
      '<pdf|folder|s3-prefix...>',
      'PDFs, scans, ZIP files, folders (searched recursively) or s3://bucket/prefix',
      withWildcards,
    )
    .addOption(storeOption());
  addInputOptions(addAnswerOptions(command))
    .addOption(reportOption())
    .addOption(profileOption('add a profile to the store and use it where it matches'))
    .addOption(forceProfileOption())
    .addOption(noSplitOption());
  addReadingOptions(command)
    .addOption(
      new Option('--priority <which>', 'interactive jobs run before bulk jobs')
        .choices(['interactive', 'bulk'])
        .default('bulk'),
    )
    .option('--wait', 'wait for all results and print a report')
    .action(enqueuePaths);
  addModelOptions(
    command,
    'queue the documents for the model too; the workers name it and its endpoint',
    ...choiceOptions(
      'ask, with --model',
      "read the files here and estimate the model's tokens and cost, without queueing",
    ),
  ).hook('preAction', askModelReads);
  addExamples(command, [
    ['enqueue minutes/ --store s3://minutes', 'queues every PDF under minutes/'],
    ['enqueue minutes/ --model-reads all --price 3,15 --max-cost 20', "lets the workers' model read every meeting"],
    ['enqueue s3://scans/2024/ --store s3://minutes', 'queues the PDFs of another bucket'],
    [
      'enqueue urgent.pdf --store s3://minutes --priority interactive --wait',
      'queues a PDF ahead of bulk jobs and waits for the result',
    ],
  ]);
}

/** Files between two lines of progress. */
const lineEvery = 1_000;

const endpointOptions = ['provider', 'modelUrl', 'modelTimeout', 'modelParameters', 'chunkSize'];

async function enqueuePaths(paths: string[], options: EnqueueOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const {
    store,
    priority,
    wait,
    alreadyPublic,
    needsApproval,
    byWording,
    limit: limits,
    profile: profiles,
    ...rest
  } = options;
  const input = { ...rest, paths, limits, profiles };
  if (options.dryRun) return (await import('#apps/cli/assist/estimates.ts')).estimateFiles(input, command);
  if (endpointOptions.some((name) => command.getOptionValueSource(name) === 'cli'))
    throw new MinutebookError(
      'bad_args',
      'The workers send the requests. Give the endpoint and its options to `minutebook work`.',
    );
  const { signal, exitCode, listen } = laterInterruption();
  let [files, refusalCode] = [0, 0];
  const onResult = (result: EnqueueResult): void => {
    if ('fault' in result) refusalCode = Math.max(refusalCode, errorTable[result.fault.code].exitCode);
    if (settings.quiet) return;
    if ('fault' in result)
      notice(`${pc.red('refused')} ${oneLine(result.file.path, 300)}: ${oneLine(result.fault.message, 300)}`);
    if (++files % lineEvery === 0) notice(`${counted(files, 'file')} accepted`);
  };
  await using archive = await archiveOf(command, { create: 'later' });
  const queued = await archive.run(
    'enqueue',
    { ...input, ...withoutDefaults(command), priority, wait, alreadyPublic, needsApproval, byWording },
    {
      signal,
      askPublication: () => askPublication(settings),
      onStart: listen,
      onListed: (sources) => announceFolders(sources, settings),
      onResult,
      onQueued: warnOfFiles,
      onWaiting: (status) => showBatchProgress(status, settings),
      onModelWaiting: (status) => settings.quiet || notice(waitingText(status)),
    },
  );
  showTaskWarnings(queued.warnings, settings);
  notices(sourceChangeLines(queued.changes));
  show(queued, settings);
  if (queued.reportError) throw queued.reportError;
  refusalCode = Math.max(refusalCode, exitCodeOfSkipped(queued.tally.skipped));
  const modelCode = queued.tally.modelJobs?.hasFailures ? errorTable.model_failed.exitCode : 0;
  const failureCodes = (queued.status?.failures ?? []).map(({ code }) => errorTable[code].exitCode);
  process.exitCode = exitCode() ?? Math.max(modelCode, refusalCode, ...failureCodes);
}

function warnOfFiles(tally: Tally): void {
  showWarnings(tally.metadata);
  notices(sourceChangeLines({ replacements: tally.replacements ?? [] }));
  notices(returnedLines(tally.returned));
  notices(stricterAnswerLines(tally.stillNeedApproval));
  for (const line of skipWarnings(tally.skipped)) notice(line);
}

function show({ batch, tally, changes, status, lacksWorkers }: ResultOf<'enqueue'>, { json, quiet }: Settings): void {
  if (json) printJson(status === null ? { batch, ...tally, ...changes } : { ...tally, ...status, ...changes });
  if (json || quiet) return;
  print(`batch ${batch}`);
  for (const line of rows(tally)) print(line);
  if (tally.modelJobs) print(jobsText(tally.modelJobs));
  if (status?.profiles) print(usageText(status.profiles));
  if (status !== null) print(batchText(status));
  if (lacksWorkers) notice(pc.yellow('No workers are running. Start `minutebook work` on at least one machine.'));
}

function rows({ queued, known, failed, refused, skipped, metadata }: Tally): string[] {
  return [
    row('queued', queued, pc.green, ''),
    row('known', known, pc.dim, 'already in the store'),
    row('failed', failed, pc.red, 'in an earlier run; minutebook failures'),
    row('refused', refused, pc.red, 'not imported'),
    metadata ? metadataText(metadata) : '',
    skippedText(skipped),
  ].filter((line) => line !== '');
}
