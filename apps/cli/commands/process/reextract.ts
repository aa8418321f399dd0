// `minutebook reextract`: extracts stored documents again and shows how their facts change.

import type { Command } from 'commander';
import pc from 'picocolors';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { exitCodeOf, tell } from '#apps/cli/exit.ts';
import { listenForInterruption } from '#apps/cli/interruption.ts';
import { showLostApprovals } from '#apps/cli/lost-approvals.ts';
import { addReadingOptions, type OcrOptions, withoutDefaults } from '#apps/cli/ocr-options.ts';
import { noSplitOption } from '#apps/cli/options.ts';
import { startCounting } from '#apps/cli/progress/counting.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, print, printJson } from '#apps/cli/terminal.ts';
import { changesText, differencesText } from '#apps/cli/views/differences-view.ts';
import { showTaskWarnings } from '#apps/cli/warnings.ts';
import { whereColumns } from '#exports/selection/where.ts';
import type { ResultOf } from '#operations/tasks/registry.ts';
import { errorTable } from '#pipeline/system/errors.ts';

interface ReextractOptions extends CatalogueOptions, OcrOptions {
  readonly where: string;
  readonly apply?: true;
}

export function addReextract(program: Command): void {
  const command = program
    .command('reextract')
    .summary('extract stored documents again and show what changes')
    .description(
      'Finds the records that were made with another version of minutebook, another profile or other options than those given here. A file keeps the options that are not given. It extracts those documents again, and shows how their ' +
        'facts change. Cached pages and OCR are reused where valid. With --apply the new records become current, and ' +
        `the old ones stay in the store. --where is an SQL condition on ${Object.keys(whereColumns).join(', ')}.`,
    )
    .option('--where <condition>', 'select documents by an SQL condition', 'true')
    .option('--apply', 'store the new records and make them current')
    .option('--split', 'divide a file that was imported with --no-split')
    .addOption(noSplitOption());
  addReadingOptions(command);
  addCatalogueOptions(command).action(reextractDocuments);
  addExamples(command, [
    [
      "reextract --where \"grade = 'poor' and language = 'da'\"",
      'shows what would change in Danish documents read poorly',
    ],
    [
      "reextract --where \"body like '%council%' and date >= '2020-01-01'\" --apply",
      'stores new records for the matching documents',
    ],
    ['reextract --where "failure = \'reader_timeout\'" --json', 'reports what would change as JSON'],
  ]);
}

async function reextractDocuments(options: ReextractOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const { json, quiet } = settings;
  const { store, catalogue, update, limit: limits, ...input } = options;
  const { signal, exitCode } = listenForInterruption();
  const { report, stop, outcomes, warnings } = await runTask(
    command,
    'reextract',
    { ...input, ...withoutDefaults(command), limits, keepResults: json },
    {
      signal,
      startProgress: (total) => startCounting(total, settings, signal),
      onDocument(done) {
        const text = json || quiet ? '' : differencesText(done);
        if (text !== '') print(text);
      },
    },
  );
  showTaskWarnings(warnings, settings);
  if (json) printJson(report);
  else if (!quiet) print(summaryText(report));
  showLostApprovals(report.lostApprovals);
  if (stop !== null) tell(stop, json);
  const stopCode = stop && errorTable[stop.code].exitCode;
  process.exitCode = exitCode() ?? stopCode ?? exitCodeOf(outcomes, false);
}

function summaryText(report: ResultOf<'reextract'>['report']): string {
  const { applied, upToDate, documents, unchanged, failed, changes } = report;
  return [
    `${counted(documents, 'document')} extracted again: ${counted(unchanged, 'document')} with the same facts, ${counted(failed, 'failure')}; ` +
      `${counted(upToDate, 'document')} already up to date.`,
    ...Object.entries(changes).map(([kind, numbers]) => `  ${kind.padEnd(12)}${pc.dim(changesText(numbers))}`),
    applied || documents === 0 ? '' : 'This was a preview. Add --apply to store the new records.',
  ]
    .filter((line) => line !== '')
    .join('\n');
}
