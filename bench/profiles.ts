// Times `learn`, then `extract --jobs 1` with and without the learned profiles, each as a whole process (Linux).
//
//   npm run build && npx node bench/profiles.ts FOLDER...
//
// Each FOLDER holds labelled text PDFs of one template.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { packageRoot } from '../pipeline/config/installation.ts';
import { childMemory } from './child-processes.ts';

const runs = 3;

/** The memory is the peak of all the command's processes together. */
async function measure(args: readonly string[]): Promise<{ seconds: number; megabytes: number }> {
  const started = performance.now();
  const program = path.join(packageRoot, 'bin', 'minutebook.mjs');
  const child = spawn(process.execPath, [program, ...args, '--quiet'], { stdio: ['ignore', 'ignore', 'inherit'] });
  let peak = 0;
  const watch = setInterval(() => {
    peak = Math.max(peak, ...childMemory());
  }, 100);
  const [code] = await once(child, 'exit');
  clearInterval(watch);
  if (code !== 0) throw new Error(`${args[0]} exited with ${code}.`);
  return { seconds: (performance.now() - started) / 1000, megabytes: Math.round(peak / 2 ** 20) };
}

using scratch = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
const folders = process.argv.slice(2);
const profiles: string[] = [];
for (const [i, folder] of folders.entries()) {
  const file = path.join(scratch.path, `${i}.json`);
  const { seconds } = await measure(['learn', '--gold', folder, '--out', file]);
  process.stdout.write(`learn ${folder}: ${seconds.toFixed(1)} s\n`);
  profiles.push('--profile', file);
}
const extract = ['extract', ...folders, '--jobs', '1', '--out', path.join(scratch.path, 'records')];
for (let run = 0; run < runs; run++) {
  const [plain, profiled] = [await measure(extract), await measure([...extract, ...profiles])];
  const time = `${(profiled.seconds / plain.seconds).toFixed(2)}× of ${plain.seconds.toFixed(1)} s`;
  process.stdout.write(`extract with profiles: ${time}, ${profiled.megabytes} MB against ${plain.megabytes} MB\n`);
}
