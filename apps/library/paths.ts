// Resolves the paths that library callers give, because the host process may have another working folder.
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { MinutebookError } from '../../pipeline/errors.ts';

export function absolutePath(given: unknown): string {
  if (typeof given === 'string' && given !== '') return path.resolve(given);
  if (given instanceof URL && given.protocol === 'file:') return fileURLToPath(given);
  throw new MinutebookError('bad_args', 'A path must be a non-empty string or a file: URL.');
}
