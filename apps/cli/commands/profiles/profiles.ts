// `minutebook profiles`: lists, adds, shows and removes the profiles of a store.

import type { Command } from 'commander';
import { archiveOf, runTask } from '#apps/cli/archive.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { storeOption } from '#apps/cli/options.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { tableText } from '#apps/cli/views/table-view.ts';
import { showTaskWarnings } from '#apps/cli/warnings.ts';
import { withWildcards } from '#apps/cli/wildcards.ts';
import { profileJson } from '#pipeline/stages/profiles/offer.ts';
import { profileDigest } from '#pipeline/store/records/versions.ts';

const nextStep = 'Existing records are unchanged. `minutebook reextract` previews the effect, and --apply stores it.';

export function addProfilesCommand(program: Command): void {
  const command = program
    .command('profiles')
    .summary("manage a store's profiles")
    .description(
      'Manages the profiles of a store. Each document is read with the profile that fits its template, if there is one. ' +
        'To update the stored records after a change, run `minutebook reextract --apply`.',
    )
    .addOption(storeOption())
    .option('--all', 'with list: include replaced and removed profiles that no current record uses');
  command.command('list').description('list profiles and count their records').action(list);
  command
    .command('add')
    .argument('<file...>', 'profile files', withWildcards)
    .description('add profiles, replacing those of the same name')
    .action(add);
  command.command('show <name|hash>').description('print a profile as JSON').action(show);
  command.command('remove <name|hash>').description('stop using a profile').action(remove);
  addExamples(command, [
    ['profiles add council.json', 'adds or updates a profile in ./minutes-store'],
    ['profiles list --all', 'lists every version of every profile'],
    ['profiles show 3fa9c1d2 > earlier.json', 'saves an earlier version, which can be added again'],
  ]);
}

async function list(_options: object, command: Command): Promise<void> {
  const { profiles: listed, warnings } = await runTask(command, 'listProfiles', { all: command.optsWithGlobals().all });
  if (settingsOf(command).json) return printJson(listed);
  if (listed.length === 0) return print('No profiles. Add one with `minutebook profiles add FILE`.');
  const rows = listed.map((one) => [
    one.name,
    profileDigest(one.hash),
    one.active ? 'active' : 'inactive',
    one.documents,
  ]);
  print(tableText(['name', 'hash', 'status', 'documents'], rows));
  if (listed.some(({ active, documents }) => !active && documents > 0))
    print('\nSome records still use an inactive profile. `minutebook reextract --apply` updates them.');
  showTaskWarnings(warnings, settingsOf(command));
}

async function add(files: string[], _options: object, command: Command): Promise<void> {
  const { json, quiet } = settingsOf(command);
  await using archive = await archiveOf(command, { create: 'later' });
  const { added, warnings } = await archive.run('addProfiles', { profiles: files });
  showTaskWarnings(warnings, settingsOf(command));
  if (json) return printJson(added);
  for (const { status, name, hash } of added) print(`${status} ${oneLine(name)} (${profileDigest(hash)})`);
  if (!quiet && added.some(({ status }) => status !== 'unchanged')) print(nextStep);
}

async function show(name: string, _options: object, command: Command): Promise<void> {
  print(profileJson(await runTask(command, 'profile', { name })).trimEnd());
}

async function remove(subject: string, _options: object, command: Command): Promise<void> {
  const { json, quiet } = settingsOf(command);
  const { name, hash } = await runTask(command, 'removeProfile', { name: subject });
  if (json) return printJson({ name, hash, status: 'removed' });
  print(`removed ${oneLine(name)} (${profileDigest(hash)})`);
  if (!quiet) print(nextStep);
}
