// Times `minutebook update` on a real archive: with nothing new, and until one new meeting is on the website (Linux).
//
//   npm run build && node bench/update.ts --minutes FOLDER --new FILE [--store STORE] [--work FOLDER]
//
// Scans are not read, and the website has no PDFs.
// FILE is a meeting that FOLDER lacks. STORE has imported FOLDER, and is copied to save reading it. The folder of --work
// is kept, and a later run on it skips the first import and publication. Times are also given as a share of that publication.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { childCpuSeconds } from './child-processes.ts';

const text = { type: 'string' } as const;
const { values } = parseArgs({ options: { minutes: text, new: text, store: text, work: text } });
if (!values.minutes || !values.new) throw new Error('Give --minutes FOLDER and --new FILE.');
using temporary = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
const work = values.work ?? temporary.path;
const at = (name: string): string => path.resolve(work, name);

function run(...args: string[]): { seconds: number; cpu: number; output: string } {
  const [started, before] = [performance.now(), childCpuSeconds()];
  const command = [
    path.join(packageRoot, 'bin', 'minutebook.mjs'),
    ...args,
    '--store',
    at('store'),
    '--json',
    '--quiet',
  ];
  let output: string;
  try {
    output = execFileSync(process.execPath, command, { encoding: 'utf8', maxBuffer: Infinity });
  } catch (error) {
    // A real archive has files that cannot be read.
    output = Object(error).stdout;
    if (!output) throw error;
  }
  return { seconds: (performance.now() - started) / 1000, cpu: childCpuSeconds() - before, output };
}

if (!fs.existsSync(at('first.json'))) {
  if (values.store) fs.cpSync(values.store, at('store'), { recursive: true });
  fs.cpSync(values.minutes, at('minutes'), { recursive: true });
  run('import', at('minutes'), '--already-public', '--ocr', 'never');
  fs.writeFileSync(at('first.json'), String(run('publish', '--out', at('site'), '--no-pdf').cpu));
  run('update');
}
const first = Number(fs.readFileSync(at('first.json'), 'utf8'));

function measure(label: string): void {
  const { seconds, cpu, output } = run('update');
  const { sources, outputs } = JSON.parse(output);
  console.log(
    `${label}: ${cpu.toFixed(1)} CPU s, ${seconds.toFixed(1)} s, ${(cpu / first).toFixed(3)} of the first publication; ` +
      `${sources[0].count} read, website ${outputs[0].state} with ${outputs[0].count} documents`,
  );
}

measure('nothing new');
fs.copyFileSync(values.new, path.join(at('minutes'), path.basename(values.new)));
measure('one new meeting');
