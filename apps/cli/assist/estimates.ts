// `--dry-run` of the commands that leave the model's work to a server or to workers.
import { existsSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { type ModelOptions, planOf } from '../../../assist/endpoint/settings.ts';
import { enqueue } from '../../../pipeline/intake/enqueue.ts';
import { type IntakeOptions, openIntake } from '../../../pipeline/intake/intake.ts';
import { openStore } from '../../../pipeline/store/objects/address.ts';
import { temporaryPrefix } from '../../../pipeline/temporary-folders.ts';
import { type Interruption, listenForInterruption } from '../interruption.ts';
import type { Settings } from '../settings.ts';
import { notice, oneLine, printJson } from '../terminal.ts';
import { awaitBatch } from '../views/batch-view.ts';
import { showAssistReport } from './report.ts';
import { runModel } from './run.ts';

/** Prints what the choice would cost for the documents of a store. */
export async function estimateStore(
  address: string,
  options: ModelOptions,
  settings: Settings,
  { signal, exitCode }: Interruption = listenForInterruption(),
): Promise<void> {
  const plan = planOf(options);
  const store = await openStore(address, { create: false });
  const report = await runModel(null, plan, { store, address, settings, signal });
  if (settings.json) printJson(report);
  else showAssistReport(report, settings, plan.choice);
  process.exitCode = exitCode() ?? 0;
}

type Files = Pick<IntakeOptions, 'configuration' | 'offer'> &
  Pick<Parameters<typeof enqueue>[0], 'paths' | 'place' | 'aid' | 'joinPages' | 'transcriptions' | 'textFiles'>;

/** The same for files, which are read on this machine into a temporary store. */
export async function estimateFiles(files: Files, options: ModelOptions, settings: Settings): Promise<void> {
  const interruption = listenForInterruption('Stopping.');
  const { signal } = interruption;
  await using folder = await mkdtempDisposable(temporaryPrefix('minutebook-model-'));
  const store = await openStore(folder.path, { create: true });
  const queue = { address: folder.path, jobs: settings.jobs, graceSeconds: 0 };
  const intake = await openIntake({ ...files, store, queue, command: 'enqueue' });
  try {
    const batch = await intake.openBatch();
    await enqueue({
      ...files,
      intake,
      batch,
      signal,
      priority: 'bulk',
      place: existsSync(files.place) ? files.place : store.place,
      onResult: (result) => 'fault' in result && notice(oneLine(`${result.file.path}: ${result.fault.message}`, 600)),
      onSkipped: () => undefined,
    });
    await intake.closeBatch(batch);
    await awaitBatch(store, batch, settings, signal);
  } finally {
    await intake.close();
  }
  await estimateStore(folder.path, options, settings, interruption);
}
