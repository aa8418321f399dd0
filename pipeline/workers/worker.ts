// Entry point of a worker process: takes documents and sends back their results in the same order.

import { setFlagsFromString } from 'node:v8';
import { describeBuild } from '../config/build.ts';
import { storeOptions } from '../inputs/stored-options.ts';
import { type OcrPool, openOcrPool } from '../ocr/pool.ts';
import { openReaderPool, type ReaderPool } from '../pdf/pool.ts';
import { faultOf, type Result, stoppedBy, type Task } from '../run/result.ts';
import type { Context } from '../stages/stage.ts';
import { stageLabels } from '../stages/versions.ts';
import { stopSignals } from '../stop-signals.ts';
import { openStore } from '../store/address.ts';
import { installedNetwork } from '../tagger/network.ts';
import { mayBeVolume } from './limits.ts';
import type { WorkerCommand, WorkerMessage, WorkerSettings } from './worker-process.ts';

interface Worker {
  readonly readers: ReaderPool;
  readonly ocr: OcrPool;
  run(task: Task): Promise<Result>;
}

/** Milliseconds in which a worker exits after its parent has gone, whatever it is waiting for. */
const orphanTimeout = 2_000;

/** In milliseconds. */
const heartbeatInterval = 500;

const interruption = new AbortController();
let settings: WorkerSettings | null = null;
let worker: Promise<Worker> | null = null;
/** Resolves when every task so far has been answered. */
let running: Promise<void> = Promise.resolve();

process.on('message', async (command: WorkerCommand) => {
  if (command.kind === 'start') settings = command.settings;
  else if (command.kind === 'abort') interruption.abort();
  else if (command.kind === 'close') await shutDown();
  else running = Promise.all([run(command.task), running]).then(([result]) => send(result));
});
process.on('disconnect', shutDown);
// A terminal sends Ctrl-C to every process; the parent decides what it means.
for (const signal of stopSignals) process.on(signal, () => undefined);

function send(message: WorkerMessage): void {
  if (process.connected) process.send?.(message);
}

async function run(task: Task): Promise<Result> {
  try {
    if (settings === null) throw new Error('A worker got a task before its settings.');
    prepareFor(task, settings);
    worker ??= openWorker(settings);
    return await (await worker).run(task);
  } catch (error) {
    // The store may have been unreachable: the next task opens it again.
    worker = null;
    return stoppedBy(faultOf(error, 'intake'));
  }
}

function prepareFor(task: Task, { configuration }: WorkerSettings): void {
  // A volume trades time for memory: garbage is collected more often, and the model loads after the layout.
  if (mayBeVolume(task.original.size)) setFlagsFromString('--heap-growing-percent=10');
  // Otherwise the model starts first, as it takes longest to load. The tag stage reports a failure.
  else if (configuration.tagger !== false && !task.part) installedNetwork().catch(() => undefined);
}

async function openWorker({
  store: address,
  configuration,
  offer,
  split,
  model,
  explain,
  ocrProcesses,
}: WorkerSettings): Promise<Worker> {
  const store = await openStore(address, { create: false });
  const build = describeBuild(stageLabels, configuration);
  await storeOptions(store, build, configuration);
  const ocr = await openOcrPool({
    size: ocrProcesses,
    engine: configuration.ocrEngine,
    limits: configuration.ocrLimits ?? {},
  });
  const readers = await openReaderPool({ size: 1, limits: configuration.limits });
  // The stages load while the reader starts.
  const { processTask } = await import('./parts.ts');
  const context: Omit<Context, 'note'> = {
    store,
    build,
    split: address === null ? split === true : undefined,
    configuration,
    offer,
    askModel: model && (await (await import('../model/inline.ts')).openInlineModel(model, () => send('heartbeat'))),
    signal: interruption.signal,
    onProgress: () => send('heartbeat'),
    async read(file, signal) {
      // The reader has time limits of its own, which grow with the number of pages.
      using _heartbeat = setInterval(() => send('heartbeat'), heartbeatInterval);
      return await readers.read(file, signal);
    },
    // A long scan is not a stuck document.
    recognise: (request, signal) => ocr.recognise(request, signal).finally(() => send('heartbeat')),
  };
  return { readers, ocr, run: (task) => processTask({ ...task, explain }, context) };
}

/** Lets the running documents end as `stopped`, so that nothing partial is left in the store. */
async function shutDown(): Promise<void> {
  interruption.abort();
  if (!process.connected) setTimeout(() => process.exit(), orphanTimeout).unref();
  try {
    await running;
    const opened = await worker;
    await Promise.all([opened?.readers.close(), opened?.ocr.close()]);
  } finally {
    process.exit();
  }
}
