// `minutebook work`: this machine serves the queues until it is told to stop.

import { type Command, InvalidArgumentError, Option } from 'commander';
import pc from 'picocolors';
import { tellIfUpgradeDue } from '#apps/cli/archive.ts';
import { addModelOptions, rateOption } from '#apps/cli/assist/options.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { addReadingOptions, configurationOf, type OcrOptions } from '#apps/cli/ocr-options.ts';
import { noSplitOption, storeOption } from '#apps/cli/options.ts';
import { untilStopped } from '#apps/cli/server-options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { notice, oneLine, printable } from '#apps/cli/terminal.ts';
import { type ModelOptions, requireModel, wantsModel } from '#assist/endpoint/settings.ts';
import { type QueueName, queueNames } from '#pipeline/jobs/queue/jobs.ts';
import { queueLimits } from '#pipeline/jobs/queue/limits.ts';
import { openWorkerNode, type WorkerNodeEvent } from '#pipeline/jobs/queue/worker-node.ts';
import { describeMachine } from '#pipeline/system/config/machine.ts';
import { demandRedis } from '#pipeline/system/config/services.ts';
import { clearTemporaryFolders } from '#pipeline/system/temporary-folders.ts';

interface WorkOptions extends OcrOptions, ModelOptions {
  readonly modelRate: number;
  readonly store: string;
  readonly stages: readonly QueueName[];
}

export function addWork(program: Command): void {
  const command = program
    .command('work')
    .summary('run a queue worker')
    .description(
      'Processes queued documents and stores their records. On Ctrl-C or SIGTERM it finishes or ' +
        'requeues active jobs within 30 seconds and exits with 0. Any number of machines can run workers; ' +
        'all need the same minutebook version, store and MINUTEBOOK_REDIS_URL. Every five minutes one ' +
        'worker requeues documents that have no result and no job.',
    )
    .addOption(storeOption())
    .addOption(noSplitOption());
  addReadingOptions(command)
    .addOption(
      new Option('--stages <list>', `stages to run, from ${queueNames.join(',')}`)
        .argParser(stagesFrom)
        .default(queueNames, 'all'),
    )
    .action(work);
  addModelOptions(command, 'also send the documents that were queued for a language model to this one', rateOption());
  addExamples(command, [
    ['work --store s3://minutes', 'processes the queue of an S3 store, one document per core'],
    ['work --store s3://minutes --stages ocr --jobs 16', 'runs only OCR on this machine'],
  ]);
}

function stagesFrom(text: string): QueueName[] {
  const given = text.split(',');
  const stages = queueNames.filter((name) => given.includes(name));
  if (stages.length === given.length) return stages;
  throw new InvalidArgumentError(`It must be a comma-separated list from ${queueNames.join(',')}.`);
}

async function work(options: WorkOptions, command: Command): Promise<void> {
  const { json, quiet } = settingsOf(command);
  const jobs: number = command.optsWithGlobals().jobs ?? describeMachine().suggestedJobs;
  const model = wantsModel(options) ? requireModel(options) : undefined;
  const stop = untilStopped();
  await clearTemporaryFolders();
  const workshop = await openWorkerNode({
    ...options,
    redis: await demandRedis(),
    configuration: configurationOf(options),
    jobs,
    onEvent: (word) => show(word, { json, quiet }),
  });
  const modelWork =
    model && (await (await import('#apps/cli/assist/worker.ts')).startModelWork(model, options, { json, quiet, jobs }));
  await tellIfUpgradeDue(command);
  if (!quiet) notice(`Working on ${options.store}, ${jobs} at a time. Press Ctrl-C to shut down gracefully.`);
  await stop;
  if (!quiet) notice('Stopping: finishing active jobs.');
  // Should queue or store be away as well, nothing more can be put back: the jobs come back by themselves.
  setTimeout(() => process.exit(0), queueLimits.lastMilliseconds).unref();
  await Promise.all([workshop.close(), modelWork?.close()]);
}

/** With `--json` every word is a line for a program; in words, only what a person may want to act on. */
function show(word: WorkerNodeEvent, { json, quiet }: { json: boolean; quiet: boolean }): void {
  if (json) notice(JSON.stringify({ time: new Date().toISOString(), ...shortened(word) }));
  else if (!quiet || word.kind === 'store' || word.kind === 'trouble') {
    const line = lineOf(word);
    if (line !== null) notice(line);
  }
}

function shortened(word: WorkerNodeEvent): object {
  if (word.kind !== 'done') return word;
  const { queue, data, result } = word;
  return { kind: word.kind, queue, id: data.id, status: result.status, stages: result.passages, notes: result.notes };
}

function lineOf(word: WorkerNodeEvent): string | null {
  if (word.kind === 'failed')
    return `${pc.red('failed')} ${oneLine(word.data.name)}: ${word.fault.code} ${oneLine(word.fault.message)}`;
  if (word.kind === 'store')
    return word.state === 'away'
      ? pc.yellow('The store is unavailable; waiting for it.')
      : 'The store is available again.';
  if (word.kind === 'trouble') return pc.yellow(printable(word.message));
  if (word.kind === 'swept' && word.swept.queued > 0) return `Sweep: ${word.swept.queued} documents requeued.`;
  return null;
}
