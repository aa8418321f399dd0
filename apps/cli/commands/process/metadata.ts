// `minutebook metadata`: supplies metadata for documents that are in a store already.

import { type Command, InvalidArgumentError } from 'commander';
import pc from 'picocolors';
import { runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { dateOrderOption, metadataText, pathPatternOption, showWarnings } from '#apps/cli/intake/metadata-options.ts';
import { warnOfVersion } from '#apps/cli/intake/other-versions.ts';
import { storeOption } from '#apps/cli/options.ts';
import { type Settings, settingsOf } from '#apps/cli/settings.ts';
import { counted, notice, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { suppliedLines } from '#apps/cli/views/record-view.ts';
import type { MetadataUpdate } from '#pipeline/jobs/review/metadata.ts';
import type { MetadataOptions } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import type { Cell } from '#pipeline/stages/edits/metadata/values.ts';
import { errorTable, MinutebookError } from '#pipeline/system/errors.ts';

interface Options extends MetadataOptions {
  readonly store: string;
  readonly id?: string;
  readonly set?: Cell[];
  readonly unset?: string[];
  readonly replace?: true;
  readonly dryRun?: true;
}

export function addMetadata(program: Command): void {
  const command = program
    .command('metadata')
    .summary('supply metadata for imported documents')
    .description(
      'Applies a sheet, a path pattern or single values to the files in a store, and updates their records without ' +
        'repeating OCR. Files are matched by the paths that they were imported from. It is safe to repeat the command.',
    )
    .argument('[sheet]', 'CSV or XLSX file with a row per file')
    .addOption(storeOption())
    .addOption(pathPatternOption())
    .addOption(dateOrderOption())
    .option('--id <id>', 'only the file of this document; the start of its id is enough')
    .option('--set <column=value>', 'supply one value (repeatable; needs --id)', addCell)
    .option('--unset <column...>', 'remove these values (needs --id)')
    .option('--replace', 'drop the earlier metadata of the matched files, including restrictions')
    .option('--dry-run', 'show what would change')
    .action(supplyMetadata);
  addExamples(command, [
    ['metadata finding-aid.xlsx --dry-run', 'shows how the sheet is read and which rows match no file'],
    ['metadata --path-pattern "{organization}/{body}/{year}/*"', 'takes organisation, body and year from the folders'],
    ['metadata --id 1f2e3d4c --set access=open --set shelfMark=A-12', 'lifts a restriction and sets a shelf mark'],
    ['metadata --id 1f2e3d4c --replace', 'removes the metadata of one file'],
  ]);
}

function addCell(text: string, cells: Cell[] = []): Cell[] {
  const at = text.indexOf('=');
  if (at < 1 || at === text.length - 1)
    throw new InvalidArgumentError('Write it as COLUMN=VALUE. To remove values, use --unset.');
  return [...cells, [text.slice(0, at), text.slice(at + 1)]];
}

async function supplyMetadata(sheet: string | undefined, options: Options, command: Command): Promise<void> {
  const { id, set, unset, replace, pathPattern, dateOrder, dryRun } = options;
  const settings = settingsOf(command);
  if (set && !id) throw new MinutebookError('bad_args', '--set needs --id. For many files, use a sheet.');
  if (unset && !id) throw new MinutebookError('bad_args', '--unset needs --id.');
  if ((sheet ?? pathPattern) === undefined && !(id && (set || unset || replace)))
    throw new MinutebookError('bad_args', 'Give a sheet, --path-pattern, or --id with --set.');
  const input = { sheet, pathPattern, dateOrder, id, set, unset, replace, dryRun };
  const { scope, openVersions, ...update } = await runTask(command, 'supplyMetadata', input);
  if (scope) notice(`${pc.yellow('warning')} ${oneLine(scope, 600)}`);
  show(update, options, settings);
  for (const version of openVersions) warnOfVersion(version, 'restricted');
  process.exitCode = Math.max(
    update.matched === 0 ? 1 : 0,
    ...update.failed.map(({ code }) => errorTable[code].exitCode),
  );
}

function show(update: MetadataUpdate, { dryRun }: Options, { json, quiet }: Settings): void {
  if (json) printJson(update);
  else if (!quiet) {
    for (const { path, supplied } of dryRun ? update.changed : [])
      print([pc.bold(oneLine(path, 300)), ...suppliedLines(supplied)].join('\n  '));
    print(`${metadataText(update)}\n${counted(update.changed.length, 'file')} ${dryRun ? 'would change' : 'changed'}.`);
  }
  showWarnings(update);
  for (const { path, message } of update.failed)
    notice(`${pc.red('error')} ${oneLine(path)} keeps its old record: ${oneLine(message, 300)}`);
}
