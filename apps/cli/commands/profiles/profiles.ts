// `minutebook profiles`: lists, adds, shows and removes the profiles of a store.

import { isDeepStrictEqual } from 'node:util';
import type { Command } from 'commander';
import { MinutebookError } from '../../../../pipeline/errors.ts';
import { profileJson } from '../../../../pipeline/profiles/offer.ts';
import {
  addProfiles,
  currentProfiles,
  findProfile,
  listProfiles,
  readStoredProfile,
  removeProfile,
} from '../../../../pipeline/profiles/repository.ts';
import { openStore } from '../../../../pipeline/store/objects/address.ts';
import type { Store } from '../../../../pipeline/store/objects/store.ts';
import { currentRecords } from '../../../../pipeline/store/records/repository.ts';
import { profileDigest, profileOfVersion } from '../../../../pipeline/store/records/versions.ts';
import { orCorruption } from '../../../../pipeline/system-errors.ts';
import type { Profile } from '../../../../schemas/learning/profile.ts';
import { addExamples } from '../../examples.ts';
import { storeOption } from '../../options.ts';
import { readOffer } from '../../profile-options.ts';
import { warnOfIgnoredWeights } from '../../profile-upgrade.ts';
import { settingsOf } from '../../settings.ts';
import { notice, oneLine, print, printJson } from '../../terminal.ts';
import { tableText } from '../../views/table-view.ts';
import { withWildcards } from '../../wildcards.ts';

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

function storeOf(command: Command, create = false): Promise<Store> {
  return openStore(command.optsWithGlobals().store, { create });
}

async function list(_options: object, command: Command): Promise<void> {
  const store = await storeOf(command);
  const digests = await Array.fromAsync(currentRecords(store), ({ version }) => profileOfVersion(version));
  const uses = Map.groupBy(digests, (digest) => digest);
  const listed = (await listProfiles(store))
    .map((profile) => ({ ...profile, documents: uses.get(profileDigest(profile.hash))?.length ?? 0 }))
    .filter(({ active, documents }) => active || documents > 0 || command.optsWithGlobals().all);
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
  await warnOfIgnoredWeights(store, settingsOf(command));
}

async function add(files: string[], _options: object, command: Command): Promise<void> {
  const { json, quiet } = settingsOf(command);
  const profiles = (await readOffer({ profile: files }))?.profiles ?? [];
  const store = await storeOf(command, true);
  const added = await addProfiles(store, profiles);
  if (!quiet) await warnOfOverlap(store, profiles);
  if (json) return printJson(added);
  for (const { status, name, hash } of added) print(`${status} ${oneLine(name)} (${profileDigest(hash)})`);
  if (!quiet && added.some(({ status }) => status !== 'unchanged')) print(nextStep);
}

async function warnOfOverlap(store: Store, added: readonly Profile[]): Promise<void> {
  const stored = await orCorruption(currentProfiles(store));
  if (stored instanceof Error) return notice(`${oneLine(stored.message)} Run \`minutebook verify\`.`);
  for (const { name, template } of added) {
    if (template === undefined)
      notice(`"${oneLine(name)}" has no template, so it applies to every document that matches no other profile.`);
    const twin = stored.profiles.find((other) => other.name !== name && isDeepStrictEqual(other.template, template));
    if (twin) notice(`"${oneLine(twin.name)}" matches the same documents as "${oneLine(name)}". Remove one of them.`);
  }
}

async function show(subject: string, _options: object, command: Command): Promise<void> {
  const store = await storeOf(command);
  print(profileJson(await readStoredProfile(store, await findProfile(store, subject))).trimEnd());
}

async function remove(subject: string, _options: object, command: Command): Promise<void> {
  const { json, quiet } = settingsOf(command);
  const store = await storeOf(command);
  const { name, hash, active } = await findProfile(store, subject);
  if (!active) throw new MinutebookError('bad_args', `That version of "${name}" was already replaced or removed.`);
  await removeProfile(store, { name, hash });
  if (json) return printJson({ name, hash, status: 'removed' });
  print(`removed ${oneLine(name)} (${profileDigest(hash)})`);
  if (!quiet) print(nextStep);
}
