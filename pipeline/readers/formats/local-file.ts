// Gives a source a path on this machine: unpacks it from its ZIP file, or copies it if its name is not UTF-8.
import { copyFile } from 'node:fs/promises';
import * as z from 'zod';
import type { Converter } from './converter.ts';
import type { Source } from './source.ts';

export async function localFile(
  { path, file, entry }: Source,
  converter: Converter,
  { maxBytes }: { readonly maxBytes: number },
): Promise<string> {
  if (file === undefined) return path;
  const output = converter.temporaryFile();
  if (entry === undefined) await copyFile(file, output);
  else await converter.run(file, { kind: 'unzip', entry, output, maxBytes }, z.undefined());
  return output;
}
