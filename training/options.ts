// The options that the training and accuracy commands share.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { Command } from 'commander';
import { packageRoot } from '../pipeline/config/installation.ts';

export interface Folders {
  readonly data: string;
  readonly work: string;
}

export function commandWithFolders(name: string): Command {
  return new Command(name)
    .option('--data <folder>', 'folder of the labelled real minutes', path.join(packageRoot, '..', 'shared'))
    .option('--work <folder>', 'folder for cached pages and checkpoints', path.join(packageRoot, 'training', 'work'))
    .hook('preAction', (command) => {
      const { data } = command.opts<Folders>();
      if (!existsSync(data))
        command.error(`${data} does not exist. Use --data to name the folder of the labelled minutes.`);
    });
}
