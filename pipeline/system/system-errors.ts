// Operating system errors into codes of the error table: by their code, never by their words.
import { MinutebookError } from './errors.ts';

/** No room left: the disk is full, or the user's share of it is used up. */
const noRoom = new Set(['ENOSPC', 'EDQUOT']);

/** The `code` that Node puts on errors of the operating system (`ENOENT` …), or null for any other error. */
export function errnoOf(error: unknown): string | null {
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : null;
}

/** What a failed operation on the store means; errors that already have a code stay as they are. */
export function storeFault(error: unknown, what: string, advice?: string): MinutebookError {
  if (error instanceof MinutebookError) return error;
  const errno = errnoOf(error);
  if (errno === null) return new MinutebookError('internal', `${what} went wrong.`, { cause: error });
  if (noRoom.has(errno)) return new MinutebookError('disk_full', `${what} failed: no space left.`, { cause: error });
  return new MinutebookError('store_unavailable', `${what} failed (${errno}).`, { cause: error, advice });
}

/** The same for a file or folder that a command writes outside the store. Windows locks the files that are open. */
export function outputFault(error: unknown, what: string): MinutebookError {
  return storeFault(
    error,
    what,
    'Close any program that has these files open, check that you may write there, and run the command again.',
  );
}

/** Such a server counts as read-only, so that its records can still be searched and exported. */
export function noConditionalWrites(server: string): MinutebookError {
  return new MinutebookError(
    'store_unavailable',
    `The S3 server of ${server} does not enforce conditional writes (If-None-Match), so concurrent writers would overwrite each other. Upgrade it (MinIO 2025.01 and SeaweedFS 4.18 work), or use a folder store.`,
    { cause: Object.assign(new Error('Writing is unsafe.'), { code: 'EROFS' }) },
  );
}

/** Codes with which a file system or an S3 server refuses a write. */
const writeRefused = new Set(['EROFS', 'EACCES', 'EPERM', 'AccessDenied']);

/** True if a write failed because this user may only read the store. */
export function isReadOnly(error: unknown): boolean {
  return writeRefused.has(errnoOf(error instanceof MinutebookError ? error.cause : error) ?? '');
}

export function isCorruption(error: unknown): error is MinutebookError {
  return error instanceof MinutebookError && error.code === 'store_corrupt';
}

/** Returns a `store_corrupt` error instead of throwing it. Other errors are thrown. */
export async function orCorruption<Value>(reading: Promise<Value>): Promise<Value | MinutebookError> {
  try {
    return await reading;
  } catch (error) {
    if (isCorruption(error)) return error;
    throw error;
  }
}

/** Rethrows any other error. A server on a read-only store still serves its records. */
export function ignoreReadOnly(error: unknown): void {
  if (!isReadOnly(error)) throw error;
}
