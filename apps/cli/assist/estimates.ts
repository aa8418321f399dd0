// `--dry-run` of the commands that leave the model's work to a server or to workers.
import type { Command } from 'commander';
import type { ModelOptions } from '#assist/endpoint/settings.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import { modelOptions } from '#operations/runs/options.ts';
import type { InputOf } from '#operations/tasks/registry.ts';
import { archiveOf, runTask } from '../archive.ts';
import { listenForInterruption } from '../interruption.ts';
import { type Settings, settingsOf } from '../settings.ts';
import { printJson } from '../terminal.ts';
import { showBatchProgress } from '../views/batch-view.ts';
import { showTaskWarnings } from '../warnings.ts';
import { modelProgress } from './progress.ts';
import { showAssistReport } from './report.ts';

/** Prints what the choice would cost for the documents of a store. */
export async function estimateStore(options: ModelOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const { signal, exitCode } = listenForInterruption();
  const hooks = { ...modelProgress(settings, signal, options), signal };
  show(await runTask(command, 'assist', modelOptions.strip().parse(options), hooks), options, settings);
  process.exitCode = exitCode() ?? 0;
}

/** The same for files that are not in the store yet. */
export async function estimateFiles(input: InputOf<'estimateFiles'>, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const { signal, exitCode } = listenForInterruption('Stopping.');
  await using archive = await archiveOf(command, { create: 'later' });
  const { estimate, warnings } = await archive.run('estimateFiles', input, {
    signal,
    model: modelProgress(settings, signal, input),
    onWaiting: (status) => showBatchProgress(status, settings),
  });
  showTaskWarnings(warnings, settings);
  show(estimate, input, settings);
  process.exitCode = exitCode() ?? 0;
}

function show(estimate: AssistReport, options: ModelOptions, settings: Settings): void {
  if (settings.json) printJson(estimate);
  else showAssistReport(estimate, settings, options);
}
