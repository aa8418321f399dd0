// Locates the sample minutes that come with the package.
import { glob, readFile } from 'node:fs/promises';
import path from 'node:path';
import { zipSync } from 'fflate';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

/** Has one folder per sample. */
export const samplesFolder: string = path.join(packageRoot, 'fixtures', 'golden');

export async function sampleFiles(): Promise<string[]> {
  const files = await Array.fromAsync(glob('*/source.pdf', { cwd: samplesFolder }));
  if (files.length === 0) throw new MinutebookError('bad_args', `There are no sample minutes in ${samplesFolder}.`);
  return files.sort().map((file) => path.join(samplesFolder, file));
}

/** A handwritten minute book with its transcription, packed as it would be uploaded. */
export async function sampleBook(): Promise<File> {
  const folder = path.join(packageRoot, 'fixtures', 'minute-book', 'export');
  const entries = await Array.fromAsync(glob('**/*.{jpg,xml}', { cwd: folder }), async (file) => [
    `skarreholt-1923/${file.replaceAll(path.sep, '/')}`,
    await readFile(path.join(folder, file)),
  ]);
  return new File([zipSync(Object.fromEntries(entries), { level: 0 })], 'minute-book.zip');
}
