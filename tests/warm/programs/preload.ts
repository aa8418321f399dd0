// Makes a compiled program start a relay in place of each worker.
import childProcess, { type ForkOptions } from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import { relayProgram, workerProgram } from '../hosts.ts';
import '../recorded-ocr.ts';

const { fork } = childProcess;
Object.assign(childProcess, {
  fork: (program: string, args: string[], options: ForkOptions) =>
    fork(program === workerProgram ? relayProgram : program, args, options),
});
syncBuiltinESMExports();
