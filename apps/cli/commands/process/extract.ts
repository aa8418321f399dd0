// `minutebook extract`: PDFs into JSON files or standard output, without a store.

import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { Command } from 'commander';
import { archiveWithoutStore } from '#apps/cli/archive.ts';
import { addModelOptions, choiceOptions } from '#apps/cli/assist/options.ts';
import { showAssistReport } from '#apps/cli/assist/report.ts';
import { type Delivery, toFolder, toStandardOutput } from '#apps/cli/delivery.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { addInputOptions, type FileOptions, reportOption } from '#apps/cli/intake/join-pages.ts';
import { addReadingOptions } from '#apps/cli/ocr-options.ts';
import { noTaggerOption, strictOption } from '#apps/cli/options.ts';
import { forceProfileOption, profileOption } from '#apps/cli/profile-options.ts';
import { startCounting } from '#apps/cli/progress/counting.ts';
import { displayRun } from '#apps/cli/reported-run.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { printJson } from '#apps/cli/terminal.ts';
import { withWildcards } from '#apps/cli/wildcards.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { localPath } from '../../options.ts';

interface ExtractOptions extends FileOptions {
  readonly out?: string;
  readonly text?: true;
  readonly explain?: true;
  readonly tagger: boolean;
  readonly strict?: true;
}

export function addExtract(program: Command): void {
  const command = program
    .command('extract')
    .summary('convert PDFs to JSON records')
    .description(
      'Converts PDFs to records without a store. With --out, NAME.pdf becomes DIR/NAME.json, or ' +
        'NAME.failure.json if it fails. The input folder structure is kept; several input folders each ' +
        'get a subfolder. Without --out, one PDF is printed as JSON and several as one JSON line each.',
    )
    .argument(
      '<pdf|folder...>',
      'PDFs, scans (TIFF, JPEG, JPEG 2000, PNG), text files, ZIP files or folders (searched recursively)',
      withWildcards,
    )
    .option('--out <dir>', 'output folder', localPath)
    .option('--text', 'also write the canonical text that evidence offsets refer to (needs --out)')
    .option(
      '--explain',
      'explain how each fact was chosen; this goes into NAME.explain.txt, or is printed instead of the record if there is no --out',
    )
    .option('--split', 'write one record per meeting: as JSON lines, or as NAME.json, NAME.meeting-2.json and so on');
  addInputOptions(command)
    .addOption(reportOption())
    .addOption(profileOption())
    .addOption(forceProfileOption())
    .addOption(noTaggerOption());
  addReadingOptions(command).addOption(strictOption()).action(extractPaths);
  addModelOptions(
    command,
    'let this model read the documents',
    ...choiceOptions('all', "print the model's estimated tokens and cost instead of records"),
  );
  addExamples(command, [
    ['extract minutes.pdf', 'prints the record of one PDF'],
    ['extract minutes/ --out records/', 'writes a record for every PDF under minutes/'],
    ['extract minutes/ --profile council.json', 'uses a profile for the minutes that match its template'],
    ['extract minutes.pdf --explain', 'shows which source found each fact, and what was rejected'],
    ['extract scans/ --ocr-languages swe,fin', 'runs OCR in Swedish and Finnish'],
    ['extract minutes/ | jq -r .meeting.date', 'prints the date of every meeting'],
  ]);
}

async function extractPaths(paths: string[], options: ExtractOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const { out, text = false, strict, limit: limits, profile: profiles, ...input } = options;
  if (text && out === undefined) throw new MinutebookError('bad_args', '--text needs --out: it writes a second file.');
  let delivery: Delivery | undefined;
  let lines = false;
  const deliver: Delivery = async (outcome, result) => delivery?.(outcome, result);
  const { hooks, interruption, report } = displayRun({ settings, options, deliver, besideResults: out === undefined });
  await using archive = await archiveWithoutStore(command);
  const extracted = await archive.run(
    'extract',
    { ...input, paths, limits, profiles, answers: out && path.join(out, '.model-answers') },
    {
      ...hooks,
      async onListed(sources) {
        lines = options.split === true || sources.some(({ entry }) => entry) || (await namesSeveral(paths));
        delivery = out === undefined ? toStandardOutput(sources, lines) : toFolder(out, sources, text);
        await hooks.onListed?.(sources);
      },
      onRelisted(sources) {
        if (out === undefined) delivery = toStandardOutput(sources, lines);
      },
      startProgress(total) {
        interruption.listen('Stopping.');
        return startCounting(total, settings, interruption.signal);
      },
    },
  );
  if ('estimate' in extracted) {
    if (settings.json) printJson(extracted.estimate);
    else showAssistReport(extracted.estimate, settings, options);
  }
  process.exitCode = 'estimate' in extracted ? (interruption.exitCode() ?? 0) : report(extracted);
}

/** One file that is named is one document; everything else may be many, however many it turns out to be. */
async function namesSeveral(paths: readonly string[]): Promise<boolean> {
  const [only = ''] = paths;
  return (
    paths.length > 1 ||
    (await stat(only).then(
      (stats) => stats.isDirectory(),
      () => true,
    ))
  );
}
