// Detects the protections that this machine offers, and builds the command line of a sandboxed process.
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import type { ReadLimits } from '#pipeline/system/limits.ts';

/** The protections available on this machine; for `minutebook doctor`. */
export interface Sandbox {
  /** No network at all: an empty network namespace (`unshare`). */
  readonly withoutNetwork: boolean;
  /** The kernel ends a reader whose parent has died (`setpriv`). */
  readonly endsWithParent: boolean;
  /** The kernel bounds memory and processor time (`prlimit`). */
  readonly boundedByKernel: boolean;
  /** Node itself lets it write only into an empty folder of its own, and start no other process; always so. */
  readonly withoutWriting: true;
  /** The parent watches time and memory; always so. */
  readonly watched: true;
}

/** How to start a sandboxed process. */
export interface ProgramSource {
  /** Path of the module to run. */
  readonly program: string;
  /** Its working folder. */
  readonly folder: string;
  readonly limits: Pick<ReadLimits, 'memoryBytes' | 'heapMebibytes' | 'totalSeconds'>;
  readonly sandbox: Sandbox;
  /** Bytes it may reserve beyond its memory, and hardly touch: room for a file of which it reads some parts. */
  readonly reservedBytes?: number;
  /** What it may do besides reading files: options of Node's permission model. */
  readonly permissions?: readonly string[];
  /** Options that tune V8 for this program. */
  readonly v8Options?: readonly string[];
  /** Extra environment variables. */
  readonly environment?: Readonly<Record<string, string>>;
}

/** A process cannot raise the hard limits that it inherits, such as those of an account on a shared machine. */
const inherited = existsSync('/proc/self/limits') ? readFileSync('/proc/self/limits', 'utf8') : '';

function withinInherited(name: 'cpu time' | 'data size', wanted: number): number {
  const [, hard = Infinity] = new RegExp(`^Max ${name} +\\S+ +(\\d+)`, 'm').exec(inherited) ?? [];
  return Math.min(wanted, Number(hard));
}

const tools = {
  unshare: ['-rn'],
  setpriv: ['--pdeathsig', 'KILL'],
  prlimit: [`--cpu=${withinInherited('cpu time', 60)}`],
} as const;

let known: Promise<Sandbox> | null = null;

/** Tries each tool once and remembers the answer. */
export function describeSandbox(): Promise<Sandbox> {
  known ??= probe();
  return known;
}

async function probe(): Promise<Sandbox> {
  // Each tool runs the next, so one process is enough where they all work.
  const allWork = await works('unshare', [...tools.unshare, 'setpriv', ...tools.setpriv, 'prlimit', ...tools.prlimit]);
  const [withoutNetwork, endsWithParent, boundedByKernel] = await Promise.all([
    allWork || works('unshare', tools.unshare),
    allWork || works('setpriv', tools.setpriv),
    allWork || works('prlimit', tools.prlimit),
  ]);
  return { withoutNetwork, endsWithParent, boundedByKernel, withoutWriting: true, watched: true };
}

/** In milliseconds; each tool answers within ten. */
const probeTimeout = 5_000;

/** A tool that is missing or forbidden is an answer, not an error. */
async function works(tool: string, options: readonly string[]): Promise<boolean> {
  if (process.platform !== 'linux') return false;
  const run = promisify(execFile)(tool, [...options, process.execPath, '--version'], { timeout: probeTimeout });
  return run.then(
    () => true,
    () => false,
  );
}

/** Processor seconds a process may use before the kernel ends it, per second a document may take. */
const processorFactor = 4;

/** The processor time of a process's whole life. */
export const maxProcessorSeconds = ({ totalSeconds }: Pick<ReadLimits, 'totalSeconds'>): number =>
  withinInherited('cpu time', Math.ceil(totalSeconds * processorFactor));

/** Bytes of data Node reserves before it does anything; nearly all of it is never touched. */
const nodeReservedBytes = 640 * 2 ** 20;

/** The start of a command line, for any program. Each protection execs the next, so the process id stays the same. */
export function confinement(
  sandbox: Sandbox,
  limits: Pick<ReadLimits, 'memoryBytes' | 'totalSeconds'>,
  reservedBytes = 0,
): string[] {
  return [
    ...(sandbox.withoutNetwork ? ['unshare', ...tools.unshare] : []),
    ...(sandbox.endsWithParent ? ['setpriv', ...tools.setpriv] : []),
    ...(sandbox.boundedByKernel
      ? [
          'prlimit',
          `--data=${withinInherited('data size', nodeReservedBytes + limits.memoryBytes + reservedBytes)}`,
          `--cpu=${maxProcessorSeconds(limits)}`,
          '--core=0',
        ]
      : []),
  ];
}

/** The command line of a reader. The bound on processor time is over its whole life; it is replaced long before. */
export function sandboxCommand({
  sandbox,
  program,
  folder,
  limits,
  reservedBytes = 0,
  permissions = [],
  v8Options = [],
}: ProgramSource): readonly string[] {
  return [
    ...confinement(sandbox, limits, reservedBytes),
    process.execPath,
    `--max-old-space-size=${limits.heapMebibytes}`,
    ...v8Options,
    '--disallow-code-generation-from-strings',
    '--permission',
    '--allow-fs-read=*',
    `--allow-fs-write=${path.join(folder, '*')}`,
    ...permissions,
    program,
  ];
}
