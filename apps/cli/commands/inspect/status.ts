// `minutebook status`: import progress and failures.

import type { Command } from 'commander';
import pc from 'picocolors';
import type { JobCounts } from '../../../../assist/runs/jobs.ts';
import { defaultConfiguration } from '../../../../pipeline/config/configuration.ts';
import { buildWith } from '../../../../pipeline/config/current-build.ts';
import { demandRedis } from '../../../../pipeline/config/services.ts';
import { statusOfBatch } from '../../../../pipeline/intake/batch-status.ts';
import { queuePlaceOf } from '../../../../pipeline/queue/jobs.ts';
import { watchProgress } from '../../../../pipeline/queue/progress.ts';
import { openStore } from '../../../../pipeline/store/objects/address.ts';
import type { Store } from '../../../../pipeline/store/objects/store.ts';
import { type StoreStatus, statusOf } from '../../../../pipeline/store/records/status.ts';
import { allJobs, jobsText } from '../../assist/jobs.ts';
import { addExamples } from '../../examples.ts';
import { showReplacements, showReturned } from '../../intake/replacements.ts';
import { listenForInterruption } from '../../interruption.ts';
import { storeOption } from '../../options.ts';
import { warnOfIgnoredWeights } from '../../profile-upgrade.ts';
import { settingsOf } from '../../settings.ts';
import { counted, print, printJson } from '../../terminal.ts';
import { batchText } from '../../views/batch-view.ts';
import { showPulse } from '../../views/pulse-view.ts';
import {
  failuresText,
  gradesText,
  handwrittenText,
  lookFirstText,
  poorPagesText,
  row,
} from '../../views/report-view.ts';

export function addStatus(program: Command): void {
  const command = program
    .command('status')
    .summary('show import progress and failures')
    .description(
      'Counts the read, partly read, failed, unfinished and outdated documents in a store, and lists those to review ' +
        'first. With --watch, shows the progress of the queue until Ctrl-C.',
    )
    .addOption(storeOption())
    .option('--watch', 'show the queue: backlog, throughput, time remaining and failures by code')
    .option('--batch <id>', 'show the progress of one `minutebook enqueue` or upload')
    .action(async (options: StatusOptions, self: Command) => {
      const store = await openStore(options.store, { create: false });
      if (options.watch) return watchQueue(store, settingsOf(self).json);
      if (options.batch !== undefined) return showBatch(store, options.batch, settingsOf(self).json);
      const { readOverruledKinds } = await import('../../../../catalogue/kinds/overruled.ts');
      const { ofRecord } = await readOverruledKinds(store);
      const status = await statusOf(store, buildWith(defaultConfiguration).version, ofRecord);
      const modelJobs = await allJobs(store);
      if (settingsOf(self).json) printJson({ ...status, modelJobs });
      else print(statusText(store.place, status, modelJobs));
      await warnOfIgnoredWeights(store, settingsOf(self));
    });
  addExamples(command, [
    ['status', 'summarises ./minutes-store'],
    ['status --store /srv/minutes --json', 'summarises another store as JSON'],
    ['status --store s3://minutes --watch', 'follows the progress of a cluster'],
  ]);
}

interface StatusOptions {
  readonly store: string;
  readonly watch?: true;
  readonly batch?: string;
}

async function watchQueue(store: Store, json: boolean): Promise<void> {
  const redis = await demandRedis();
  const { pipelineVersion } = buildWith(defaultConfiguration);
  const watch = watchProgress({ redis, place: await queuePlaceOf(store), pipelineVersion });
  try {
    await showPulse(
      async () => ({ ...(await watch.now()), modelJobs: await allJobs(store) }),
      json,
      listenForInterruption(),
    );
  } finally {
    await watch.close();
  }
}

async function showBatch(store: Store, batch: string, json: boolean): Promise<void> {
  const status = await statusOfBatch(store, batch);
  if (json) printJson(status);
  else print(batchText(status));
  if (!json) showReplacements(status.replacements);
  if (!json) showReturned(status.returned);
}

function statusText(place: string, status: StoreStatus, modelJobs: JobCounts): string {
  const { documents, bytes, runs, lastRun, outdated } = status;
  const megabytes = `${(bytes / 1e6).toLocaleString('en', { maximumFractionDigits: 1 })} MB`;
  const lastly = lastRun === null ? '' : `, the last on ${lastRun.slice(0, 16).replace('T', ' at ')} UTC`;
  return [
    `${pc.bold(place)}  ${counted(documents, 'document')}, ${megabytes}, ${counted(runs, 'run')}${lastly}`,
    row('read', status.read, pc.green, counted(status.pages, 'page')),
    row('partly read', status.partlyRead, pc.yellow, 'some pages have no text or failed'),
    handwrittenText(status),
    poorPagesText(status),
    row('failed', status.failed, pc.red, 'minutebook failures'),
    row('unfinished', status.unfinished, pc.yellow, 'minutebook retry'),
    row('outdated', outdated, pc.yellow, 'read by an older version; minutebook reextract shows what would change'),
    row('pending', status.pending, pc.yellow, 'read, but a newer record is not finished'),
    row('not updated', status.failedWithRecord, pc.yellow, 'read, but a later attempt failed; minutebook failures'),
    jobsText(modelJobs),
    gradesText(status),
    failuresText(status.failures),
    lookFirstText(status.lookFirst),
  ]
    .filter((part) => part !== '')
    .join('\n');
}
