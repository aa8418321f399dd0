// `minutebook serve`: runs the HTTP API and the review app behind server keys.

import { type Command, InvalidArgumentError, Option } from 'commander';
import { catalogueOption } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { addReadingOptions, configurationOf, type OcrOptions } from '#apps/cli/ocr-options.ts';
import { noSplitOption, storeOption } from '#apps/cli/options.ts';
import {
  addServerModelOptions,
  datasetOption,
  portFrom,
  serverModelOf,
  siteOption,
  untilStopped,
} from '#apps/cli/server-options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { notice, print, printJson } from '#apps/cli/terminal.ts';
import { updateEveryOption } from '#apps/cli/update/every.ts';
import { configuredKeys, newKey, type Scope, scopes, scopesFrom } from '#apps/server/access-keys.ts';
import type { ModelOptions } from '#assist/endpoint/settings.ts';
import { configuredServices } from '#pipeline/system/config/services.ts';

interface ServeOptions extends OcrOptions, ModelOptions {
  readonly store: string;
  readonly catalogue?: string;
  readonly site?: string;
  readonly dataset?: string;
  readonly updateEvery: number;
  readonly host: string;
  readonly port: number;
  readonly keys?: string;
  readonly takeFrom?: string;
  readonly publicS3?: URL;
  readonly maxWaiting?: number;
  readonly convertUploads?: true;
  readonly allowPrivateAddresses?: true;
  readonly label?: string;
  readonly newKey?: readonly Scope[];
}

export function addServe(program: Command): void {
  const command = program
    .command('serve')
    .summary('run the HTTP API and the review app')
    .description(
      'Accepts PDFs by upload, presigned URL or S3 event notification, and serves their records, texts ' +
        'and originals. If MINUTEBOOK_REDIS_URL is set, `minutebook work` processes the documents; ' +
        'otherwise the server does. /openapi.json describes the API. Requests need a server key with the ' +
        'right scope; only key hashes are stored, in a file or in MINUTEBOOK_API_KEYS. The server uses ' +
        'plain HTTP, so add a TLS proxy for remote clients. SIGTERM starts a graceful shutdown.',
    )
    .addOption(storeOption())
    .addOption(catalogueOption())
    .addOption(siteOption())
    .addOption(datasetOption())
    .addOption(updateEveryOption())
    .addOption(noSplitOption());
  addReadingOptions(command)
    .option('--host <address>', 'address to listen on; 0.0.0.0 for all interfaces', '127.0.0.1')
    .option('--port <n>', 'port to listen on; 0 for any free port', portFrom, 8080)
    .addOption(new Option('--keys <file>', 'file with one server key hash per line').env('MINUTEBOOK_API_KEYS_FILE'))
    .option('--take-from <place>', 's3://bucket/prefix for S3 event notifications and presigned uploads')
    .addOption(
      new Option('--public-s3 <url>', 'S3 URL for clients, if it differs from the one this server uses')
        .env('MINUTEBOOK_S3_PUBLIC_ENDPOINT')
        .argParser(urlFrom),
    )
    .option('--max-waiting <n>', 'maximum number of waiting documents before uploads get 503', countFrom)
    .option(
      '--convert-uploads',
      'let LibreOffice convert uploaded .doc, .rtf and .odt files; it runs outside the sandbox',
    )
    .option('--allow-private-addresses', 'let sources be web addresses on this machine or in a private network')
    .option('--new-key <scopes>', `create a key with the given scopes (${scopes.join(',')}) and exit`, newKeyFrom)
    .option('--label <name>', 'with --new-key: the name that its corrections are saved under', labelFrom)
    .action(run);
  addServerModelOptions(command);
  addExamples(command, [
    ['serve --new-key read,write', 'creates a key and prints its line for the key file'],
    ['serve --new-key review,write --label "Anna Holm"', 'creates a key for a person who uses the review app'],
    ['serve --keys keys.txt', 'accepts and processes PDFs locally, in ./minutes-store'],
    ['serve --store s3://minutes --keys keys.txt', 'serves a cluster on http://127.0.0.1:8080'],
    ['serve --keys keys.txt --dataset s3://dataset', 'keeps each public meeting as JSON in a bucket'],
    ['serve --store s3://minutes --keys keys.txt --take-from s3://scans', 'also imports PDFs added to a bucket'],
  ]);
}

async function run(options: ServeOptions, command: Command): Promise<void> {
  const { json, quiet, jobs } = settingsOf(command);
  if (options.newKey !== undefined) {
    makeKey(options.newKey, options.label ?? '', json);
    return;
  }
  if (options.dryRun) return (await import('#apps/cli/assist/estimates.ts')).estimateStore(options, command);
  // Loaded here, so that no other command has to wait for it.
  const { serve } = await import('#apps/server/serve.ts');
  const stop = untilStopped();
  const serving = await serve({
    store: options.store,
    redis: (await configuredServices()).redis,
    catalogue: options.catalogue,
    site: options.site,
    dataset: options.dataset,
    updateEvery: options.updateEvery,
    jobs,
    configuration: configurationOf(options),
    ...serverModelOf(options),
    keys: await configuredKeys(options.keys),
    convertUploads: options.convertUploads,
    allowPrivateAddresses: options.allowPrivateAddresses,
    host: options.host,
    port: options.port,
    takeFrom: options.takeFrom ?? null,
    publicEndpoint: options.publicS3 ?? null,
    logLevel: quiet ? 'warn' : 'info',
    ...(options.maxWaiting === undefined ? {} : { limits: { waitingDocuments: options.maxWaiting } }),
  });
  await stop;
  await serving.close();
  // Connections to a queue that is away would keep the process from ending.
  process.exit();
}

function makeKey(granted: readonly Scope[], label: string, json: boolean): void {
  const { key, line } = newKey(granted, label);
  if (json) {
    printJson({ key, line });
    return;
  }
  print(line);
  notice(
    'Save this server key; it is shown only once:\n' +
      `${key}\n` +
      'Add the line with its hash (standard output) to the key file.',
  );
}

function labelFrom(text: string): string {
  // Semicolons and line breaks separate keys.
  if (/^[^;\p{Cc}]{1,100}$/u.test(text)) return text;
  throw new InvalidArgumentError('It must be one line of at most 100 characters, without semicolons.');
}

function countFrom(text: string): number {
  const count = Number(text);
  if (/^\d{1,9}$/.test(text) && count > 0) return count;
  throw new InvalidArgumentError('It must be a whole number above 0.');
}

function urlFrom(text: string): URL {
  const url = URL.parse(text);
  if (url !== null && ['http:', 'https:'].includes(url.protocol)) return url;
  throw new InvalidArgumentError('It must be a URL that starts with http:// or https://.');
}

function newKeyFrom(list: string): Scope[] {
  const granted = scopesFrom(list);
  if (granted !== null) return granted;
  throw new InvalidArgumentError(`It must be a comma-separated list from ${scopes.join(',')}.`);
}
