// Locates the sample minutes that come with the package.
import { glob } from 'node:fs/promises';
import path from 'node:path';
import { packageRoot } from '../../pipeline/config/installation.ts';
import { MinutebookError } from '../../pipeline/errors.ts';

/** Has one folder per sample. */
export const samplesFolder: string = path.join(packageRoot, 'fixtures', 'golden');

export async function sampleFiles(): Promise<string[]> {
  const files = await Array.fromAsync(glob('*/source.pdf', { cwd: samplesFolder }));
  if (files.length === 0) throw new MinutebookError('bad_args', `There are no sample minutes in ${samplesFolder}.`);
  return files.sort().map((file) => path.join(samplesFolder, file));
}
