// Runs the sandboxed processes that render and amend stored originals.
import { randomUUID } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pipeline as pipe } from 'node:stream/promises';
import type * as z from 'zod';
import { revisedPdf } from '#pipeline/readers/formats/revised-pdf.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ocrLimits, readLimits } from '#pipeline/system/limits.ts';
import { openSandboxPool, type SandboxPool } from '#pipeline/system/processes/sandbox/sandbox-pool.ts';
import { errnoOf, storeFault } from '#pipeline/system/system-errors.ts';
import type { WriterRequest } from './messages.ts';
import { keepOrClose, takeSparePool } from './spare-pool.ts';

export interface PdfWriter {
  /** Rejects with a MinutebookError or the abort reason. */
  send<Value>(request: WriterRequest, result: z.ZodType<Value>): Promise<Value>;
  /** Runs `work` with the paths of the original, revised if it is a text, and of a file that is removed afterwards. */
  withOriginal<Value>(fileId: string, work: (original: string, output: string) => Promise<Value>): Promise<Value>;
  close(): Promise<void>;
}

export interface PdfWriterOptions {
  /** Documents processed at the same time. Default: 1. */
  readonly jobs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Amending holds a file about four times: its bytes, its objects, a copy of its pages, and the output. */
export const maxAmendedBytes = 250 * 2 ** 20;

/** `totalSeconds` bounds the whole life of a process, which is `maxRequests` long. */
const limits = { memoryBytes: 1.5 * 2 ** 30, heapMebibytes: 768, totalSeconds: 3_600 };
const maxRequests = 50;
/** A page takes one to three seconds on an idle machine, and a file of the maximum size about a minute. */
const seconds = { page: ocrLimits.pageSeconds, file: 900 };

const openPool = (size: number): Promise<SandboxPool> =>
  openSandboxPool({
    size,
    label: 'PDF writer',
    limitPrefix: 'writer ',
    program: programPath('pdf-writer'),
    folderPrefix: 'minutebook-pdf-',
    limits,
    output: { lineBytes: ocrLimits.lineBytes, outputBytes: 2 * ocrLimits.lineBytes },
    errorCodes: ['malformed', 'encrypted', 'unsupported', 'disk_full'],
    maxRequests,
    outOfMemoryShare: 0.7,
    reservedBytes: 2 * readLimits.fileBytes,
    permissions: ['--allow-addons'],
    environment: { MALLOC_MMAP_THRESHOLD_: String(2 ** 20) },
  });

/** Processes start on first use. */
export async function openPdfWriter(store: Store, { jobs = 1, signal }: PdfWriterOptions): Promise<PdfWriter> {
  const pool = takeSparePool(jobs) ?? (await openPool(jobs));
  let calls = 0;
  let closed: Promise<void> | undefined;
  const temporary = (): string => path.join(pool.folder(), randomUUID());
  return {
    async send(input, result) {
      if (closed) throw new Error('The PDF writer is closed.');
      const isOfFile = input.kind === 'searchable' || input.kind === 'compare';
      const timeout = { name: 'of seconds', seconds: isOfFile ? seconds.file : seconds.page };
      const call = { method: input.kind, input, timeout, parse: (value: unknown) => result.parse(value) };
      calls += 1;
      try {
        return await pool.call(() => call, signal).catch(rethrowKilled);
      } finally {
        calls -= 1;
      }
    },
    async withOriginal(fileId, work) {
      const [copy, output] = [temporary(), temporary()];
      const key = keys.original(fileId);
      try {
        if ((await store.stat(key)) === null)
          throw new MinutebookError('store_corrupt', 'The original is not in the store any more.');
        const revised = await revisedPdf(store, fileId);
        const kept = revised ? null : store.filePath(key);
        if (revised) await writeFile(copy, revised);
        else if (kept === null) await pipe((await store.open(key)) ?? [], createWriteStream(copy));
        return await work(path.resolve(kept ?? copy), output);
      } catch (error) {
        throw errnoOf(error) === null || signal?.aborted ? error : storeFault(error, 'Writing a PDF');
      } finally {
        await Promise.all([copy, output].map((file) => rm(file, { force: true })));
      }
    },
    close() {
      closed ??= calls > 0 ? pool.close() : keepOrClose(pool, jobs);
      return closed;
    },
  };
}

/** The advice for a killed PDF reader does not apply, because these limits are fixed. */
function rethrowKilled(error: unknown): never {
  if (!(error instanceof MinutebookError) || error.row.retry !== 'once-alone') throw error;
  throw new MinutebookError('malformed', `The PDF is damaged or too complex. ${error.message}`);
}
