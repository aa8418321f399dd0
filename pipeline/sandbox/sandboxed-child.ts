// Starts and kills a sandboxed process, and parses its messages.
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import type { Readable, Writable } from 'node:stream';
import type * as z from 'zod';
import { type ProgramSource, sandboxCommand } from './sandbox.ts';

export type SandboxedChild = ChildProcessByStdio<Writable, Readable, null>;

/** The process inherits only PATH and LANG. It emits `exit` or `error` when it ends. */
export function startSandboxed(source: ProgramSource): SandboxedChild {
  const [command = process.execPath, ...args] = sandboxCommand(source);
  const child = spawn(command, args, {
    cwd: source.folder,
    env: { PATH: process.env.PATH, LANG: process.env.LANG, ...source.environment },
    stdio: ['pipe', 'pipe', 'ignore'],
    detached: groups,
    windowsHide: true,
  });
  // If it dies during a write, `exit` reports that.
  child.stdin.on('error', () => {});
  return child;
}

/** Kills the process and its group; one that has ended already is left alone. */
export function killSandboxed(child: SandboxedChild): void {
  if (child.pid === undefined) return;
  if (!groups) {
    child.kill('SIGKILL');
    return;
  }
  try {
    process.kill(-child.pid, 'SIGKILL');
  } catch (error) {
    if (Object(error).code !== 'ESRCH') throw error;
  }
}

/** Parses an untrusted line; null if it does not match the schema. */
export function messageIn<Message>(schema: z.ZodType<Message>, line: Buffer): Message | null {
  try {
    return schema.parse(JSON.parse(line.toString()));
  } catch {
    return null;
  }
}

/** Windows has no process groups. */
const groups = process.platform !== 'win32';
