// A folder of PDFs to milliseconds a page of each step after reading, cold and warm, beside what bare pdf.js takes.
//
//   node bench/stages.ts FOLDER [ROUNDS]     (without FOLDER: the sample minutes of the project)
import path from 'node:path';
import { layOut } from '../extractors/layout/lay-out.ts';
import { segment } from '../extractors/segment/segment.ts';
import { extractFacts } from '../extractors/sources/rules/rules.ts';
import { validate } from '../extractors/validation/validate.ts';
import { openReaderPool } from '../pipeline/pdf/pool.ts';
import { listSources } from '../pipeline/run/sources.ts';
import type { ReadDocument } from '../schemas/pages.ts';
import { openBareReader } from './bare-times.ts';

/** Rounds over all documents: compiled code is near its fastest after about twenty. */
const defaultRounds = 20;

const samples = path.join(import.meta.dirname, '..', 'fixtures', 'golden');
const steps = ['lay out', 'segment', 'extract', 'validate', 'all'] as const;
type Times = Readonly<Record<(typeof steps)[number], number>>;

const original = { sha256: '0'.repeat(64), name: 'bench.pdf', size: 0 };
const build = { pipelineVersion: 'bench', configHash: 'bench' };

const pagesOf = ({ pages }: ReadDocument): number => Math.max(1, pages.length);

/** Milliseconds a page. */
function timed(document: ReadDocument): Times {
  const marks = [performance.now()];
  const layout = layOut(document);
  marks.push(performance.now());
  const segmented = segment(layout);
  marks.push(performance.now());
  const facts = extractFacts(segmented);
  marks.push(performance.now());
  validate(facts, original, build);
  marks.push(performance.now());
  const between = (from: number, to: number): number => ((marks[to] ?? 0) - (marks[from] ?? 0)) / pagesOf(document);
  return {
    'lay out': between(0, 1),
    segment: between(1, 2),
    extract: between(2, 3),
    validate: between(3, 4),
    all: between(0, 4),
  };
}

/** The middle value when each document counts once for each of its pages. */
function medianOfPages(documents: readonly ReadDocument[], times: readonly number[]): number {
  const pages = documents.flatMap((document, i) => document.pages.map(() => times[i] ?? 0));
  return pages.toSorted((one, other) => one - other)[Math.floor(pages.length / 2)] ?? 0;
}

const { sources } = await listSources([process.argv[2] ?? samples], null);
const readers = await openReaderPool({ size: 1 });
const read: { file: string; document: ReadDocument }[] = [];
try {
  for (const { path: file } of sources) read.push({ file, document: await readers.read(file) });
} finally {
  await readers.close();
}
const printed = read.filter(({ document }) => document.pages.some(({ words }) => words.length > 0));
const documents = printed.map(({ document }) => document);
const rounds: Times[][] = [];
const bare: number[] = printed.map(() => Number.POSITIVE_INFINITY);
// Both by turns, as the speed of a machine changes by the minute; each in its own process, as in a run.
const bareReader = openBareReader();
for (let round = 0; round < Number(process.argv[3] ?? defaultRounds); round++) {
  const times: Times[] = [];
  for (const [i, { file, document }] of printed.entries()) {
    bare[i] = Math.min(bare[i] ?? 0, await bareReader.timeOf(file));
    times.push(timed(document));
  }
  rounds.push(times);
}
bareReader.close();
const least = (step: keyof Times) => documents.map((_, i) => Math.min(...rounds.map((round) => round[i]?.[step] ?? 0)));

const row = (name: string, ...values: readonly number[]): string =>
  [name.padEnd(12), ...values.map((value) => value.toFixed(2).padStart(12))].join('');
console.log(`${documents.length} documents with text, milliseconds of a page (median)`);
console.log(['step'.padEnd(12), 'first round'.padStart(12), `least of ${rounds.length}`.padStart(12)].join(''));
for (const step of steps) {
  const first = rounds[0]?.map((times) => times[step]) ?? [];
  console.log(row(step, medianOfPages(documents, first), medianOfPages(documents, least(step))));
}
console.log(`${'bare pdf.js'.padEnd(24)}${medianOfPages(documents, bare).toFixed(2).padStart(12)}`);
