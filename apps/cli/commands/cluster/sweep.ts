// `minutebook sweep`: what a store has without result and without job goes into the queue again.

import type { Command } from 'commander';
import { buildWith } from '../../../../pipeline/config/current-build.ts';
import { demandRedis } from '../../../../pipeline/config/services.ts';
import { queuePlaceOf } from '../../../../pipeline/queue/jobs.ts';
import { openQueues } from '../../../../pipeline/queue/queues.ts';
import { demandFitRedis } from '../../../../pipeline/queue/redis.ts';
import { sweep } from '../../../../pipeline/queue/sweep.ts';
import { openStore } from '../../../../pipeline/store/objects/address.ts';
import { addExamples } from '../../examples.ts';
import { addReadingOptions, configurationOf, type OcrOptions } from '../../ocr-options.ts';
import { noSplitOption, storeOption } from '../../options.ts';
import { settingsOf } from '../../settings.ts';
import { counted, print, printJson } from '../../terminal.ts';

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
  const redis = await demandRedis();
  await demandFitRedis(redis);
  const store = await openStore(options.store, { create: false });
  const build = buildWith(configurationOf(options));
  const queues = openQueues({ redis, place: await queuePlaceOf(store), version: build.version, patient: false });
  try {
    const swept = await sweep(store, build, queues);
    const { originals, unfinished, queued } = swept;
    if (settingsOf(command).json) printJson(swept);
    else print(`${counted(originals, 'document')}, ${unfinished} without a result, ${queued} requeued.`);
  } finally {
    await queues.close();
  }
}
