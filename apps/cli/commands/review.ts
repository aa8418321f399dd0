// `minutebook review`: opens a store in the review app.

import type { Command } from 'commander';
import pc from 'picocolors';
import { catalogueOption } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { limitOption } from '../limit-option.ts';
import { configurationOf, type OcrOptions, ocrEngineOption, ocrLanguagesOption, ocrOption } from '../ocr-options.ts';
import { noSplitOption, storeOption } from '../options.ts';
import { portFrom, untilStopped } from '../server-options.ts';
import { settingsOf } from '../settings.ts';
import { notice, print, printable, printJson } from '../terminal.ts';

interface ReviewOptions extends OcrOptions {
  readonly store: string;
  readonly catalogue?: string;
  readonly port?: number;
  readonly author?: string;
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
    .addOption(catalogueOption())
    .addOption(noSplitOption())
    .addOption(ocrOption())
    .addOption(ocrEngineOption())
    .addOption(ocrLanguagesOption())
    .addOption(limitOption())
    .action(run);
  addExamples(command, [
    ['review', 'opens ./minutes-store in the browser'],
    ['review --store archive --no-open', 'prints the link for another store'],
  ]);
}

async function run(options: ReviewOptions, command: Command): Promise<void> {
  const { json, quiet, jobs } = settingsOf(command);
  const { serveReview } = await import('../../server/review.ts');
  const stop = untilStopped();
  const { url, close } = await serveReview({
    store: options.store,
    catalogue: options.catalogue,
    configuration: configurationOf(options),
    jobs,
    port: options.port ?? defaultPort,
    portFallback: options.port === undefined,
    author: options.author?.trim() || process.env.USER || process.env.USERNAME || 'reviewer',
  });
  if (!quiet) notice(`Open this link to review ${printable(options.store)}. It signs you in, so keep it private.`);
  if (json) printJson({ url });
  else print(url);
  if (!quiet) notice(pc.dim('Press Ctrl-C to stop.'));
  if (options.open) await openBrowser(url);
  await stop;
  await close();
}

async function openBrowser(url: string): Promise<void> {
  const { default: open } = await import('open');
  await open(url).catch(() => notice('No browser could be started. Open the link yourself.'));
}
