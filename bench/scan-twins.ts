// Scores the minutes of fixtures/layouts, as text and as degraded scans of the same pages.
//
//   node bench/scan-twins.ts --folder scans/     keeps the scans and their gold in the folder
//   node bench/scan-twins.ts --misses            also lists every difference between the scans and the gold
import { mkdir, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { extractGold } from '#evaluation/extraction.ts';
import { readGold } from '#evaluation/gold-set.ts';
import { type EvaluationReport, evaluate } from '#evaluation/report.ts';
import { missLines } from '#evaluation/report-text.ts';
import { f1, type Group } from '#evaluation/tally.ts';
import { scanOf } from '#fixtures/degraded/scan.ts';
import type { Wear } from '#fixtures/degraded/scanner.ts';

/** What archives get, from good to bad; each document is scanned in the next way. */
const wears: readonly Wear[] = [
  { resolution: 200, noise: 8, jpeg: 75 },
  { resolution: 150, noise: 12, jpeg: 70 },
  { resolution: 200, skew: 1.2, noise: 12, shade: 60 },
  { resolution: 200, blur: 0.8, dust: 0.0005, jpeg: 60 },
  { resolution: 300, skew: -0.7, noise: 10 },
];

const { values } = parseArgs({
  options: {
    folder: { type: 'string' },
    misses: { type: 'boolean', default: false },
  },
});

const folder = values.folder ?? (await mkdtemp(path.join(os.tmpdir(), 'minutebook-twins-')));
const layouts = path.join(import.meta.dirname, '../fixtures/layouts');
await makeScans();
const text = await reportOn(layouts, 'never');
const scan = await reportOn(folder, 'auto');
console.log(table(text, scan).join('\n'));
if (values.misses) console.log(missLines(scan).join('\n'));

/** The number that ends a document's name seeds its scan. */
async function makeScans(): Promise<void> {
  await mkdir(folder, { recursive: true });
  for (const { pdf, gold } of await readGold(layouts)) {
    const name = path.basename(pdf, '.pdf');
    const seed = Number(name.split('-').at(-1));
    const wear = wears[(seed - 1) % wears.length];
    if (wear === undefined) throw new Error(`The name of ${pdf} must end with a number.`);
    const scanned = await scanOf(new Uint8Array(await readFile(pdf)), wear, seed);
    await writeFile(path.join(folder, `${name}.pdf`), scanned.pdf);
    await writeFile(path.join(folder, `${name}.gold.json`), JSON.stringify(gold));
  }
}

async function reportOn(documents: string, ocr: 'auto' | 'never'): Promise<EvaluationReport> {
  const golds = await readGold(documents);
  const find = await extractGold(golds, {
    configuration: { ocr, limits: {} },
    jobs: os.availableParallelism(),
    signal: new AbortController().signal,
    onOutcome: () => undefined,
  });
  return evaluate(golds, find);
}

function table(ofText: EvaluationReport, ofScan: EvaluationReport): readonly string[] {
  const points = (share: number | null): string => (share === null ? '–' : (100 * share).toFixed(1)).padStart(8);
  const row = (name: string, one: number | null, other: number | null): string =>
    name.padEnd(24) + points(one) + points(other);
  const groups = Object.keys(ofText.tallies) as readonly Group[];
  return [
    `${''.padEnd(24)}${'text'.padStart(8)}${'scan'.padStart(8)}`,
    row('overall', ofText.overall, ofScan.overall),
    ...groups.map((group) => row(group, f1(ofText.tallies[group]), f1(ofScan.tallies[group]))),
    ...Object.keys(ofText.languages).map((language) =>
      row(`  ${language}`, ofText.languages[language] ?? null, ofScan.languages[language] ?? null),
    ),
  ];
}
