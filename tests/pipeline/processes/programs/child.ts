// A child with one method for each behaviour. It serves on the IPC channel if it has one, and otherwise as a sandboxed process.
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import { serve } from '#pipeline/system/processes/child.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import { serveSandboxed } from '#pipeline/system/processes/sandbox/child.ts';
import type { ErrorCode } from '#schemas/failure.ts';

type Context = CallContext<unknown>;

const never = () => new Promise<never>(() => setInterval(() => undefined, 1_000));

function attempt(action: () => void): string {
  try {
    action();
    return 'allowed';
  } catch (error) {
    return Object(error).code;
  }
}

const methods = {
  pid: () => process.pid,
  echo({ values }: { values: unknown[] }, { emit }: Context) {
    for (const value of values) emit(value);
    return values;
  },
  fail({ code }: { code?: ErrorCode }) {
    throw code ? new MinutebookError(code, `Failed in ${process.pid}.`) : new TypeError('unforeseen');
  },
  crash: () => process.kill(process.pid, 'SIGKILL'),
  async waitForCancel(_: object, { signal, emit }: Context) {
    emit(process.pid);
    await once(signal, 'abort');
    return 'cancelled';
  },
  ignoreCancel(_: object, { emit }: Context) {
    emit(process.pid);
    return never();
  },
  loop(_: object, { emit }: Context) {
    emit(process.pid);
    for (;;);
  },
  crashOnce() {
    if (fs.existsSync('tried')) return 'second attempt';
    fs.writeFileSync('tried', '');
    return process.kill(process.pid, 'SIGKILL');
  },
  print({ text, repeat = false }: { text: string; repeat?: boolean }) {
    const print = (): unknown => process.stdout.write(text, () => repeat && setImmediate(print));
    print();
    return never();
  },
  surroundings: ({ outside }: { outside: string }) => ({
    variables: Object.keys(process.env),
    folder: process.cwd(),
    networks: Object.keys(os.networkInterfaces()),
    attempts: [() => fs.writeFileSync(outside, ''), () => spawnSync('true')].map(attempt),
  }),
};
export type TestMethods = typeof methods;

const [closedFile] = process.argv.slice(2);
if (!process.send) await serveSandboxed(methods, faultOf);
else if (!closedFile) serve(methods);
else serve(methods, { gracePeriod: 500, onClose: () => fs.promises.writeFile(closedFile, '') });
