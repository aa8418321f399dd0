// `minutebook status`: import progress and failures.

import type { Command } from 'commander';
import pc from 'picocolors';
import { archiveOf } from '#apps/cli/archive.ts';
import { jobsText } from '#apps/cli/assist/jobs.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { returnedLines, sourceChangeLines } from '#apps/cli/intake/replacements.ts';
import { listenForInterruption } from '#apps/cli/interruption.ts';
import { storeOption } from '#apps/cli/options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, notices, print, printable, printJson } from '#apps/cli/terminal.ts';
import { batchText } from '#apps/cli/views/batch-view.ts';
import { showPulse } from '#apps/cli/views/pulse-view.ts';
import {
  failuresText,
  gradesText,
  handwrittenText,
  lookFirstText,
  poorPagesText,
  row,
} from '#apps/cli/views/report-view.ts';
import { showTaskWarnings } from '#apps/cli/warnings.ts';
import type { JobCounts } from '#assist/runs/jobs.ts';
import type { BatchStatus } from '#pipeline/jobs/intake/batch-status.ts';
import type { StoreStatus } from '#pipeline/store/records/status.ts';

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
    .option('--report', 'print the whole report of the latest import that was too long to show')
    .action(async (options: StatusOptions, self: Command) => {
      const settings = settingsOf(self);
      await using archive = await archiveOf(self);
      if (options.watch) {
        await using queue = await archive.run('watchQueue', {});
        return await showPulse(queue.now, settings.json, listenForInterruption());
      }
      if (options.report) {
        const text = await archive.run('lastReport', {});
        if (settings.json) return printJson({ text });
        return print(printable(text ?? 'No report was shortened, or `remove` has erased it.'));
      }
      if (options.batch !== undefined)
        return showBatch(await archive.run('batchStatus', { batch: options.batch }), settings.json);
      const { warnings, ...status } = await archive.run('status', {});
      if (settings.json) printJson(status);
      else print(statusText(archive.place, status, status.modelJobs));
      showTaskWarnings(warnings, settings);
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
  readonly report?: true;
}

function showBatch(status: BatchStatus, json: boolean): void {
  if (json) printJson(status);
  else print(batchText(status));
  if (!json)
    notices([...sourceChangeLines({ replacements: status.replacements ?? [] }), ...returnedLines(status.returned)]);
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
    row('outdated', outdated, pc.yellow, 'read by an older version; minutebook upgrade'),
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
