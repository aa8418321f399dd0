// Makes a process borrow a host in place of each worker, indexer and publisher. So does the library's process.
import childProcess, { type ForkOptions } from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import { workerLimits } from '../../../pipeline/config/worker-limits.ts';
import { BorrowedProcess } from '../borrowed-process.ts';
import { compiled, hostsFolder } from '../hosts.ts';
import '../recorded-ocr.ts';

function isShared(program: string, execArgv: readonly string[]): boolean {
  // A test of the heap limit needs to see how the worker itself exits.
  if (program === compiled('worker')) return execArgv.includes(`--max-old-space-size=${workerLimits.heapMegabytes}`);
  return program === compiled('indexer') || program === compiled('publisher');
}

const { fork } = childProcess;
function forkOrBorrow(program: string, args: string[], options?: ForkOptions): unknown {
  const execArgv = options?.execArgv ?? [];
  if (options && isShared(program, execArgv)) return new BorrowedProcess(program, options);
  if (program !== compiled('library-host')) return fork(program, args, options);
  return fork(program, args, { ...options, execArgv: [...execArgv, `--import=${import.meta.url}`] });
}

if (hostsFolder) Object.assign(childProcess, { fork: forkOrBorrow });
syncBuiltinESMExports();
