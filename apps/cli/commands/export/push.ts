// `minutebook push`: keeps a search index in sync with the store.

import { type Command, InvalidArgumentError, Option } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { listenForInterruption } from '#apps/cli/interruption.ts';
import { failIfMissing } from '#apps/cli/lacking.ts';
import { noRememberOption, storeOption } from '#apps/cli/options.ts';
import { type Counting, startCounting } from '#apps/cli/progress/counting.ts';
import { type Settings, settingsOf } from '#apps/cli/settings.ts';
import { counted, notice, oneLine, print } from '#apps/cli/terminal.ts';
import { indexName, passageIndexName } from '#exports/opensearch/index-template.ts';
import { credentialVariables, type Engine, engineNames, validIndexName } from '#exports/push/engines.ts';
import type { PushSummary } from '#exports/push/push.ts';
import { keepHeapSmall } from '#exports/small-heap.ts';
import { leftOutText, unclearedText, warnOfUndecided } from './uncleared.ts';

interface PushOptions {
  readonly store: string;
  readonly to: Engine;
  readonly url: string;
  readonly index: string;
  readonly siteUrl?: string;
  readonly sitePdf: boolean;
  readonly interval: number;
  readonly passages?: true;
  readonly follow?: true;
  readonly all?: true;
  readonly cleared?: true;
  readonly reset?: true;
}

export function addPush(program: Command): void {
  const command = program
    .command('push')
    .summary('keep an OpenSearch or Meilisearch index in sync')
    .description(
      'Creates the index and sends the items that were added, changed or removed since the last push. ' +
        'Only the public part of each record is sent unless --all is given. Repeat the command to resume after an ' +
        `interruption. Credentials come from ${credentialVariables}.`,
    )
    .addOption(storeOption())
    .addOption(new Option('--to <engine>', 'search engine').choices(engineNames).makeOptionMandatory())
    .requiredOption('--url <url>', 'address of the search engine')
    .option('--index <name>', 'name of the index', parseIndex, indexName)
    .option(
      '--passages',
      `short passages of all the text instead of items; the default index is then ${passageIndexName}`,
    )
    .option('--site-url <url>', 'address of the website; each hit then links to its item and page')
    .option('--no-site-pdf', 'the website was published with --no-pdf, so hits link to no page')
    .option('--follow', 'keep running and send new changes')
    .option('--interval <seconds>', 'time between checks with --follow', parseInterval, 10)
    .addOption(new Option('--cleared', 'only documents that are approved for publication').conflicts('all'))
    .option('--all', 'include closed items, closed attachments and unmasked text')
    .option('--reset', 'delete the index first')
    .addOption(noRememberOption())
    .action(push);
  addExamples(command, [
    ['push --to opensearch --url http://localhost:9200', 'updates the index from ./minutes-store'],
    ['push --to meilisearch --url http://localhost:7700 --follow', 'keeps it up to date until Ctrl-C'],
    ['push --to opensearch --url http://localhost:9200 --passages', 'fills an index for semantic search'],
  ]);
}

function parseIndex(text: string): string {
  if (validIndexName.test(text)) return text;
  throw new InvalidArgumentError('Use up to 100 lowercase letters, digits, - and _, starting with a letter or digit.');
}

function parseInterval(text: string): number {
  if (Number(text) >= 0.1 && Number(text) <= 86_400) return Number(text);
  throw new InvalidArgumentError('It must be a number of seconds from 0.1 to 86400.');
}

async function push({ store, ...options }: PushOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const index = command.getOptionValueSource('index') === 'default' ? undefined : options.index;
  keepHeapSmall();
  const { signal, exitCode } = listenForInterruption();
  const onRetry = (message: string): void =>
    notice(settings.json ? JSON.stringify({ kind: 'retry', message }) : `${oneLine(message)} Retrying.`);
  const onPush = (summary: PushSummary): void => report(summary, settings);
  const startProgress = (documents: number): Counting => startCounting(documents, settings, signal);
  try {
    onPush(await runTask(command, 'push', { ...options, index }, { signal, startProgress, onRetry, onPush }));
  } catch (error) {
    if (!signal.aborted) throw error;
    // A signal is the normal end of --follow.
    process.exitCode = options.follow ? 0 : exitCode();
  }
}

function report(summary: PushSummary, settings: Settings): void {
  const { json, quiet } = settings;
  const { index, documents, upserted, deleted, withoutItems } = summary;
  const changes = `${counted(documents, 'document')} changed, ${counted(upserted, summary.passages ? 'passage' : 'item')} sent, ${deleted.toLocaleString('en')} deleted or withheld`;
  const notes = [
    unclearedText(summary),
    leftOutText(summary),
    withoutItems &&
      `The index lacks ${counted(withoutItems, 'document')} with no items. An index made with --passages has their text.`,
  ];
  const result = `${index} is up to date (${summary.public ? 'public part' : 'everything'}): ${documents > 0 ? changes : 'no changes'}.`;
  if (json) print(JSON.stringify(summary));
  else if (!quiet) print([result, ...notes].filter(Boolean).join(' '));
  failIfMissing(summary, settings);
  if (!json) warnOfUndecided(summary, 'index', 'push');
}
