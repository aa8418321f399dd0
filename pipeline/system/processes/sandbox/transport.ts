// Starts a sandboxed process, and carries the protocol as JSON lines on its standard input and output.
// An IPC channel would not do: Node.js buffers and parses its messages before the parent can check their size.
import { type ChildProcess, spawn } from 'node:child_process';
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ErrorCode } from '#schemas/failure.ts';
import { type Child, connect, type Transport } from '../parent.ts';
import type { CallContext, Reply } from '../protocol.ts';
import { lineFrames } from './line-frames.ts';
import { type ProgramSource, sandboxCommand } from './sandbox.ts';

export interface SandboxedProgram extends ProgramSource {
  /** How error messages name it, such as "PDF reader". */
  readonly label: string;
  /** Prefix of its limits' names in `--limit`, such as "ocr.". */
  readonly limitPrefix?: string;
  /** Bytes it may print in one line, and for one call. */
  readonly output: { readonly lineBytes: number; readonly outputBytes: number };
  /** The codes that it may report; the parent assigns all others. */
  readonly errorCodes: readonly ErrorCode[];
}

/** Events and results are `unknown`, so that they cannot be used without validation. */
type Untrusted = Record<string, (input: object, context: CallContext<unknown>) => unknown>;

/** Windows has no process groups. */
const hasGroups = process.platform !== 'win32';

/** The process inherits only PATH and LANG. It is killed if it prints too much, or anything but replies. */
export function startSandboxed(program: SandboxedProgram, exitError: Transport['exitError']): Child<Untrusted> {
  const [command = process.execPath, ...args] = sandboxCommand(program);
  const spawned = spawn(command, args, {
    cwd: program.folder,
    env: { PATH: process.env.PATH, LANG: process.env.LANG, ...program.environment },
    stdio: ['pipe', 'pipe', 'ignore'],
    detached: hasGroups,
    windowsHide: true,
  });
  // If it dies during a write, its exit reports that.
  spawned.stdin.on('error', () => {});
  // A process of its own may hold the pipe open.
  spawned.once('exit', () => spawned.stdout.destroy());
  const frames = lineFrames(program.output);
  const outputLimits = program.limitPrefix ? `${program.limitPrefix}lineBytes` : 'outputBytes or lineBytes';
  const reply: z.ZodType<Reply> = z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.enum(['event', 'result']), id: z.int(), value: z.unknown().optional() }),
    z.strictObject({
      kind: z.literal('error'),
      id: z.int(),
      code: z.enum(program.errorCodes),
      message: z.string().max(1_000),
    }),
  ]);
  const child: Child<Untrusted> = connect(spawned, {
    send(request) {
      frames.restart();
      spawned.stdin.write(`${JSON.stringify(request)}\n`);
    },
    listen: (receive) =>
      spawned.stdout.on('data', (chunk: Buffer) => {
        const lines = frames.take(chunk);
        if (lines === null) void child.kill(crash(program, `printed more than the limit ${outputLimits}`));
        try {
          for (const line of lines ?? []) receive(reply.parse(JSON.parse(line.toString())));
        } catch {
          // This includes an event that the caller's `onEvent` refuses.
          void child.kill(crash(program, 'sent an invalid response'));
        }
      }),
    kill: () => killGroup(spawned),
    exitError,
  });
  return child;
}

export function crash({ label }: SandboxedProgram, what: string): MinutebookError {
  return new MinutebookError('reader_crash', `The ${label} ${what}.`);
}

/** The id of a process that has exited may belong to another. */
function killGroup(child: ChildProcess): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  try {
    if (hasGroups) process.kill(-child.pid, 'SIGKILL');
    else child.kill('SIGKILL');
  } catch (error) {
    if (Object(error).code !== 'ESRCH') throw error;
  }
}
