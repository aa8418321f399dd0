// `minutebook remove`: erases documents and everything derived from them.

import type { Command } from 'commander';
import pc from 'picocolors';
import { runTask } from '#apps/cli/archive.ts';
import { catalogueOption } from '#apps/cli/catalogue-access.ts';
import { confirm } from '#apps/cli/confirm.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { warnOfVersion } from '#apps/cli/intake/other-versions.ts';
import { storeOption } from '#apps/cli/options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, notice, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { shownDigits } from '#apps/cli/views/report-view.ts';
import type { RemovalPlan } from '#operations/remove/plan.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

interface RemoveOptions {
  readonly wholeFile?: true;
  readonly keepProfiles?: true;
  readonly keepVersions?: true;
  readonly dryRun?: true;
  readonly yes?: true;
}

export function addRemove(program: Command): void {
  const command = program
    .command('remove')
    .summary('erase documents and everything derived from them')
    .description(
      'Erases the original, records, text, caches, corrections and metadata of each document, its lines in the run ' +
        'logs, its rows in the catalogue, the profiles learned from it, its drafts and the files that it replaced. ' +
        'The change feed gets a deletion. This ' +
        'cannot be undone, so on a terminal it asks first. Repeat the command if it was interrupted.',
    )
    .argument('<id...>', `document ids, or their first 6 or more digits`)
    .addOption(storeOption())
    .addOption(catalogueOption())
    .option('--dry-run', 'only show what would be erased')
    .option('--yes', 'do not ask for confirmation')
    .option('--whole-file', 'confirm that all meetings in the same PDF are removed')
    .option('--keep-profiles', 'keep profiles learned from the documents; they hold names and words from them')
    .option('--keep-versions', 'keep drafts and replaced files, so that one of them counts and is public again')
    .action(remove);
  addExamples(command, [
    ['remove 3fa04c1d9e2b --dry-run', 'shows what would be erased'],
    ['remove 3fa04c1d9e2b --whole-file --yes', 'erases a bound volume without asking'],
  ]);
}

async function remove(ids: string[], options: RemoveOptions, command: Command): Promise<void> {
  const { json, quiet } = settingsOf(command);
  const { dryRun = false, yes = false, wholeFile, keepProfiles, keepVersions } = options;
  let [listing, asks] = ['', false];
  const { files: plans, catalogueCopies: copies } = await runTask(
    command,
    'remove',
    { ids, dryRun, wholeFile, keepProfiles, keepVersions },
    {
      async onPlanned({ files, alreadyRemoved, otherVersions }) {
        for (const id of alreadyRemoved) notice(`${id} has already been removed.`);
        for (const version of otherVersions) warnOfVersion(version, 'removed');
        listing = files.map((plan) => planText(plan, options)).join('\n');
        asks = !dryRun && !yes && files.length > 0 && process.stdin.isTTY;
        if (asks && !(await confirm(listing, 'Erase all of this permanently?')))
          throw new MinutebookError('bad_args', 'Cancelled. Nothing was removed.');
        return asks;
      },
    },
  );
  for (const name of copies)
    notice(
      `${pc.yellow('warning')} ${oneLine(name, 300)} in the store is a copy of the catalogue, and may keep the removed text. Delete it.`,
    );
  const files = counted(plans.length, 'file');
  const total = dryRun ? `Dry run: ${files} would be removed.` : `${files} removed.`;
  if (json) printJson({ dryRun, files: plans, ...(copies.length > 0 && { catalogueCopies: copies }) });
  else if (dryRun || !quiet) print(asks || listing === '' ? total : `${listing}\n${total}`);
}

function planText({ file, name, documents, objects, profiles }: RemovalPlan, { keepProfiles }: RemoveOptions): string {
  const contents = `${counted(documents.length, 'meeting')}, ${counted(objects, 'object')}`;
  const fate = keepProfiles ? 'kept' : 'erased too, unless you add --keep-profiles';
  return [
    `${pc.cyan(file.slice(0, shownDigits))}  ${oneLine(name ?? '', 300)}  ${contents}`,
    ...profiles.map((profile) => `  profile ${oneLine(profile.name)} was learned from it: ${fate}`),
  ].join('\n');
}
