// `minutebook extract`: PDFs into JSON files or standard output, without a store.

import { stat } from 'node:fs/promises';
import type { Command } from 'commander';
import type { Configuration } from '../../../../pipeline/config/configuration.ts';
import { MinutebookError } from '../../../../pipeline/errors.ts';
import type { MetadataOptions } from '../../../../pipeline/metadata/finding-aid.ts';
import { openFindingAid } from '../../../../pipeline/metadata/open.ts';
import { eachFile } from '../../../../pipeline/run/entries.ts';
import { listSources } from '../../../../pipeline/run/sources.ts';
import { addModelOptions, type ModelOptions, optionalModel } from '../../assist/options.ts';
import { toFolder, toStandardOutput } from '../../delivery.ts';
import { addExamples } from '../../examples.ts';
import { reportOption } from '../../intake/file-report.ts';
import {
  announceFolders,
  type JoinOptions,
  joinPagesOption,
  noTranscriptionsOption,
  textFilesOption,
} from '../../intake/join-pages.ts';
import { dateOrderOption, metadataOption, pathPatternOption } from '../../intake/metadata-options.ts';
import { limitOption } from '../../limit-option.ts';
import { configurationOf, type OcrOptions, ocrEngineOption, ocrLanguagesOption, ocrOption } from '../../ocr-options.ts';
import { noTaggerOption, strictOption } from '../../options.ts';
import { forceProfileOption, type ProfileOptions, profileOption, readOffer } from '../../profile-options.ts';
import { runAndReport } from '../../reported-run.ts';
import { settingsOf } from '../../settings.ts';
import { withWildcards } from '../../wildcards.ts';

interface ExtractOptions extends ModelOptions, OcrOptions, ProfileOptions, MetadataOptions, JoinOptions {
  readonly report?: string;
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
    .option('--out <dir>', 'output folder')
    .option('--text', 'also write the canonical text that evidence offsets refer to (needs --out)')
    .option(
      '--explain',
      "list every source's candidates and scores: in NAME.explain.txt, or without --out instead of the record",
    )
    .option('--split', 'write one record per meeting: as JSON lines, or as NAME.json, NAME.meeting-2.json and so on')
    .addOption(joinPagesOption())
    .addOption(noTranscriptionsOption())
    .addOption(textFilesOption())
    .addOption(metadataOption())
    .addOption(pathPatternOption())
    .addOption(dateOrderOption())
    .addOption(reportOption())
    .addOption(profileOption())
    .addOption(forceProfileOption())
    .addOption(noTaggerOption())
    .addOption(ocrOption())
    .addOption(ocrEngineOption())
    .addOption(ocrLanguagesOption())
    .addOption(limitOption())
    .addOption(strictOption())
    .action(extractPaths);
  addModelOptions(command, 'send every document to this model');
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
  const { out, text = false } = options;
  const configuration = checkedConfiguration(options);
  const aid = await openFindingAid(options);
  const { sources, skipped } = await listSources(paths, null, options);
  const lines = options.split === true || sources.some(({ entry }) => entry) || (await namesSeveral(paths));
  process.exitCode = await runAndReport({
    command: 'extract',
    store: null,
    configuration,
    split: options.split,
    explain: options.explain,
    model: optionalModel(options),
    offer: await readOffer(options),
    settings: settingsOf(command),
    total: sources.length,
    entries: (intake) => eachFile(sources, intake, aid),
    deliver: out === undefined ? toStandardOutput(sources, lines) : toFolder(out, sources, text),
    skipped,
    joined: await announceFolders(sources, settingsOf(command)),
    aid,
    report: options.report === undefined ? undefined : { file: options.report, sources },
    strict: options.strict ?? false,
    besideResults: out === undefined,
  });
}

function checkedConfiguration(options: ExtractOptions): Configuration {
  if (options.text && options.out === undefined)
    throw new MinutebookError('bad_args', '--text needs --out: it writes a second file.');
  return configurationOf(options);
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
