// Finds the project's real minutes, which are not distributed. Only tests, benchmarks and training use them.
import fs from 'node:fs';
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

/** Used if MINUTEBOOK_DATA is not set. It need not exist. */
export const defaultDataFolder: string = path.join(packageRoot, '..', 'shared');

const mainSets = ['training/real', 'validation', 'corpus', 'collections', 'cities'];

/** The folder that MINUTEBOOK_DATA names, if it is set. Throws if the real minutes are not there. */
export function configuredDataFolder(): string | undefined {
  const given = process.env.MINUTEBOOK_DATA;
  if (!given) return undefined;
  // npm runs a script in the package's root, and passes the user's folder in INIT_CWD.
  const folder = path.resolve(process.env.INIT_CWD ?? '.', given);
  if (mainSets.some((set) => fs.existsSync(path.join(folder, set)))) return folder;
  const problem = fs.existsSync(folder) ? `has none of the folders ${mainSets.join(', ')}` : 'does not exist';
  throw new MinutebookError(
    'bad_args',
    `MINUTEBOOK_DATA names ${folder}, which ${problem}. Set it to the folder of the real minutes, or unset it.`,
  );
}

export function dataFolder(): string {
  return configuredDataFolder() ?? defaultDataFolder;
}

/** The absolute path of a file or folder of the real minutes. Throws if it is missing. */
export function requireData(...segments: readonly string[]): string {
  const file = path.resolve(...segments);
  if (fs.existsSync(file)) return file;
  throw new MinutebookError(
    'bad_args',
    `${file} does not exist. This needs the project's real minutes, which are not distributed. If you have them, set MINUTEBOOK_DATA to their folder.`,
  );
}
