// Runs the Python scripts that train and export the network.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { MinutebookError } from '#pipeline/system/errors.ts';

/** glibc would return each freed tensor to the system and fault it in again. */
const allocator = { MALLOC_TRIM_THRESHOLD_: '4000000000', MALLOC_MMAP_THRESHOLD_: '1000000000' };

export async function runPython(python: string, script: string, ...args: (string | number)[]): Promise<void> {
  const file = path.join(import.meta.dirname, 'network', script);
  const child = spawn(python, ['-B', file, ...args.map(String)], {
    stdio: 'inherit',
    env: { ...process.env, ...allocator },
  });
  const [code, signal] = await once(child, 'close').catch((cause: unknown) => {
    const advice = '--python must name a Python with training/network/requirements.txt installed.';
    throw new MinutebookError('bad_args', `${python} cannot be started. ${advice}`, { cause });
  });
  if (code !== 0)
    throw new MinutebookError('bad_args', `${python} ${script} failed (${signal ?? `exit code ${code}`}).`);
}
