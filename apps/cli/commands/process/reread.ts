// `minutebook reread`: reads the poor pages of a store again with the OCR models.

import { type Command, InvalidArgumentError, Option } from 'commander';
import pc from 'picocolors';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { listenForInterruption } from '#apps/cli/interruption.ts';
import { storeOption } from '#apps/cli/options.ts';
import type { Counting } from '#apps/cli/progress/counting.ts';
import { startCounting } from '#apps/cli/progress/counting.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, notice, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { poorPagesText, row } from '#apps/cli/views/report-view.ts';
import type { RereadFile } from '#pipeline/jobs/review/reread.ts';
import type { AutoEngine } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { errorTable } from '#pipeline/system/errors.ts';

interface RereadOptions {
  readonly store: string;
  readonly pages?: number[] | 'all';
  readonly ocrEngine: AutoEngine;
  readonly author?: string;
}

export function addReread(program: Command): void {
  const command = program
    .command('reread')
    .summary('read poor pages again with the OCR models')
    .description(
      'Reads the poor pages of scans again with the OCR models, and updates their records. Corrections, masks and closures keep their effect. ' +
        'The new text is kept in the store, so later commands do not need the models, which `minutebook download-ocr-models` fetches.',
    )
    .argument('[id...]', 'the documents (default: all)')
    .addOption(storeOption())
    .option(
      '--pages <list>',
      'read these pages of one document, such as 2,5, whether or not they are poor; all reads every scanned page of the given documents',
      pagesFrom,
    )
    .addOption(
      new Option('--ocr-engine <name>', 'the engine that reads them')
        .choices(['paddle', 'tesseract.js'])
        .default('paddle'),
    )
    .option('--author <name>', 'name to save the change under (default: your user name)')
    .action(reread);
  addExamples(command, [
    ['reread', 'reads all poor pages in ./minutes-store again'],
    ['reread 47fd6b --pages 2,5', 'reads two pages of one document again'],
  ]);
}

function pagesFrom(list: string): number[] | 'all' {
  if (list === 'all') return list;
  const pages = list.split(',').map(Number);
  if (pages.every((page) => Number.isInteger(page) && page > 0)) return [...new Set(pages)].sort((a, b) => a - b);
  throw new InvalidArgumentError('It must be page numbers, separated by commas, or all.');
}

async function reread(prefixes: string[], options: RereadOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const { signal, exitCode } = listenForInterruption('Stopping. Run the same command again to resume.');
  let counting: Counting | undefined;
  const onStart = (pages: number): Counting['add'] => {
    counting = startCounting(pages, settings, signal, undefined, 'page');
    return counting.add;
  };
  const input = { ids: prefixes, pages: options.pages, engine: options.ocrEngine, author: options.author };
  const {
    files: done,
    chosenFiles,
    left,
  } = await runTask(command, 'reread', input, { signal, onStart }).finally(() => counting?.end());
  const failed = done.filter(({ problem }) => problem !== null);
  if (settings.json) printJson({ files: done, ...left });
  else {
    for (const { name, problem } of failed) notice(`${pc.yellow('warning')} ${oneLine(`${name}: ${problem}`, 600)}`);
    if (!settings.quiet)
      print([summaryText(done, chosenFiles), left && poorPagesText(left)].filter(Boolean).join('\n'));
  }
  process.exitCode = exitCode() ?? (failed.length > 0 ? errorTable.partial.exitCode : 0);
}

function summaryText(done: readonly RereadFile[], chosenFiles: number): string {
  if (chosenFiles === 0)
    return 'No poor page is waiting for the OCR models. With a new version, run `minutebook upgrade` first.';
  const changed = done.filter(({ pages }) => pages.length > 0);
  const count = changed.flatMap(({ pages }) => pages).length;
  const remark = `${count === 1 ? 'page' : 'pages'} of ${counted(changed.length, 'file')}; clear those again that were cleared for publication`;
  return row('read again', count, pc.green, remark) || 'No page was read again.';
}
