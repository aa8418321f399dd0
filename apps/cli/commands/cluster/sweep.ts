// `minutebook sweep`: what a store has without result and without job goes into the queue again.

import type { Command } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { addReadingOptions, type OcrOptions } from '#apps/cli/ocr-options.ts';
import { noSplitOption, storeOption } from '#apps/cli/options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, print, printJson } from '#apps/cli/terminal.ts';

export function addSweep(program: Command): void {
  const command = program
    .command('sweep')
    .summary('requeue unfinished documents')
    .description(
      'Queues the unfinished documents that have no job, and the outdated ones that were imported with the same options. Use it for ' +
        'example after Redis lost data or minutebook was upgraded. `minutebook work` does this ' +
        'automatically every five minutes.',
    )
    .addOption(storeOption())
    .addOption(noSplitOption());
  addReadingOptions(command).action(sweepStore);
  addExamples(command, [['sweep --store s3://minutes', 'requeues documents after replacing Redis or upgrading']]);
}

async function sweepStore(options: OcrOptions & { readonly store: string }, command: Command): Promise<void> {
  const { store, limit: limits, ...input } = options;
  const swept = await runTask(command, 'sweep', { ...input, limits });
  const { originals, unfinished, queued } = swept;
  if (settingsOf(command).json) printJson(swept);
  else print(`${counted(originals, 'document')}, ${unfinished} without a result, ${queued} requeued.`);
}
