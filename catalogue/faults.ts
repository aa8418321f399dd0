// Maps SQLite errors to minutebook's error codes.
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ErrorCode } from '#schemas/failure.ts';

/** Primary result codes of SQLite: https://www.sqlite.org/rescode.html. */
const codes: ReadonlyMap<number, readonly [code: ErrorCode, what: string]> = new Map([
  [5, ['store_unavailable', 'another program is writing to it']],
  [6, ['store_unavailable', 'another program is writing to it']],
  [8, ['store_unavailable', 'it cannot be written']],
  [10, ['store_unavailable', 'the disk reported an I/O error']],
  [11, ['store_corrupt', 'its content is damaged; `minutebook catalogue --rebuild` rebuilds it']],
  [13, ['disk_full', 'the disk is full']],
  [14, ['store_unavailable', 'it cannot be opened']],
  [26, ['store_corrupt', 'it is not an SQLite file']],
]);

/** The primary result code of an SQLite error, or null for any other error. */
function resultCode(error: unknown): number | null {
  if (!(error instanceof Error) || !('errcode' in error) || typeof error.errcode !== 'number') return null;
  return error.errcode & 0xff;
}

/** True if another connection holds the lock. */
export function isBusy(error: unknown): boolean {
  return resultCode(error) === 5;
}

/** Translates locking, disk and corruption errors. Others are returned unchanged. */
export function catalogueFault(error: unknown, file: string): unknown {
  const known = codes.get(resultCode(error) ?? 0);
  if (known === undefined) return error;
  return new MinutebookError(known[0], `The catalogue ${file} cannot be used: ${known[1]}.`, { cause: error });
}
