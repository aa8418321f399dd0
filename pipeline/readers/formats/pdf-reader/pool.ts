// Reads PDFs into page models in a pool of sandboxed processes.

import { open } from 'node:fs/promises';
import path from 'node:path';
import { documentFaults } from '#pipeline/readers/pdf/messages.ts';
import { readCall } from '#pipeline/readers/pdf/read-call.ts';
import { readerFlags } from '#pipeline/system/config/compiler-flags.ts';
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { pagesPerTimeLimit, type ReadLimits, readLimits } from '#pipeline/system/limits.ts';
import { openSandboxPool } from '#pipeline/system/processes/sandbox/sandbox-pool.ts';
import type { Companions, ReadDocument } from '#schemas/pages.ts';
import { notPdfError, typesetStart } from '../formats.ts';

export interface ReaderPool {
  /**
   * Reads the PDF at `source`. Rejects with a `MinutebookError`: `bad_args` (no such file), `not_pdf`, `encrypted`,
   * `malformed`, `unsupported` or `limit` at once; `reader_timeout`, `reader_memory` or `reader_crash` after one more
   * try in a fresh process. A document whose `info.pageCount` exceeds its `pages.length` was cut at a limit. When
   * `signal` is aborted, rejects with its reason, and the process that reads is gone.
   */
  read(source: string, signal?: AbortSignal, companions?: Companions): Promise<ReadDocument>;
  /** Ends every process, at work or not. No process is left when it resolves. */
  close(): Promise<void>;
}

export interface ReaderPoolOptions {
  /** How many documents are read at the same time. */
  readonly size: number;
  /** Limits that differ from `readLimits`. */
  readonly limits?: Partial<ReadLimits>;
  /** For tests: another program than our reader. */
  readonly program?: string;
}

/** Starts `size` reader processes. */
export async function openReaderPool({ size, program, ...options }: ReaderPoolOptions): Promise<ReaderPool> {
  const limits = { ...readLimits, ...options.limits };
  const pool = await openSandboxPool({
    size,
    label: 'PDF reader',
    program: program ?? programPath('pdf-reader'),
    folderPrefix: 'minutebook-read-',
    limits: { ...limits, totalSeconds: limits.totalSeconds * Math.ceil(limits.pages / pagesPerTimeLimit) },
    output: limits,
    errorCodes: documentFaults,
    maxRequests: 200,
    // On ordinary documents a reader holds a third of its limit.
    outOfMemoryShare: 0.45,
    v8Options: readerFlags(limits.heapMebibytes),
  });
  await pool.warmUp();
  return {
    async read(source, signal, companions) {
      const file = path.resolve(source);
      signal?.throwIfAborted();
      const start = await checkFile(file, limits);
      // A text's attached file is parsed before its first page, in one step.
      const stallSeconds = start.startsWith(typesetStart) ? limits.totalSeconds : limits.stallSeconds;
      return pool.call(() => readCall(file, { ...limits, stallSeconds }, companions), signal);
    },
    close: pool.close,
  };
}

const headerBytes = 1_024;
const header = '%PDF';

/** Checks that need no parser. Returns the start of the file. */
async function checkFile(file: string, { fileBytes }: ReadLimits): Promise<string> {
  const { size, start } = await beginningOf(file);
  if (size > fileBytes) {
    throw new MinutebookError('limit', `The file has ${size} bytes, more than the limit \`fileBytes\` (${fileBytes}).`);
  }
  if (!start.includes(header)) throw notPdfError(start);
  return start;
}

async function beginningOf(file: string): Promise<{ size: number; start: string }> {
  try {
    await using handle = await open(file);
    const stat = await handle.stat();
    if (!stat.isFile()) throw new MinutebookError('bad_args', `${path.basename(file)} is not a file.`);
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(headerBytes), 0, headerBytes, 0);
    return { size: stat.size, start: buffer.toString('latin1', 0, bytesRead) };
  } catch (error) {
    if (error instanceof MinutebookError) throw error;
    throw new MinutebookError('bad_args', `${path.basename(file)} cannot be opened.`, { cause: error });
  }
}
