// The options that the training and accuracy commands share.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import { packageRoot } from '../pipeline/config/installation.ts';
import { MinutebookError } from '../pipeline/errors.ts';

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

const sharedFolder = path.join(packageRoot, '..', 'shared');

/** Gives `Folders`. */
export function commandWithFolders(name: string, defaultData: string | false = sharedFolder): Command {
  return new Command(name)
    .option('--data <folder>', "folder of the project's real minutes", defaultData)
    .option('--work <folder>', 'folder for cached pages and checkpoints', path.join(packageRoot, 'training', 'work'))
    .hook('preAction', (command) => {
      const { data } = command.opts<Sources>();
      if (data !== false && !existsSync(data))
        command.error(`${data} does not exist. Use --data to name the folder of the labelled minutes.`);
    });
}

/** Gives `Sources`. Another folder that happens to be called `shared` is ignored. */
export function commandWithSources(name: string, shared: string = sharedFolder): Command {
  const add = (folder: string, folders: string[]): string[] => [...folders, folder];
  return commandWithFolders(name, existsSync(path.join(shared, 'training', 'real')) && shared)
    .option('--no-data', "do not use the project's real minutes")
    .option('--gold <folder>', 'folder of your own PDFs with gold records (repeatable)', add, []);
}

/** Reports bad input without a stack trace. */
export async function runCommand(command: Command): Promise<void> {
  await command.parseAsync().catch((error: unknown) => {
    if (!(error instanceof MinutebookError)) throw error;
    command.error(error.message);
  });
}
