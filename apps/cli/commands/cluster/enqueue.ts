// `minutebook enqueue`: PDFs into a store and the queue, for `minutebook work` on any machine.

import path from 'node:path';
import { type Command, Option } from 'commander';
import pc from 'picocolors';
import { choiceOf, type ModelOptions, wantsModel } from '../../../../assist/endpoint/settings.ts';
import { jobsForIntake, newGroup } from '../../../../assist/runs/jobs.ts';
import { demandRedis } from '../../../../pipeline/config/services.ts';
import type { FindingAid, MetadataOptions, MetadataReport } from '../../../../pipeline/edits/metadata/finding-aid.ts';
import { openFindingAid } from '../../../../pipeline/edits/metadata/open.ts';
import { errorTable, MinutebookError } from '../../../../pipeline/errors.ts';
import { type BatchStatus, profilesOfBatch } from '../../../../pipeline/intake/batch-status.ts';
import { type EnqueueResult, enqueue } from '../../../../pipeline/intake/enqueue.ts';
import type { Skipped, Source } from '../../../../pipeline/intake/files/listing.ts';
import { type Intake, openIntake } from '../../../../pipeline/intake/intake.ts';
import type { ProfileUsage } from '../../../../pipeline/profiles/usage.ts';
import type { Priority } from '../../../../pipeline/queue/jobs.ts';
import { openStore } from '../../../../pipeline/store/objects/address.ts';
import type { Replacement } from '../../../../schemas/replacement.ts';
import type { ReturnedFile } from '../../../../schemas/returned-file.ts';
import { type GroupStatus, groupStatus, jobsText } from '../../assist/jobs.ts';
import { addModelOptions, choiceOptions } from '../../assist/options.ts';
import { addExamples } from '../../examples.ts';
import { checkReportFile, type FileRow, reportOption, writeReport } from '../../intake/file-report.ts';
import { addInputOptions, announceFolders, type JoinOptions } from '../../intake/join-pages.ts';
import { metadataText, showWarnings } from '../../intake/metadata-options.ts';
import { showReplacements, showReturned } from '../../intake/replacements.ts';
import { type Interruption, listenForInterruption } from '../../interruption.ts';
import { addReadingOptions, configurationOf, type OcrOptions } from '../../ocr-options.ts';
import { noSplitOption, storeOption } from '../../options.ts';
import { forceProfileOption, type ProfileOptions, profileOption, readOffer } from '../../profile-options.ts';
import { warnOfIgnoredWeights } from '../../profile-upgrade.ts';
import { type Settings, settingsOf } from '../../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../../terminal.ts';
import { awaitBatch, batchText } from '../../views/batch-view.ts';
import { row, skippedText, skipWarnings, usageText } from '../../views/report-view.ts';
import { withWildcards } from '../../wildcards.ts';

interface EnqueueOptions extends ModelOptions, OcrOptions, ProfileOptions, MetadataOptions, JoinOptions {
  readonly report?: string;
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
  addInputOptions(command)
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
      'doubtful with --model',
      "read the files here and estimate the model's tokens and cost, without queueing",
    ),
  );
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

interface Tally {
  queued: number;
  known: number;
  failed: number;
  refused: number;
  /** Highest exit code of the files that were refused. */
  exitCode: number;
  readonly skipped: Skipped[];
  /** Filled only for `--report`. */
  readonly files: FileRow[];
  metadata?: MetadataReport | undefined;
  modelJobs?: GroupStatus;
  replacements?: Replacement[];
  returned?: ReturnedFile[];
}

async function enqueuePaths(paths: string[], options: EnqueueOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const offer = await readOffer(options);
  const aid = await openFindingAid(options);
  const group = wantsModel(options) ? newGroup('batch', choiceOf(options)) : undefined;
  if (options.dryRun) {
    const files = {
      ...options,
      paths,
      place: path.resolve(options.store),
      configuration: configurationOf(options),
      offer,
      aid,
    };
    return (await import('../../assist/estimates.ts')).estimateFiles(files, options, settings);
  }
  if (options.sendConfidential)
    throw new MinutebookError(
      'bad_args',
      'The workers decide what is withheld. Give --send-confidential to `minutebook work`.',
    );
  if (group && !(options.model ?? options.modelReads ?? options.transcribe))
    throw new MinutebookError('bad_args', 'Say what the model is to read with --model-reads.');
  if (
    ['provider', 'modelUrl', 'modelTimeout', 'modelParameters', 'chunkSize'].some(
      (name) => command.getOptionValueSource(name) === 'cli',
    )
  )
    throw new MinutebookError(
      'bad_args',
      'The workers send the requests. Give the endpoint and its options to `minutebook work`.',
    );
  await checkReportFile(options.report);
  const redis = await demandRedis();
  const store = await openStore(options.store, { create: true });
  await warnOfIgnoredWeights(store, settings);
  const intake = await openIntake({
    store,
    queue: redis,
    configuration: configurationOf(options),
    offer,
    command: 'enqueue',
  });
  intake.modelJobs = group && jobsForIntake(store, group);
  const interruption = listenForInterruption();
  try {
    const batch = await intake.openBatch();
    const tally = await enqueueAll(paths, options, { intake, batch, place: store.place, settings, interruption, aid });
    await intake.closeBatch(batch);
    const status = options.wait ? await awaitBatch(store, batch, settings, interruption.signal) : null;
    if (group) tally.modelJobs = await groupStatus(store, group, settings, options.wait && interruption.signal);
    const profiles = status && (await profilesOfBatch(store, batch));
    await show(intake, batch, tally, status && { ...status, ...(profiles && { profiles }) }, settings);
    if (options.report !== undefined) await writeReport(options.report, tally.files, tally.skipped, store);
    const modelCode = tally.modelJobs?.hasFailures ? errorTable.model_failed.exitCode : 0;
    process.exitCode = interruption.exitCode() ?? Math.max(modelCode, tally.exitCode, exitCodeOf(status));
  } finally {
    await intake.close();
  }
}

