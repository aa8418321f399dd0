// Measures what the tagger costs: CPU time per page, time and memory at start, and peak memory on a long document.
//
//   npx node bench/tagger.ts [FOLDER] [--rounds 10] [--pages 2000]
//
// FOLDER holds PDFs with a text layer; the default is the sample minutes. Reading the PDFs is not included.
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { taggerAnnotations } from '../extractors/sources/tagger/annotate.ts';
import { type Candidate, candidatesIn } from '../extractors/sources/tagger/decode/candidates.ts';
import { verdictsOf } from '../extractors/sources/tagger/verdicts.ts';
import { windowsOf } from '../extractors/sources/tagger/windows.ts';
import { packageRoot } from '../pipeline/config/installation.ts';
import { openReaderPool } from '../pipeline/pdf/pool.ts';
import { extractPages, extractPagesWithoutTagger, extractRuleFacts } from '../pipeline/run/extract-pages.ts';
import { listSources } from '../pipeline/run/sources.ts';
import { installedNetwork } from '../pipeline/tagger/network.ts';
import { compilerFlags } from '../pipeline/workers/worker-process.ts';
import type { ReadDocument } from '../schemas/pages.ts';
import type { Footprint } from './tagger-process.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: 'string', default: '10' }, pages: { type: 'string', default: '2000' } },
});
const shortPages = 5;
const steps = ['without tagger', 'with tagger', 'features', 'network', 'decoding'] as const;
type Step = (typeof steps)[number];

async function readFolder(folder: string): Promise<ReadDocument[]> {
  const { sources } = await listSources([folder], null);
  const readers = await openReaderPool({ size: 1 });
  const documents: ReadDocument[] = [];
  try {
    for (const source of sources) documents.push(await readers.read(source.path));
  } finally {
    await readers.close();
  }
  return documents.filter(({ pages }) => pages.some(({ words }) => words.length > 0));
}

/** Milliseconds of CPU for all documents. `network` includes looking up the ids of the features. */
async function timeRound(documents: readonly ReadDocument[]): Promise<Map<Step, number>> {
  const totals = new Map<Step, number>();
  const timed = async <T>(step: Step, work: () => T | Promise<T>): Promise<T> => {
    const before = process.cpuUsage();
    const result = await work();
    const { user, system } = process.cpuUsage(before);
    totals.set(step, (totals.get(step) ?? 0) + (user + system) / 1000);
    return result;
  };
  const network = await installedNetwork();
  for (const document of documents) {
    await timed('without tagger', () => extractPagesWithoutTagger(document));
    await timed('with tagger', () => extractPages(document));
    const rules = await extractRuleFacts(document);
    const verdicts = await timed('features', () => verdictsOf(rules));
    const candidates: Candidate[] = [];
    for (const window of await timed('features', () => [...windowsOf(rules)])) {
      const scored = await timed('network', () => network.run(window));
      candidates.push(...(await timed('decoding', () => candidatesIn(scored, verdicts, rules.segmented.layout.text))));
    }
    await timed('decoding', () => taggerAnnotations({ rules, candidates }));
  }
  return totals;
}

function footprint(pages: number, mode: 'tagger' | 'rules'): Footprint {
  const program = path.join(import.meta.dirname, 'tagger-process.ts');
  return JSON.parse(
    execFileSync(process.execPath, [...compilerFlags, program, String(pages), mode], { encoding: 'utf8' }),
  );
}

const printRow = (name: string, ...cells: readonly string[]): void =>
  console.log(name.padEnd(20) + cells.map((cell) => cell.padStart(16)).join(''));

const documents = await readFolder(positionals[0] ?? path.join(packageRoot, 'fixtures', 'golden'));
const pageCount = documents.reduce((sum, { pages }) => sum + pages.length, 0);
const rounds: Map<Step, number>[] = [];
for (let round = 0; round < Number(values.rounds); round++) rounds.push(await timeRound(documents));
const least = (step: Step): number => Math.min(...rounds.map((round) => round.get(step) ?? 0)) / pageCount;

console.log(`${documents.length} documents with ${pageCount} pages`);
printRow('CPU ms per page', `least of ${rounds.length}`);
for (const step of steps) printRow(step, least(step).toFixed(2));
printRow('with / without', `${(least('with tagger') / least('without tagger')).toFixed(2)}×`);

const short = footprint(shortPages, 'tagger');
const { wall, cpu, megabytes } = short.start;
console.log(
  `\nloading the model: ${wall.toFixed(0)} ms, ${cpu.toFixed(0)} ms of CPU, ${megabytes.toFixed(0)} MB resident\n`,
);
printRow('peak resident MB', 'without tagger', 'with tagger');
for (const pages of [shortPages, Number(values.pages)]) {
  const both = [footprint(pages, 'rules'), pages === shortPages ? short : footprint(pages, 'tagger')];
  printRow(`${pages} pages, unsplit`, ...both.map(({ peakMegabytes }) => peakMegabytes.toFixed(0)));
}
