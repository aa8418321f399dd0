// `npm run train:boundaries`: trains the model that splits volumes, or with `--score` measures the installed one.
import os from 'node:os';
import { openPageReader } from '#evaluation/read-pages.ts';
import { portableConfiguration } from '#pipeline/system/config/configuration.ts';
import { commandWithFolders, type Folders, runCommand } from '../options.ts';
import { volumeAccuracy } from './accuracy.ts';
import { trainBoundaries } from './train.ts';

await runCommand(
  commandWithFolders('npm run train:boundaries --')
    .option('--score', 'train nothing, and score the archive volumes')
    .action(async (options: Folders & { score?: true }) => {
      const reader = await openPageReader(portableConfiguration, os.availableParallelism());
      console.log(await (options.score ? volumeAccuracy : trainBoundaries)(options, reader).finally(reader.close));
    }),
);
