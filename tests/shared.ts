// The project's real minutes, for tests that are skipped without them.
import fs from 'node:fs';
import { configuredDataFolder, dataFolder, requireData } from '#evaluation/data-folder.ts';

export const shared = dataFolder();

/** True if all these paths exist. In a folder that MINUTEBOOK_DATA names, a missing one is an error. */
export const whereShared = (...paths: readonly string[]): boolean =>
  paths.every((file) => (configuredDataFolder() ? requireData(file) : fs.existsSync(file)));
