// `minutebook review`: opens a store in the review app.

import { openAsBlob } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { type Command, Option } from 'commander';
import pc from 'picocolors';
import { tellIfUpgradeDue } from '#apps/cli/archive.ts';
import { catalogueOption } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { addReadingOptions, configurationOf, type OcrOptions } from '#apps/cli/ocr-options.ts';
import { noSplitOption, storeOption } from '#apps/cli/options.ts';
import { sampleBook, sampleFiles } from '#apps/cli/samples.ts';
import { addServerModelOptions, portFrom, serverModelOf, siteOption, untilStopped } from '#apps/cli/server-options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { notice, print, printable, printJson } from '#apps/cli/terminal.ts';
import { updateEveryOption } from '#apps/cli/update/every.ts';
import type { ReviewServer } from '#apps/server/review.ts';
import type { ModelOptions } from '#assist/endpoint/settings.ts';
import { localAuthor } from '#pipeline/jobs/review/corrections/local.ts';

interface ReviewOptions extends OcrOptions, ModelOptions {
  readonly store: string;
  readonly catalogue?: string;
  readonly site?: string;
  readonly updateEvery: number;
  readonly port?: number;
  readonly author?: string;
  readonly demo?: true;
  readonly open: boolean;
}

const defaultPort = 8470;

export function addReview(program: Command): void {
  const command = program
    .command('review')
    .summary('browse, search and correct a store in the browser')
    .description(
      'Starts the review app on this machine and prints a link that signs you in until the command stops. ' +
        'The store is created if it does not exist. To share the app with others, use `minutebook serve`.',
    )
    .addOption(storeOption())
    .option('--port <n>', `port to listen on (default: ${defaultPort}, or any free port if that is in use)`, portFrom)
    .option('--no-open', 'do not open a browser')
    .option('--author <name>', 'name to save corrections under (default: your user name)')
    .addOption(
      new Option('--demo', 'open the sample minutes in a temporary store').conflicts([
        'store',
        'catalogue',
        'site',
        'dryRun',
      ]),
    )
    .addOption(catalogueOption())
    .addOption(siteOption())
    .addOption(updateEveryOption())
    .addOption(noSplitOption());
  addReadingOptions(command).action(run);
  addServerModelOptions(command);
  addExamples(command, [
    ['review', 'opens ./minutes-store in the browser'],
    ['review --demo', 'opens the sample minutes'],
    ['review --store archive --no-open', 'prints the link for another store'],
  ]);
}

async function run(options: ReviewOptions, command: Command): Promise<void> {
  const { json, quiet, jobs } = settingsOf(command);
  if (options.dryRun) return (await import('#apps/cli/assist/estimates.ts')).estimateStore(options, command);
  const { serveReview } = await import('#apps/server/review.ts');
  const stop = untilStopped();
  await using demo = options.demo && (await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-demo-')));
  const server = await serveReview({
    store: demo?.path ?? options.store,
    catalogue: options.catalogue,
    site: options.site,
    updateEvery: options.updateEvery,
    configuration: configurationOf(options),
    ...serverModelOf(options),
    jobs,
    port: options.port ?? defaultPort,
    portFallback: options.port === undefined,
    author: localAuthor(options.author),
  });
  await using _running = { [Symbol.asyncDispose]: server.close };
  const { url } = server;
  await (demo ? uploadSamples(server) : tellIfUpgradeDue(command));
  const subject = demo ? 'the samples' : printable(options.store);
  if (!quiet) notice(`Open this link to review ${subject}. It signs you in, so keep it private.`);
  if (json) printJson({ url });
  else print(url);
  if (!quiet)
    notice(pc.dim(`Press Ctrl-C to stop.${demo ? ' Uploads and corrections in the demo are then deleted.' : ''}`));
  if (options.open) await openBrowser(url);
  await stop;
}

async function uploadSamples({ address, key }: ReviewServer): Promise<void> {
  const body = new FormData();
  for (const file of await sampleFiles())
    body.append('files', await openAsBlob(file), `${path.basename(path.dirname(file))}.pdf`);
  body.append('files', await sampleBook());
  const response = await fetch(`${address}/v1/documents`, {
    method: 'POST',
    body,
    headers: { authorization: `Bearer ${key}` },
  });
  if (!response.ok) notice(`The samples could not be imported: ${await response.text()}`);
}

async function openBrowser(url: string): Promise<void> {
  const { default: open } = await import('open');
  await open(url).catch(() => notice('No browser could be started. Open the link yourself.'));
}
