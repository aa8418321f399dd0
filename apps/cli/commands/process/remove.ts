// `minutebook remove`: erases documents and everything derived from them.

import { createInterface } from 'node:readline/promises';
import type { Command } from 'commander';
import pc from 'picocolors';
import { catalogueCopies } from '../../../../catalogue/purge.ts';
import { planRemoval, type RemovalPlan, wasRemoved } from '../../../../operations/remove/plan.ts';
import { type RemovalOptions, removeFiles } from '../../../../operations/remove/remove.ts';
import { cataloguedVersions } from '../../../../operations/tasks/subjects/catalogued-versions.ts';
import { MinutebookError } from '../../../../pipeline/errors.ts';
import { openStore } from '../../../../pipeline/store/objects/address.ts';
import type { Store } from '../../../../pipeline/store/objects/store.ts';
import { catalogueOption } from '../../catalogue-access.ts';
import { addExamples } from '../../examples.ts';
import { warnOfVersion } from '../../intake/other-versions.ts';
import { boundaryOf } from '../../masks/inheritance.ts';
import { storeOption } from '../../options.ts';
import { settingsOf } from '../../settings.ts';
import { counted, notice, oneLine, print, printJson } from '../../terminal.ts';
import { shownDigits } from '../../views/report-view.ts';

interface RemoveOptions extends RemovalOptions {
  readonly store: string;
  readonly dryRun?: true;
  readonly yes?: true;
}

/** A shorter prefix is too easily a typing error that matches another document. */
const minDigits = 6;

export function addRemove(program: Command): void {
  const command = program
    .command('remove')
    .summary('erase documents and everything derived from them')
    .description(
      'Erases the original, records, text, caches, corrections and metadata of each document, its lines in the run ' +
        'logs, its rows in the catalogue and the profiles learned from it. The change feed gets a deletion. This ' +
        'cannot be undone, so on a terminal it asks first. Repeat the command if it was interrupted.',
    )
    .argument('<id...>', `document ids, or their first ${minDigits} or more digits`)
    .addOption(storeOption())
    .addOption(catalogueOption())
    .option('--dry-run', 'only show what would be erased')
    .option('--yes', 'do not ask for confirmation')
    .option('--whole-file', 'confirm that all meetings in the same PDF are removed')
    .option('--keep-profiles', 'keep profiles learned from the documents; they hold names and words from them')
    .action(remove);
  addExamples(command, [
    ['remove 3fa04c1d9e2b --dry-run', 'shows what would be erased'],
    ['remove 3fa04c1d9e2b --whole-file --yes', 'erases a bound volume without asking'],
  ]);
}

async function remove(ids: string[], options: RemoveOptions, command: Command): Promise<void> {
  const { json, quiet } = settingsOf(command);
  const { dryRun = false, yes = false } = options;
  const store = await openStore(options.store, { create: false });
  const plans = await plansFor(store, ids);
  const listing = plans.map((plan) => planText(plan, options)).join('\n');
  const fileIds = plans.map(({ file }) => file);
  for (const version of await cataloguedVersions(store, fileIds, options.catalogue)) warnOfVersion(version, 'removed');
  const asks = !dryRun && !yes && plans.length > 0 && process.stdin.isTTY;
  if (asks && !(await confirm(listing))) throw new MinutebookError('bad_args', 'Cancelled. Nothing was removed.');
  const protect = boundaryOf(store, settingsOf(command), options.catalogue);
  if (!dryRun) await removeFiles(store, plans, { ...options, wholeFile: options.wholeFile || asks }, protect);
  const copies = await catalogueCopies(store, options.catalogue);
  for (const name of copies)
    notice(
      `${pc.yellow('warning')} ${oneLine(name, 300)} in the store is a copy of the catalogue, and may keep the removed text. Delete it.`,
    );
  const files = counted(plans.length, 'file');
  const total = dryRun ? `Dry run: ${files} would be removed.` : `${files} removed.`;
  if (json) printJson({ dryRun, files: plans, ...(copies.length > 0 && { catalogueCopies: copies }) });
  else if (dryRun || !quiet) print(asks || listing === '' ? total : `${listing}\n${total}`);
}

async function plansFor(store: Store, ids: readonly string[]): Promise<RemovalPlan[]> {
  const plans = new Map<string, RemovalPlan>();
  for (const id of ids) {
    if (id.length < minDigits) throw new MinutebookError('bad_args', `Give at least ${minDigits} digits of each id.`);
    const plan = await planRemoval(store, id);
    if (plan !== null) plans.set(plan.file, plan);
    else if (await wasRemoved(store, id)) notice(`${id} has already been removed.`);
    else throw new MinutebookError('bad_args', `No document in ${store.place} has an id that starts with ${id}.`);
  }
  return [...plans.values()];
}

function planText({ file, name, documents, objects, profiles }: RemovalPlan, { keepProfiles }: RemoveOptions): string {
  const contents = `${counted(documents.length, 'meeting')}, ${counted(objects, 'object')}`;
  const fate = keepProfiles ? 'kept' : 'erased too, unless you add --keep-profiles';
  return [
    `${pc.cyan(file.slice(0, shownDigits))}  ${oneLine(name ?? '', 300)}  ${contents}`,
    ...profiles.map((profile) => `  profile ${oneLine(profile.name)} was learned from it: ${fate}`),
  ].join('\n');
}

async function confirm(listing: string): Promise<boolean> {
  notice(listing);
  using terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question('Erase all of this permanently? [y/N] ').catch(() => 'no');
  return /^y(?:es)?$/i.test(answer.trim());
}
