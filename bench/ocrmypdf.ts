// CPU time of `minutebook extract` and OCRmyPDF on the same synthetic scan, each as a whole process (Linux).
//
//   npm run build && npx node bench/ocrmypdf.ts [--program PATH/ocrmypdf] [--pages 6]
//
// Both get the language and otherwise keep their defaults. OCRmyPDF is skipped if it is not installed.
// The native engine has no row, because its killed `tesseract` processes would not be counted.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { scanOf, scanPdf } from '../fixtures/degraded/scan.ts';
import { packageRoot } from '../pipeline/config/installation.ts';
import { processorSeconds } from './processor-time.ts';

const { values } = parseArgs({
  options: { program: { type: 'string', default: 'ocrmypdf' }, pages: { type: 'string', default: '6' } },
});
const count = Number(values.pages);
const wear = { resolution: 300, noise: 8 };
const seed = 7;

using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
const scan = path.join(folder.path, 'scan.pdf');
const minutes = new Uint8Array(fs.readFileSync(path.join(packageRoot, 'fixtures', 'ocr', 'en-parish.pdf')));
const { pages } = await scanOf(minutes, wear, seed, count);
const repeated = Array.from({ length: count }, (_, index) => pages[index % pages.length] ?? []).flat();
fs.writeFileSync(scan, scanPdf(repeated, wear));

const extract = [path.join(packageRoot, 'bin', 'minutebook.mjs'), 'extract', scan, '--ocr-languages', 'eng'];
console.log(`pages: ${count}, load average: ${os.loadavg()[0]}`);
report('minutebook', process.execPath, extract);
report('OCRmyPDF', values.program, ['--language', 'eng', '--quiet', scan, path.join(folder.path, 'out.pdf')]);

/** The CPU time includes all child processes. */
function report(name: string, program: string, args: readonly string[]): void {
  const before = processorSeconds([process.pid]);
  const { status, stderr, error } = spawnSync(program, args, { stdio: ['ignore', 'ignore', 'pipe'] });
  const seconds = (processorSeconds([process.pid]) - before) / count;
  if (Object(error).code === 'ENOENT') console.log(`  ${name} is skipped: ${program} was not found`);
  else if (status === 0) console.log(`  ${seconds.toFixed(2).padStart(6)} CPU seconds a page  ${name}`);
  else throw error ?? new Error(`${name} exited with ${status}: ${stderr}`);
}
