// Runs the Python scripts that train and export the network.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';

/** glibc would return each freed tensor to the system and fault it in again. */
const allocator = { MALLOC_TRIM_THRESHOLD_: '4000000000', MALLOC_MMAP_THRESHOLD_: '1000000000' };

export async function runPython(python: string, script: string, ...args: (string | number)[]): Promise<void> {
  const file = path.join(import.meta.dirname, 'network', script);
  const child = spawn(python, ['-B', file, ...args.map(String)], {
    stdio: 'inherit',
    env: { ...process.env, ...allocator },
  });
  const [code] = await once(child, 'close').catch(() => [null]);
  if (code !== 0)
    throw new Error(
      `${python} ${script} failed. --python must name a Python with training/network/requirements.txt installed.`,
    );
}
