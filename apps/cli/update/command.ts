// `minutebook update`: repeats the imports, the publishing and the pushes that a store remembers.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import pc from 'picocolors';
import { errorTable } from '#pipeline/system/errors.ts';
import { archiveOf } from '../archive.ts';
import { addExamples } from '../examples.ts';
import { translate } from '../exit.ts';
import { listenForInterruption } from '../interruption.ts';
import { storeOption } from '../options.ts';
import { startProgress } from '../progress.ts';
import { settingsOf } from '../settings.ts';
import { notice, oneLine, print, printJson } from '../terminal.ts';
import { newsText, unorderedText } from '../views/news-view.ts';
import { showTaskWarnings } from '../warnings.ts';
import { everyOption } from './every.ts';
import { exitCodeOfResults, isTold, outputLines } from './view.ts';

interface UpdateOptions {
  readonly every?: number;
  readonly force?: true;
}

export function addUpdate(program: Command): void {
  const command = program
    .command('update')
    .summary('import what is new, and publish and push it')
    .description(
      'Imports the new and changed files of every folder, bucket and address that was imported before, with the same options. ' +
        'It publishes and pushes to the same places as before, first what has been hidden and then what is new. ' +
        'A source or an output that has failed fails every update, and any other problem only the first. `minutebook sources` lists what the store remembers.',
    )
    .addOption(storeOption())
    .addOption(everyOption())
    .option('--force', 'publish and push even if nothing has changed')
    .action(run);
  addExamples(command, [
    ['update', 'brings ./minutes-store, its website and its index up to date'],
    ['update --every 6h', 'does so four times a day, until Ctrl-C'],
    ['update --quiet', 'prints only problems, for a scheduled task'],
  ]);
}

async function run(options: UpdateOptions, command: Command): Promise<void> {
  const { signal, exitCode } = listenForInterruption();
  const { json, quiet } = settingsOf(command);
  let [isFirst, told] = [true, ''];
  do {
    try {
      if (options.every && !json && !quiet) print(pc.bold(`${isFirst ? '' : '\n'}${new Date().toLocaleString('sv')}`));
      process.exitCode = await updateOnce(options, command, signal);
      told = '';
    } catch (error) {
      // A mistake in the command shows at once. Later, a store that is away must not end the repetition.
      if (!signal.aborted && isFirst) throw error;
      if (!signal.aborted && told !== String(error)) translate(error, json);
      told = String(error);
    }
    isFirst = false;
    if (options.every) await sleep(options.every, null, { signal }).catch(() => undefined);
  } while (options.every && !signal.aborted);
  // A signal is the normal end of --every.
  if (signal.aborted) process.exitCode = options.every ? 0 : exitCode();
}

async function updateOnce({ force, every }: UpdateOptions, command: Command, signal: AbortSignal): Promise<number> {
  const settings = settingsOf(command);
  const isSilent = settings.json || settings.quiet;
  await using archive = await archiveOf(command);
  let progress: ReturnType<typeof startProgress> | undefined;
  const result = await archive.run(
    'update',
    { force, allowPrivateAddresses: true },
    {
      signal,
      onPlace: ({ place }) => isSilent || !process.stderr.isTTY || notice(pc.dim(`${oneLine(place, 300)} …`)),
      onStart(total) {
        progress = total > 0 ? startProgress(total, { ...settings, quiet: isSilent }, signal, false) : undefined;
      },
      onOutcome: (outcome) => progress?.add(outcome),
      onLeftOut: () => progress?.add(null),
      onProcessed: () => progress?.end(),
    },
  );
  const results = [...result.sources, ...result.outputs];
  const failed = result.sources.filter(({ state }) => state === 'failed').length;
  const changed = result.outputs.filter(
    ({ kind, state, count }) => state === 'updated' && (kind !== 'index' || count > 0),
  );
  showTaskWarnings(result.warnings, settings);
  if (settings.json && every) print(JSON.stringify(result));
  else if (settings.json) printJson(result);
  else if (!settings.quiet)
    print([...outputLines(results), '', newsText(result.news, failed, changed.length)].join('\n'));
  else {
    const told = outputLines(results.filter(({ problems }) => problems.some(isTold)));
    for (const line of [...told, ...result.news.unordered.listed.map(unorderedText)]) notice(line);
  }
  const isDamaged = result.warnings.some(({ code }) => code === 'damaged_source');
  return Math.max(
    exitCodeOfResults(results),
    result.news.unordered.total > 0 ? errorTable.partial.exitCode : 0,
    isDamaged ? errorTable.store_corrupt.exitCode : 0,
  );
}
