// Resolves the paths that library callers give, because the host process may have another working folder.

import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isAddress } from '#pipeline/system/local-paths.ts';
import type { ProcessingOptions } from './types.ts';

export function absolutePath(given: unknown): string {
  if (typeof given === 'string' && given !== '') return path.resolve(given);
  if (given instanceof URL && given.protocol === 'file:') return fileURLToPath(given);
  throw new MinutebookError('bad_args', 'A path must be a non-empty string or a file: URL.');
}

/** An address stays as it is, for the host to use or refuse. */
export const outputPath = (given: unknown): string =>
  !(given instanceof URL && given.protocol === 'file:') && isAddress(String(given))
    ? String(given)
    : absolutePath(given);

/** Resolves the paths among `profiles`. The host validates everything else. */
export function withProfilePaths(options: Pick<ProcessingOptions, 'profiles'>): object {
  if (!Array.isArray(options.profiles)) return options;
  const isPath = (given: unknown): boolean => typeof given === 'string' || given instanceof URL;
  return { ...options, profiles: options.profiles.map((given) => (isPath(given) ? absolutePath(given) : given)) };
}
