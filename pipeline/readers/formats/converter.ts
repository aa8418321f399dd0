// Runs the sandboxed process that parses ZIP files, scans and workbooks. All users in a process share one pool.
import { randomUUID } from 'node:crypto';
import { realpath, rm } from 'node:fs/promises';
import path from 'node:path';
import type * as z from 'zod';
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { openSandboxPool, type SandboxPool } from '#pipeline/system/processes/sandbox/sandbox-pool.ts';
import type { SandboxCall } from '#pipeline/system/processes/sandbox/supervisor.ts';
import { sourceLimits as limits } from './limits.ts';
import { type ConverterRequest, type Operation, problem } from './messages.ts';

export interface Converter {
  run<Value>(file: string | Buffer, operation: Operation, result: z.ZodType<Value>): Promise<Value>;
  /** A new path that the converter may write to. */
  temporaryFile(): string;
  /** Removes the temporary files. Call it exactly once: the pool closes after its last user. */
  release(): Promise<void>;
}

/** Bridges the gap between two files of a run, so that they use one process. */
const lingerMilliseconds = 200;

let shared: Promise<SandboxPool> | null = null;
let users = 0;
let isUsed = false;
let closing: NodeJS.Timeout | undefined;

export async function acquireConverter(): Promise<Converter> {
  users += 1;
  clearTimeout(closing);
  shared ??= openSandboxPool({
    size: 2,
    label: 'file converter',
    limitPrefix: 'converter ',
    program: programPath('converter'),
    folderPrefix: 'minutebook-converter-',
    limits,
    output: { lineBytes: limits.outputBytes, outputBytes: 2 * limits.outputBytes },
    errorCodes: problem.shape.code.options,
    maxRequests: 1_000,
    // The pool stays open while a converted file is processed, which may take hours. The PDFs between two Word files
    // take seconds, and a new process half a second.
    idleMilliseconds: 30_000,
    outOfMemoryShare: 0.25,
  });
  const pool = await shared;
  const files: string[] = [];
  return {
    async run(file, operation, result) {
      isUsed = true;
      const request = { ...operation, file: await realpath(file, 'base64') };
      return pool.call(() => callOf(request, result)).catch(rethrowKilled);
    },
    temporaryFile() {
      const file = path.join(pool.folder(), randomUUID());
      files.push(file);
      return file;
    },
    async release() {
      await Promise.allSettled(files.map((file) => rm(file, { force: true })));
      users -= 1;
      if (users > 0) return;
      closing = setTimeout(
        () => {
          [shared, isUsed] = [null, false];
          void pool.close();
        },
        isUsed ? lingerMilliseconds : 0,
      );
    },
  };
}

/** The advice for a killed PDF reader does not apply: these limits are fixed, and nothing is stored to retry. */
function rethrowKilled(error: unknown): never {
  if (!(error instanceof MinutebookError) || error.row.retry !== 'once-alone') throw error;
  throw new MinutebookError('not_pdf', `The file is damaged or too large to convert. ${error.message}`);
}

function callOf<Value>(input: ConverterRequest, result: z.ZodType<Value>): SandboxCall<Value> {
  return {
    method: input.kind,
    input,
    timeout: { name: 'of seconds per file', seconds: limits.totalSeconds },
    stallTimeout: { name: 'of seconds per step', seconds: limits.stallSeconds },
    parse: (value) => result.parse(value),
  };
}
