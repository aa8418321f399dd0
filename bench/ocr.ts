// Accuracy, CPU time and memory of both OCR engines on synthetic scans, against the bare `tesseract` program (Linux).
//
//   node bench/ocr.ts [--seeds 2] [--only dense]      30 sparse and 3 dense pages per seed
//   node bench/ocr.ts --quick                         only the Danish municipal pages: 10 sparse and 1 dense
//   node bench/ocr.ts --pages 300 [--engine native]   memory during one long scan
//   node bench/ocr.ts --text minutes.pdf --scan scan.pdf --language dan
//                                                     error rates on a scan whose pages also exist as text
import { randomUUID } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import * as z from 'zod';
import { scanOf, scanPdf } from '#fixtures/degraded/scan.ts';
import type { ScannedPage, Wear } from '#fixtures/degraded/scanner.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { type OcrPool, openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { ocrEngines } from '#pipeline/system/config/configuration.ts';
import { nativeVersion } from '#pipeline/system/config/native-ocr-version.ts';
import { type OcrLanguage, ocrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import type { PageModel } from '#schemas/pages.ts';
import { childCpuSeconds, childMemory } from './child-processes.ts';
import { type BoxedWord, characterErrorRate, rowText } from './error-rate.ts';
import { ourLanguageData, readNative } from './native-tesseract.ts';
import { comparePair, pairTable } from './scan-pair.ts';
import { typewrittenPage } from './typewritten-page.ts';

type Wears = readonly (readonly [string, Wear])[];

/** What is done to the pages, from good scans to bad ones. */
const sparseWears: Wears = [
  ['300 dpi', { resolution: 300 }],
  ['200 dpi', { resolution: 200 }],
  ['150 dpi', { resolution: 150, jpeg: 80 }],
  ['200 dpi, noise, JPEG 60', { resolution: 200, noise: 25, jpeg: 60 }],
  ['150 dpi, noise, JPEG 60', { resolution: 150, noise: 20, jpeg: 60 }],
  ['200 dpi, skewed by 1°', { resolution: 200, skew: 1, noise: 8 }],
  ['200 dpi, skewed by -2.5°', { resolution: 200, skew: -2.5, noise: 8 }],
  ['200 dpi, shadow', { resolution: 200, shade: 110, noise: 10 }],
  ['200 dpi, dust', { resolution: 200, dust: 0.002 }],
  ['200 dpi, blurred', { resolution: 200, blur: 1.3 }],
];
/** A sparse page is the first of some synthetic minutes. A dense one is filled with their words, typewritten. */
const density = z.enum(['sparse', 'dense']);
type Density = z.infer<typeof density>;
const wearsOf: Readonly<Record<Density, Wears>> = {
  sparse: sparseWears,
  dense: [['300 dpi, noise', { resolution: 300, noise: 8 }]],
};
const allStyles: readonly (readonly [string, OcrLanguage])[] = [
  ['da-municipal-a', 'dan'],
  ['da-association', 'dan'],
  ['en-council-rollcall', 'eng'],
];
/** Seeds the noise and dust of the scans. */
const firstSeed = 7;
const minutesOf = async (style: string): Promise<Uint8Array> =>
  new Uint8Array(await readFile(new URL(`../fixtures/ocr/${style}.pdf`, import.meta.url)));

interface Sample {
  readonly wear: string;
  readonly language: OcrLanguage;
  readonly skew: number;
  readonly page: ScannedPage;
  readonly printed: string;
  readonly pdf: string;
  readonly jpeg: string;
}

const { values } = parseArgs({
  options: {
    pages: { type: 'string' },
    seeds: { type: 'string', default: '1' },
    quick: { type: 'boolean', default: false },
    only: { type: 'string' },
    engine: { type: 'string', default: 'tesseract.js' },
    text: { type: 'string' },
    scan: { type: 'string' },
    language: { type: 'string', default: 'eng' },
  },
});
const paddle = values.engine === 'paddle' && ({ paddle: true } as const);
const styles = values.quick ? allStyles.slice(0, 1) : allStyles;
const cores = os.availableParallelism();
const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-bench-'));
try {
  const { pages, seeds, only, text, scan, language } = values;
  const densities = only === undefined ? density.options : [density.parse(only)];
  if (text !== undefined && scan !== undefined)
    console.log(pairTable(await comparePair({ text, scan, language: ocrLanguage.parse(language) })));
  else if (pages === undefined) for (const each of densities) await compare(each, Number(seeds));
  else await longScan(Number(pages));
} finally {
  await rm(folder, { recursive: true, force: true });
}

/** Every style in every state. */
async function makeSamples(kind: Density, seed: number): Promise<readonly Sample[]> {
  const readers = await openReaderPool({ size: 1 });
  const pagesOf = async (pdf: Uint8Array): Promise<readonly PageModel[]> => {
    const file = path.join(folder, `${randomUUID()}.pdf`);
    await writeFile(file, pdf);
    return (await readers.read(file)).pages;
  };
  const samples: Sample[] = [];
  for (const [style, language] of styles) {
    const minutes = await minutesOf(style);
    const words = (await pagesOf(minutes)).flatMap((page) => page.words.map(({ text }) => text));
    const pdf = kind === 'dense' ? typewrittenPage(words) : minutes;
    const printed = rowText((await pagesOf(pdf))[0]?.words ?? []);
    for (const [wear, how] of wearsOf[kind]) {
      const scan = await scanOf(pdf, how, seed, 1);
      const [page] = scan.pages;
      if (page === undefined) continue;
      const stem = path.join(folder, `${style}-${seed}-${samples.length}`);
      await writeFile(`${stem}.pdf`, scan.pdf);
      await writeFile(`${stem}.jpg`, page.jpeg);
      samples.push({ wear, language, skew: how.skew ?? 0, page, printed, pdf: `${stem}.pdf`, jpeg: `${stem}.jpg` });
    }
  }
  await readers.close();
  return samples;
}

interface Contender {
  readonly name: string;
  /** Matches the command line of its process. */
  readonly command: RegExp;
  read(sample: Sample): Promise<readonly BoxedWord[]>;
}

interface Measurement {
  readonly name: string;
  readonly wear: string;
  readonly errorRate: number;
  readonly cpuSeconds: number;
  readonly peakBytes: number;
}

/** The contenders take turns page by page, so other load on the machine affects them equally. Start-up is included. */
async function compare(kind: Density, seeds: number): Promise<void> {
  console.log(`${kind} pages, ${nativeVersion()}`);
  const wears = wearsOf[kind];
  // Replacing an OCR process, even after its last page, would lose the CPU time of its children.
  const options = { size: 1, limits: { pagesPerProcess: seeds * styles.length * wears.length + 1 } };
  const [js, native] = [await openOcrPool(options), await openOcrPool({ ...options, engine: 'native' })];
  const data = await ourLanguageData([...new Set(styles.map(([, language]) => language))]);
  const contenders: readonly Contender[] = [
    {
      name: 'tesseract.js',
      command: /--allow-worker/,
      read: (sample) => readWith(js, sample),
    },
    { name: 'native', command: /--allow-child-process/, read: (sample) => readWith(native, sample) },
    {
      name: 'bare tesseract',
      command: /^tesseract/,
      read: async ({ jpeg, language, skew, page }) =>
        deskewed(await readNative(jpeg, language, data.folder), skew, page),
    },
  ];
  const measurements: Measurement[] = [];
  try {
    for (let seed = firstSeed; seed < firstSeed + seeds; seed += 1)
      for (const sample of await makeSamples(kind, seed))
        for (const contender of contenders) measurements.push(await measure(contender, sample));
  } finally {
    await Promise.all([js.close(), native.close(), data.remove()]);
  }
  report(measurements, wears);
}

async function readWith(pool: OcrPool, { pdf, language }: Sample): Promise<readonly BoxedWord[]> {
  const { failed, words } = await pool.recognise({ path: pdf, page: 1, images: 1, languages: [language], ...paddle });
  if (failed !== null) throw new Error(`${pdf} failed: ${failed}.`);
  return words;
}

async function measure({ name, command, read }: Contender, sample: Sample): Promise<Measurement> {
  let peakBytes = 0;
  const watch = setInterval(() => {
    peakBytes = Math.max(peakBytes, ...childMemory(command));
  }, 100);
  const before = childCpuSeconds();
  const words = await read(sample).finally(() => clearInterval(watch));
  const cpuSeconds = childCpuSeconds() - before;
  const errorRate = characterErrorRate(sample.printed, rowText(words));
  return { name, wear: sample.wear, errorRate, cpuSeconds, peakBytes };
}

function report(measurements: readonly Measurement[], wears: Wears): void {
  const columns = [...Map.groupBy(measurements, ({ name }) => name).values()];
  const row = (label: string, cell: (pages: readonly Measurement[]) => string): void =>
    console.log(label.padEnd(28) + columns.map((pages) => cell(pages).padStart(16)).join(''));
  const errorRate = (pages: readonly Measurement[]): string => `${(100 * mean(pages, 'errorRate')).toFixed(2)} %`;
  const bareSeconds = mean(columns.at(-1) ?? [], 'cpuSeconds');
  row('character error rate', (pages) => pages[0]?.name ?? '');
  for (const [wear] of wears) row(wear, (pages) => errorRate(pages.filter((page) => page.wear === wear)));
  row('mean', errorRate);
  row('CPU seconds a page', (pages) => mean(pages, 'cpuSeconds').toFixed(2));
  row('relative throughput', (pages) => (bareSeconds / mean(pages, 'cpuSeconds')).toFixed(2));
  row('peak memory, MB', (pages) => (Math.max(...pages.map(({ peakBytes }) => peakBytes)) / 1e6).toFixed(0));
}

function mean(pages: readonly Measurement[], field: 'errorRate' | 'cpuSeconds'): number {
  return pages.reduce((sum, page) => sum + page[field], 0) / pages.length;
}

/** Moves the words of a skewed image to where they would be without the skew. */
function deskewed(words: readonly BoxedWord[], skew: number, { width, height }: ScannedPage): readonly BoxedWord[] {
  const [sine, cosine] = [Math.sin((-skew * Math.PI) / 180), Math.cos((-skew * Math.PI) / 180)];
  return words.map(({ text, box: [left, top, wide, high] }) => {
    const [x, y] = [left + wide / 2 - width / 2, top + high / 2 - height / 2];
    const [middleX, middleY] = [x * cosine - y * sine + width / 2, x * sine + y * cosine + height / 2];
    return { text, box: [middleX - wide / 2, middleY - high / 2, wide, high] };
  });
}

async function longScan(count: number): Promise<void> {
  const pdf = await minutesOf('en-parish');
  const { pages } = await scanOf(pdf, { resolution: 200, noise: 10 }, firstSeed, 3);
  const file = path.join(folder, 'long.pdf');
  const many = Array.from({ length: count }, (_, index) => pages[index % pages.length]).filter(
    (page) => page !== undefined,
  );
  await writeFile(file, scanPdf(many, { resolution: 200 }));
  const pool = await openOcrPool({ size: cores, engine: z.enum(ocrEngines).parse(values.engine) });
  const started = performance.now();
  let done = 0;
  const one = async (page: number): Promise<void> => {
    const { failed } = await pool.recognise({ path: file, page, images: 1, languages: ['eng'], ...paddle });
    if (failed !== null) throw new Error(`Page ${page} failed: ${failed}.`);
    done += 1;
    if (done % 25 > 0) return;
    const memory = childMemory().map((bytes) => `${(bytes / 1e6).toFixed(0)} MB`);
    const minutes = (performance.now() - started) / 60_000;
    console.log(`${done} pages, ${(done / minutes).toFixed(1)} a minute, OCR processes ${memory.join(', ')}`);
  };
  await Promise.all(many.map((_, index) => one(index + 1)));
  await pool.close();
}
