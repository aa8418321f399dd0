// Makes a process borrow a host in place of each worker, indexer, publisher and process of the library.
import childProcess, { type ForkOptions } from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import { workerLimits } from '#pipeline/system/config/worker-limits.ts';
import { BorrowedProcess } from '../borrowed-process.ts';
import { compiled, hostsFolder } from '../hosts.ts';
import '../recorded-ocr.ts';

function isShared(program: string, execArgv: readonly string[]): boolean {
  // A test of the heap limit needs to see how the worker itself exits.
  if (program === compiled('worker')) return execArgv.includes(`--max-old-space-size=${workerLimits.heapMegabytes}`);
  return ['indexer', 'publisher', 'library-host'].some((name) => program === compiled(name));
}

const { fork } = childProcess;
function forkOrBorrow(program: string, args: string[], options?: ForkOptions): unknown {
  const isBorrowed = options && isShared(program, options.execArgv ?? []);
  return isBorrowed ? new BorrowedProcess(program, options) : fork(program, args, options);
}

if (hostsFolder) Object.assign(childProcess, { fork: forkOrBorrow });
syncBuiltinESMExports();
