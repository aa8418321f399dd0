// The manifest of a site: which files were written, and a key of what they were made from. It quotes no document.
import { existsSync, readFileSync } from 'node:fs';
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isSitePath } from '../paths.ts';

const formatVersion = 1;

const header = z.object({
  formatVersion: z.int(),
  store: z.string().optional(),
  options: z.array(z.string().regex(/^\w{1,20}$/)).default([]),
});

const output = z.object({
  key: z.string(),
  /** Path, size and digest. */
  files: z.array(z.tuple([z.string(), z.int(), z.string()])),
  /** For a PDF: the original's number of each page. */
  pages: z.array(z.int()).optional(),
});

/** Files that are made together. */
export type Output = z.infer<typeof output>;

export interface Manifest {
  /** The id of the store that writes it. */
  readonly store?: string | undefined;
  /** Names of the options that were given. */
  readonly options: readonly string[];
  readonly outputs: readonly Output[];
}

/** Null if there is none. Outputs with a path that no site has are ignored. */
export function readManifest(file: string): Manifest | null {
  if (!existsSync(file)) return null;
  const [first = '', ...lines] = readFileSync(file, 'utf8').trimEnd().split('\n');
  const parse = <Value>(schema: z.ZodType<Value>, line: string): Value => {
    try {
      return schema.parse(JSON.parse(line));
    } catch {
      throw new MinutebookError('bad_args', `${file} is damaged. Publish to a new folder, and delete this one.`);
    }
  };
  const found = parse(header, first);
  if (found.formatVersion > formatVersion)
    throw new MinutebookError('upgrade_required', `${file} was written by a newer minutebook.`);
  const outputs = lines.map((line) => parse(output, line));
  return { ...found, outputs: outputs.filter(({ files }) => files.every(([path]) => isSitePath(path))) };
}

/** One line for each output, sorted, so that the order of writing does not count. */
export function manifestText({ store, options, outputs }: Manifest): string {
  const lines = outputs.map(({ key, files, pages }) => JSON.stringify({ key, files, pages })).sort();
  return `${[JSON.stringify({ formatVersion, store, options }), ...lines].join('\n')}\n`;
}
