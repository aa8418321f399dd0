// Runs calls in a pool of sandboxed processes, with one retry in a new process after a crash, timeout or memory kill.

import { mkdtempSync, rmSync } from 'node:fs';
import pRetry from 'p-retry';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { realPath } from '#pipeline/system/local-paths.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import { openProcessPool } from '../pool.ts';
import { describeSandbox } from './sandbox.ts';
import { type SandboxCall, type SupervisedProgram, startSupervised } from './supervisor.ts';

export interface SandboxPool {
  /** `createCall` runs once per attempt. Rejects with a MinutebookError or the abort reason. */
  call<Value>(createCall: () => SandboxCall<Value>, signal?: AbortSignal): Promise<Value>;
  /** The temporary folder of the processes. It is removed on `close`. */
  folder(): string;
  /** Starts all processes now instead of on first use. */
  warmUp(): Promise<void>;
  /** No process is left when it resolves. */
  close(): Promise<void>;
}

export interface SandboxPoolOptions extends Omit<SupervisedProgram, 'folder' | 'sandbox'> {
  readonly size: number;
  /** Prefix of the temporary folder, the only place that the processes may write to. */
  readonly folderPrefix: string;
  /** A process ends after so long without a call. The folder stays. */
  readonly idleMilliseconds?: number;
}

export async function openSandboxPool({
  size,
  folderPrefix,
  idleMilliseconds,
  ...program
}: SandboxPoolOptions): Promise<SandboxPool> {
  const sandbox = await describeSandbox();
  let folder: string | null = null;
  const ownFolder = (): string => {
    // Node grants write access by name, and a process sees its working folder with links resolved: macOS links /var.
    folder ??= realPath(mkdtempSync(temporaryPrefix(folderPrefix)));
    return folder;
  };
  const pool = openProcessPool(
    size,
    () => startSupervised({ ...program, sandbox, folder: ownFolder() }),
    idleMilliseconds,
  );
  const closing = new AbortController();
  const removeFolder = (): void => {
    // Windows keeps a working folder locked for a moment after its process is killed.
    if (folder !== null) rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  const onExit = (): void => {
    void pool.close();
    removeFolder();
  };
  process.on('exit', onExit);
  return {
    call(createCall, signal) {
      const stop = AbortSignal.any(signal ? [signal, closing.signal] : [closing.signal]);
      const policy = { retries: 1, minTimeout: 0, signal: stop, shouldRetry };
      return pool.use((current) => pRetry(() => current().call(createCall(), stop), policy), stop);
    },
    folder: ownFolder,
    async warmUp() {
      await Promise.all(Array.from({ length: size }, () => pool.use(async (current) => current())));
    },
    async close() {
      closing.abort();
      await pool.close();
      process.off('exit', onExit);
      removeFolder();
    },
  };
}

function shouldRetry({ error }: { error: Error }): boolean {
  return error instanceof MinutebookError && error.row.retry === 'once-alone';
}
