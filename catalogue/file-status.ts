// Detects whether a file is missing, is a catalogue, or belongs to another program.
import { open } from 'node:fs/promises';
import { errnoOf, storeFault } from '#pipeline/system/system-errors.ts';
import { applicationId } from './database.ts';

/** `foreign` is another program's database, and `unknown` is no database at all. */
export type FileStatus = 'missing' | 'catalogue' | 'foreign' | 'unknown';

/** The SQLite file header: https://www.sqlite.org/fileformat.html. */
const magic = 'SQLite format 3\0';
const headBytes = 100;
const applicationIdAt = 68;

/** Reads the header. An empty file counts as missing. Read errors go through `storeFault`. */
export async function statusOfFile(file: string): Promise<FileStatus> {
  try {
    const handle = await open(file);
    const { buffer, bytesRead } = await handle
      .read({ buffer: Buffer.alloc(headBytes), position: 0 })
      .finally(() => handle.close());
    if (bytesRead === 0) return 'missing';
    const isSqlite = bytesRead === headBytes && buffer.toString('latin1', 0, magic.length) === magic;
    if (!isSqlite) return 'unknown';
    return buffer.readUInt32BE(applicationIdAt) === applicationId ? 'catalogue' : 'foreign';
  } catch (error) {
    if (errnoOf(error) === 'ENOENT') return 'missing';
    throw storeFault(error, `Opening the catalogue ${file}`);
  }
}
