// Times `minutebook extract --jobs 1` against bare pdf.js, each as a whole process including start-up (Linux).
//
//   npm run build && npx node bench/whole-process.ts [FOLDER] [--runs 2] [--compare OTHER/bin/minutebook.mjs]
//                                                    [--pdfplumber PYTHON]
//
// FOLDER holds PDFs with a text layer; the default is the sample minutes. --compare also times another installation.
// --pdfplumber also times `extract_text` on every page, with a Python interpreter that has that package.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { packageRoot } from '../pipeline/config/installation.ts';
import { listSources } from '../pipeline/run/sources.ts';
import { processorSeconds } from './processor-time.ts';

interface Command {
  readonly name: string;
  /** Defaults to this Node.js. */
  readonly program?: string;
  readonly args: readonly string[];
}

interface Timing {
  readonly wall: number;
  readonly cpu: number;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '2' },
    compare: { type: 'string', multiple: true, default: [] },
    pdfplumber: { type: 'string' },
  },
});
/** Their differences are the costs of OCR and of the tagger. */
const variants = [[], ['--ocr', 'never'], ['--ocr', 'never', '--no-tagger']];
const samples = path.join(packageRoot, 'fixtures', 'golden');
const bareProgram = `import { readBare } from ${JSON.stringify(import.meta.resolve('./bare-pdfjs.ts'))};
for (const file of process.argv.slice(1)) await readBare(file);`;
const pdfplumberProgram = `import sys, pdfplumber
for file in sys.argv[1:]:
    with pdfplumber.open(file) as pdf:
        for page in pdf.pages:
            page.extract_text()
            page.close()`;

/** In seconds. The CPU time includes all child processes. */
function time({ name, program = process.execPath, args }: Command): Timing {
  const before = { wall: performance.now(), cpu: processorSeconds([process.pid]) };
  const { status, stderr, error } = spawnSync(program, args, {
    stdio: ['ignore', 'ignore', 'pipe'],
    maxBuffer: 2 ** 28,
  });
  if (status !== 0) throw error ?? new Error(`${name} exited with ${status}: ${stderr}`);
  return { wall: (performance.now() - before.wall) / 1000, cpu: processorSeconds([process.pid]) - before.cpu };
}

/** The commands take turns, and the fastest run of each counts: other load only adds time. */
async function compare(input: string, runs: number): Promise<void> {
  using out = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
  const files = (await listSources([input], null)).sources.map((source) => source.path);
  const extract = ['extract', input, '--jobs', '1', '--quiet', '--out', out.path];
  const { pdfplumber } = values;
  const commands: Command[] = [
    { name: 'bare pdf.js', args: ['--input-type=module', '--eval', bareProgram, ...files] },
    ...variants.map((options) => ({
      name: ['minutebook', ...options].join(' '),
      args: [path.join(packageRoot, 'bin', 'minutebook.mjs'), ...extract, ...options],
    })),
    ...values.compare.map((program) => ({ name: program, args: [program, ...extract] })),
    ...(pdfplumber ? [{ name: 'pdfplumber', program: pdfplumber, args: ['-c', pdfplumberProgram, ...files] }] : []),
  ];
  const rows = commands.map((row) => ({ ...row, wall: Number.POSITIVE_INFINITY, cpu: Number.POSITIVE_INFINITY }));
  for (let run = 0; run < runs; run++)
    for (const row of rows) {
      const { wall, cpu } = time(row);
      row.wall = Math.min(row.wall, wall);
      row.cpu = Math.min(row.cpu, cpu);
    }
  const cell = (row: Timing, kind: keyof Timing): string =>
    `${kind} ${row[kind].toFixed(2).padStart(6)} s (${(row[kind] / (rows[0] ?? row)[kind]).toFixed(2)}×)`;
  process.stdout.write(`PDFs: ${files.length}, runs: ${runs}, load average: ${os.loadavg()[0]}\n`);
  for (const row of rows) process.stdout.write(`  ${cell(row, 'wall')}  ${cell(row, 'cpu')}  ${row.name}\n`);
}

// The small file comes first, which also fills the compile caches.
await compare(path.join(samples, 'da-association', 'source.pdf'), 5);
await compare(positionals[0] ?? samples, Number(values.runs));
