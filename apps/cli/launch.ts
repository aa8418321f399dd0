// Starts the CLI in this process, or in the package's own Node.js if this one is too old. Runs on Node.js 20.

import { spawn } from 'node:child_process';
import module from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { packageRoot, programPath } from '#pipeline/system/config/installation.ts';
import { runtimeAdvice, runtimePath } from '#pipeline/system/config/runtime.ts';
import { stopSignals } from '#pipeline/system/stop-signals.ts';

function fail(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}

function runtimeOrExit(): string {
  try {
    return runtimePath();
  } catch (error) {
    return fail(Object(error).message);
  }
}

function relaunch(node: string): void {
  const child = spawn(node, [programPath('cli'), ...process.argv.slice(2)], { stdio: 'inherit' });
  // On Windows the console sends Ctrl-C to the child too, and kill() would end it without a graceful shutdown.
  for (const signal of stopSignals) process.on(signal, () => process.platform === 'win32' || child.kill(signal));
  child.on('error', (error) => fail(runtimeAdvice(`its own copy does not start (${error.message})`)));
  child.on('exit', (code, signal) => process.exit(signal ? 128 + os.constants.signals[signal] : (code ?? 1)));
}

// Workers inherit the cache. Where the folder is read-only, Node runs without it.
process.env.NODE_COMPILE_CACHE ??= path.join(packageRoot, 'node_modules', '.cache', 'minutebook');

// On Windows, picocolors would also colour redirected output.
if (process.platform === 'win32' && !(process.stdout.isTTY && process.stderr.isTTY) && !process.env.FORCE_COLOR)
  process.env.NO_COLOR = '1';

const node = runtimeOrExit();
if (node === process.execPath) {
  module.enableCompileCache();
  await import(pathToFileURL(programPath('cli')).href);
} else relaunch(node);