interface BatchContext {
  readonly intake: Intake;
  readonly batch: string;
  readonly place: string;
  readonly settings: Settings;
  readonly interruption: Interruption;
  readonly aid: FindingAid | undefined;
}

/** Files between two lines of progress. */
const lineEvery = 1_000;

async function enqueueAll(
  paths: string[],
  { priority, report, joinPages, transcriptions, textFiles }: EnqueueOptions,
  context: BatchContext,
): Promise<Tally> {
  const tally: Tally = { queued: 0, known: 0, failed: 0, refused: 0, exitCode: 0, skipped: [], files: [] };
  const { intake, batch, place, settings, interruption, aid } = context;
  const onResult = (outcome: EnqueueResult): void => {
    count(tally, outcome);
    if (report !== undefined) tally.files.push(rowOf(outcome));
    const all = tally.queued + tally.known + tally.failed + tally.refused;
    if (settings.quiet) return;
    if ('fault' in outcome)
      notice(`${pc.red('refused')} ${oneLine(outcome.file.path, 300)}: ${oneLine(outcome.fault.message, 300)}`);
    if (all % lineEvery === 0) notice(`${counted(all, 'file')} accepted`);
  };
  const onSkipped = (skipped: Skipped): void => void tally.skipped.push(skipped);
  const onListed = (sources: readonly Source[]): Promise<unknown> => announceFolders(sources, settings);
  const { signal } = interruption;
  await enqueue({
    intake,
    batch,
    paths,
    priority,
    place,
    signal,
    aid,
    joinPages,
    transcriptions,
    textFiles,
    onResult,
    onSkipped,
    onListed,
    onReturn(file) {
      tally.returned ??= [];
      tally.returned.push(file);
    },
    onReplacement(replacement) {
      tally.replacements ??= [];
      tally.replacements.push(replacement);
    },
  });
  tally.metadata = aid?.report();
  showWarnings(tally.metadata);
  showReplacements(tally.replacements);
  showReturned(tally.returned);
  for (const line of skipWarnings(tally.skipped)) notice(line);
  return tally;
}

function rowOf(outcome: EnqueueResult): FileRow {
  const result = 'receipt' in outcome ? outcome.receipt : { status: 'failed', fault: outcome.fault };
  return { ...result, path: outcome.file.path, pages: outcome.file.pages };
}

function count(tally: Tally, outcome: EnqueueResult): void {
  if ('receipt' in outcome) tally[outcome.receipt.status] += 1;
  else {
    tally.refused += 1;
    tally.exitCode = Math.max(tally.exitCode, errorTable[outcome.fault.code].exitCode);
  }
}

function exitCodeOf(status: BatchStatus | null): number {
  return Math.max(0, ...(status?.failures ?? []).map(({ code }) => errorTable[code].exitCode));
}

async function show(
  intake: Intake,
  batch: string,
  { exitCode: _, files: _files, ...tally }: Tally,
  status: (BatchStatus & { readonly profiles?: ProfileUsage }) | null,
  { json, quiet }: Settings,
): Promise<void> {
  if (json) return printJson(status === null ? { batch, ...tally } : { ...tally, ...status });
  if (quiet) return;
  print(`batch ${batch}`);
  for (const line of rows(tally)) print(line);
  if (tally.modelJobs) print(jobsText(tally.modelJobs));
  if (status?.profiles) print(usageText(status.profiles));
  if (status !== null) return print(batchText(status));
  if (tally.queued > 0 && (await intake.queue.workers()) === 0)
    notice(pc.yellow('No workers are running. Start `minutebook work` on at least one machine.'));
}

function rows({ queued, known, failed, refused, skipped, metadata }: Omit<Tally, 'exitCode' | 'files'>): string[] {
  return [
    row('queued', queued, pc.green, ''),
    row('known', known, pc.dim, 'already in the store'),
    row('failed', failed, pc.red, 'in an earlier run; minutebook failures'),
    row('refused', refused, pc.red, 'not imported'),
    metadata ? metadataText(metadata) : '',
    skippedText(skipped),
  ].filter((line) => line !== '');
}
