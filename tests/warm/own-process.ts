// Runs a command in the test's own process, which saves loading and compiling the product again.
import { AsyncLocalStorage } from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';
import v8 from 'node:v8';
import type { Converter } from '#pipeline/readers/formats/converter.ts';
import { stopSignals } from '#pipeline/system/stop-signals.ts';
import { setEnvironment } from '../environment.ts';

type StreamName = 'stdout' | 'stderr';
export type OnOutput = (stream: StreamName, bytes: Buffer) => void;

/** Tells the command's output from that of a server which the test runs beside it. */
const command = new AsyncLocalStorage<OnOutput>();
let folderOfTest: string | undefined;

/** A process has one working folder and one environment, so it runs one command at a time. */
export const isRunningCommand = (): boolean => folderOfTest !== undefined;

/** The test's working folder, also while a command has changed it. */
export const workingFolder = (): string => folderOfTest ?? process.cwd();

/** Returns the function that undoes it, as the next two do. */
function captureOutput(name: StreamName): () => void {
  const stream = process[name];
  const { write } = stream;
  stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
    const onOutput = command.getStore();
    if (!onOutput) return Reflect.apply(write, stream, [chunk, ...rest]);
    onOutput(name, Buffer.from(chunk));
    const callback = rest.at(-1);
    if (typeof callback === 'function') process.nextTick(callback);
    return true;
  };
  return () => Object.assign(stream, { write });
}

/** An export asks for a small heap, which would slow down every later test. */
function ignoreHeapFlags(): () => void {
  const { setFlagsFromString } = v8;
  const use = (setter: typeof setFlagsFromString): void => {
    v8.setFlagsFromString = setter;
    syncBuiltinESMExports();
  };
  use((flag) => /^--(heap|semi-space)-/.test(flag) || setFlagsFromString(flag));
  return () => use(setFlagsFromString);
}

function enter(cwd: string, env: NodeJS.ProcessEnv): () => void {
  const before = { cwd: process.cwd(), env: { ...process.env }, exitCode: process.exitCode };
  const listeners = new Set(stopSignals.flatMap((signal) => process.listeners(signal)));
  process.chdir(cwd);
  setEnvironment(env);
  process.exitCode = undefined;
  folderOfTest = before.cwd;
  return () => {
    for (const signal of stopSignals)
      for (const listener of process.listeners(signal)) if (!listeners.has(listener)) process.off(signal, listener);
    process.chdir(before.cwd);
    setEnvironment(before.env);
    process.exitCode = before.exitCode;
    folderOfTest = undefined;
  };
}

let converter: Converter | undefined;

/** While it is held, the commands of a test file share the converter's process. */
async function holdConverter(): Promise<void> {
  converter ??= await (await import('#pipeline/readers/formats/converter.ts')).acquireConverter();
}

export async function releaseConverter(): Promise<void> {
  await converter?.release();
  converter = undefined;
}

/** Returns the exit code. The command sees no environment variable but those in `env`. */
export async function runInOwnProcess(
  args: readonly string[],
  cwd: string,
  env: NodeJS.ProcessEnv,
  onOutput: OnOutput,
): Promise<number> {
  if (isRunningCommand()) throw new Error('This process is already running a command.');
  const undo = [enter(cwd, env), captureOutput('stdout'), captureOutput('stderr'), ignoreHeapFlags()];
  try {
    await holdConverter();
    const { runCommandLine } = await import('#apps/cli/run.ts');
    await command.run(onOutput, () => runCommandLine(args));
    return Number(process.exitCode ?? 0);
  } finally {
    for (const step of undo) step();
  }
}
