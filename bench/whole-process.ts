// Times `minutebook extract --jobs 1` against its peers, each as a whole process including start-up (Linux).
//
//   npm run build && node bench/whole-process.ts [FOLDER] [--runs 2] [--compare OTHER/bin/minutebook.mjs]
//                                                    [--python PYTHON] [--scan-pages 6] [--text-only] [--import]
//
// The PDFs in FOLDER, by default the sample minutes, are grouped by the source of their text. A synthetic scan follows.
// --python adds pdfplumber and OCRmyPDF, which that interpreter must have. --compare adds another installation,
// and can be repeated. --text-only times only the text-only PDFs, with the default options.
// --import times `minutebook import` into a new store, including its catalogue, in place of `extract`.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { openPageReader } from '#evaluation/read-pages.ts';
import { scanOf, scanPdf } from '#fixtures/degraded/scan.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import type { PageModel } from '#schemas/pages.ts';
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
    python: { type: 'string' },
    'scan-pages': { type: 'string', default: '6' },
    'text-only': { type: 'boolean', default: false },
    import: { type: 'boolean', default: false },
  },
});
using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
const output = path.join(folder.path, 'out');
const samples = path.join(packageRoot, 'fixtures', 'golden');
const bareProgram = `import { readBare } from ${JSON.stringify(import.meta.resolve('./bare-pdfjs.ts'))};
for (const file of process.argv.slice(1)) await readBare(file);`;
const pdfplumberProgram = (calls: string): string => `import sys, pdfplumber
for file in sys.argv[1:]:
    with pdfplumber.open(file) as pdf:
        for page in pdf.pages:
            ${calls}
            page.close()`;

/** In seconds. The CPU time includes all child processes. */
function time({ name, program = process.execPath, args }: Command): Timing {
  fs.rmSync(output, { recursive: true, force: true });
  const before = { wall: performance.now(), cpu: processorSeconds([process.pid]) };
  const { status, stderr, error } = spawnSync(program, args, {
    stdio: ['ignore', 'ignore', 'pipe'],
    maxBuffer: 2 ** 28,
  });
  if (status !== 0) throw error ?? new Error(`${name} exited with ${status}: ${stderr}`);
  return { wall: (performance.now() - before.wall) / 1000, cpu: processorSeconds([process.pid]) - before.cpu };
}

const python = (name: string, args: readonly string[]): Command[] =>
  values.python ? [{ name, program: values.python, args }] : [];

function extractions(args: readonly string[], variants: readonly string[][] = [[]]): Command[] {
  const [command, outputFlag] = values.import ? ['import', '--store'] : ['extract', '--out'];
  const extract = [command, ...args, '--jobs', '1', '--quiet', outputFlag, output];
  return [
    ...variants.map((options) => ({
      name: ['minutebook', ...options].join(' '),
      args: [path.join(packageRoot, 'bin', 'minutebook.mjs'), ...extract, ...options],
    })),
    ...values.compare.map((program) => ({ name: program, args: [program, ...extract] })),
  ];
}

/** Ratios are to the first command. They take turns, and the fastest run of each counts: other load only adds time. */
function compare(title: string, commands: readonly Command[], runs: number = Number(values.runs)): void {
  const rows = commands.map((row) => ({ ...row, wall: Number.POSITIVE_INFINITY, cpu: Number.POSITIVE_INFINITY }));
  for (let run = 0; run < runs; run++)
    for (const row of rows) {
      const { wall, cpu } = time(row);
      row.wall = Math.min(row.wall, wall);
      row.cpu = Math.min(row.cpu, cpu);
    }
  const cell = (row: Timing, kind: keyof Timing): string =>
    `${kind} ${row[kind].toFixed(2).padStart(6)} s (${(row[kind] / (rows[0] ?? row)[kind]).toFixed(2)}×)`;
  process.stdout.write(`${title}, runs: ${runs}, load average: ${os.loadavg()[0]}\n`);
  for (const row of rows) process.stdout.write(`  ${cell(row, 'wall')}  ${cell(row, 'cpu')}  ${row.name}\n`);
}

const textOnly = 'text-only PDFs';

function kindOf(pages: readonly PageModel[]): string {
  if (pages.some(({ textSource }) => textSource === 'ocr' || textSource === 'mixed')) return 'PDFs that need OCR';
  return pages.some(({ layerFinding }) => layerFinding === 'hidden-layer') ? 'scans with a text layer' : textOnly;
}

// The small file comes first, which also fills the compile caches.
compare('start-up', extractions([path.join(samples, 'da-association', 'source.pdf')]), 3);

const reader = await openPageReader(defaultConfiguration, 1);
const documents = await Array.fromAsync(
  (await listSources([positionals[0] ?? samples], null)).sources,
  async (source) => {
    const { pages } = await reader.read(source.path);
    return { source: source.path, kind: kindOf(pages), pages: pages.length };
  },
).finally(reader.close);
for (const [kind, group] of Map.groupBy(documents, (document) => document.kind)) {
  if (values['text-only'] && kind !== textOnly) continue;
  const copies = fs.mkdtempSync(path.join(folder.path, 'group-'));
  const files = group.map(({ source }) => source);
  for (const [index, file] of files.entries()) fs.copyFileSync(file, path.join(copies, `${index}.pdf`));
  compare(`${kind}: ${group.length}, pages: ${group.reduce((sum, { pages }) => sum + pages, 0)}`, [
    { name: 'bare pdf.js', args: ['--input-type=module', '--eval', bareProgram, ...files] },
    ...python('pdfplumber, text', ['-c', pdfplumberProgram('page.extract_text()'), ...files]),
    ...python('pdfplumber, words and tables', [
      '-c',
      pdfplumberProgram('page.extract_words(); page.extract_tables()'),
      ...files,
    ]),
    ...extractions([copies], values['text-only'] ? [[]] : [[], ['--ocr', 'never']]),
  ]);
}

if (!values['text-only']) await compareOnScan();

async function compareOnScan(): Promise<void> {
  const [scan, length] = [path.join(folder.path, 'scan.pdf'), Number(values['scan-pages'])];
  const [wear, seed] = [{ resolution: 300, noise: 8 }, 7];
  const minutes = new Uint8Array(fs.readFileSync(path.join(packageRoot, 'fixtures', 'ocr', 'en-parish.pdf')));
  const { pages } = await scanOf(minutes, wear, seed, length);
  fs.writeFileSync(scan, scanPdf(Array.from({ length }, (_, index) => pages[index % pages.length] ?? []).flat(), wear));
  // The native engine has no row, because its killed `tesseract` processes would not be counted.
  compare(`a scan without text, pages: ${length}`, [
    ...python('OCRmyPDF', ['-m', 'ocrmypdf', '--language', 'eng', '--quiet', scan, path.join(folder.path, 'out.pdf')]),
    ...extractions([scan, '--ocr-languages', 'eng']),
  ]);
}
