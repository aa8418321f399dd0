// Opens the Archive for a command, and reports on standard error what it does by itself.
import type { Command } from 'commander';
import pc from 'picocolors';
import type { Archive } from '#operations/archive/archive.ts';
import type { TimedUpdate } from '#operations/archive/context.ts';
import type { ArchiveOptions } from '#operations/archive/options.ts';
import type { HooksOf, InputOf, ResultOf, TaskName } from '#operations/tasks/registry.ts';
import { dueText } from '#operations/upgrade/due.ts';
import { failIfLacking, rereadingProgress } from './lacking.ts';
import { inheritanceLines } from './masks/inheritance.ts';
import { withCatalogueProgress } from './progress/catalogue-progress.ts';
import { settingsOf } from './settings.ts';
import { counted, notice, notices, printable } from './terminal.ts';
import { showTaskWarnings } from './warnings.ts';

interface StoreOptions {
  readonly store: string;
  readonly catalogue?: string | undefined;
  /** False after `--no-update`. */
  readonly update?: boolean | undefined;
}

/** Takes `--store`, `--catalogue`, `--no-update` and `--jobs` from the command. Use it with `await using`. */
export async function archiveOf(command: Command, own: Omit<ArchiveOptions, 'store'> = {}): Promise<Archive> {
  const { openArchive } = await import('#operations/archive/archive.ts');
  const { store, catalogue, update } = command.optsWithGlobals<StoreOptions>();
  const settings = settingsOf(command);
  let told: string | undefined;
  return openArchive({
    store,
    catalogue,
    update: update === false ? 'never' : 'once',
    jobs: settings.jobs,
    watchUpdate: (run) => withCatalogueProgress(settings, run),
    onUpdated: (updated) => settings.quiet || tellUpdate(updated),
    onWarnings: (warnings) => showTaskWarnings(warnings, settings),
    onInherited: (inheritance) => notices(inheritanceLines(inheritance)),
    onUpgradeDue: settings.quiet || settings.json ? undefined : () => notice(pc.yellow(dueText)),
    onReadAgain: rereadingProgress(settings),
    onLacking(lacking) {
      // `push --follow` checks again and again.
      if (told !== JSON.stringify(lacking)) failIfLacking(lacking, settings);
      told = JSON.stringify(lacking);
    },
    ...own,
  });
}

/** For a command that opens the store in another way, and reports its faults itself. */
export async function tellIfUpgradeDue(command: Command): Promise<void> {
  const archive = await archiveOf(command).catch(() => undefined);
  await archive?.close();
}

/** For an edit, which is always checked against a current catalogue. */
export function runEdit<Name extends TaskName>(
  command: Command,
  name: Name,
  input: InputOf<Name>,
): Promise<ResultOf<Name>> {
  for (let each: Command | null = command; each; each = each.parent) each.setOptionValue('update', true);
  return runTask(command, name, input);
}

export async function archiveWithoutStore(command: Command): Promise<Archive> {
  const { openArchiveWithoutStore } = await import('#operations/archive/archive.ts');
  const settings = settingsOf(command);
  return openArchiveWithoutStore({
    jobs: settings.jobs,
    onWarnings: (warnings) => showTaskWarnings(warnings, settings),
  });
}

/** For a command that needs one task. */
export async function runTask<Name extends TaskName>(
  command: Command,
  name: Name,
  input: InputOf<Name>,
  hooks?: HooksOf<Name> & { readonly signal?: AbortSignal },
): Promise<ResultOf<Name>> {
  await using archive = await archiveOf(command);
  return await archive.run(name, input, hooks);
}

export function tellUpdate({ file, built, added, changed, removed, seconds }: TimedUpdate): void {
  const parts = Object.entries({ added, changed, removed }).filter(([, count]) => count > 0);
  if (parts.length === 0) return;
  const what = parts.map(([change, count]) => `${counted(count, 'document')} ${change}`).join(', ');
  notice(pc.dim(`Catalogue ${printable(file)} ${built ? 'built' : 'updated'}: ${what} in ${seconds.toFixed(1)} s.`));
}
