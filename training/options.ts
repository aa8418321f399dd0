// The options that the training and accuracy commands share.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { configuredDataFolder, defaultDataFolder, requireData } from '#evaluation/data-folder.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export interface Folders {
  readonly data: string;
  readonly work: string;
}

export interface Sources {
  /** False without the project's real minutes. */
  readonly data: string | false;
  /** Folders of the user's own labelled minutes. */
  readonly gold: readonly string[];
  readonly work: string;
}

export const defaultWork: string = path.join(packageRoot, 'training', 'work');

/** Gives `Folders`. `--data` comes before MINUTEBOOK_DATA, and that before `fallback`. */
export function commandWithFolders(name: string, fallback: string | false = defaultDataFolder): Command {
  return new Command(name)
    .option('--data <folder>', "folder of the project's real minutes (default: MINUTEBOOK_DATA)")
    .option('--work <folder>', 'folder for cached pages and checkpoints', defaultWork)
    .hook('preAction', (command) => {
      const { data: given } = command.opts<Partial<Sources>>();
      if (typeof given === 'string' && !existsSync(given))
        command.error(`${given} does not exist. Use --data to name the folder of the labelled minutes.`);
      const data = given ?? configuredDataFolder() ?? fallback;
      command.setOptionValue('data', data && requireData(data));
    });
}

/** Gives `Sources`. An unrelated folder at the default place is ignored. */
export function commandWithSources(name: string, fallback: string = defaultDataFolder): Command {
  const add = (folder: string, folders: string[]): string[] => [...folders, folder];
  return commandWithFolders(name, existsSync(path.join(fallback, 'training', 'real')) && fallback)
    .option('--no-data', "do not use the project's real minutes")
    .option('--gold <folder>', 'folder of your own PDFs with gold records (repeatable)', add, []);
}

export function atLeast(min: number): (text: string) => string {
  return (text) => {
    if (/^\d{1,9}$/u.test(text) && Number(text) >= min) return text;
    throw new InvalidArgumentError(`It must be a whole number from ${min}.`);
  };
}

/** Reports bad input without a stack trace. */
export async function runCommand(command: Command): Promise<void> {
  await command.parseAsync().catch((error: unknown) => {
    if (!(error instanceof MinutebookError)) throw error;
    command.error(error.message);
  });
}
