// CPU time and peak memory of `minutebook import` on transcribed pages of 300 dpi, against OCR of the same images (Linux).
//
//   npm run build && node bench/transcriptions.ts [PAGES] [OCR_PAGES]
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { bookOf, meetingPage } from '#fixtures/transcribed/book.ts';
import { exportOf, writeFiles } from '#fixtures/transcribed/formats.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { childCpuSeconds, childMemory } from './child-processes.ts';

const [pageCount = 1_000, ocrCount = 8] = process.argv.slice(2).map(Number);

/** A meeting of four pages, which is repeated. The last three are full, with about 450 words each. */
const prose = meetingPage(5).filter((line) => line.length > 60);
const full = (page: number): string[] => [
  `${page + 3}. Other business`,
  ...Array.from({ length: 38 }, (_, row) => prose[(row + page) % prose.length] ?? ''),
];
const { pages } = await bookOf([meetingPage(5), ...[0, 1, 2].map(full)], { resolution: 300 });

async function measure(count: number, ...options: string[]): Promise<{ cpu: number; peak: number }> {
  using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
  const repeated = Array.from({ length: count }, (_, index) => pages[index % pages.length] ?? []).flat();
  const book = writeFiles(path.join(folder.path, 'book'), exportOf(repeated));
  const args = ['import', book, '--store', path.join(folder.path, 'store'), '--jobs', '1', ...options];
  const before = childCpuSeconds();
  const child = spawn(process.execPath, [path.join(packageRoot, 'bin', 'minutebook.mjs'), ...args]);
  let peak = 0;
  using _sampler = setInterval(() => {
    peak = Math.max(peak, ...childMemory());
  }, 200);
  const [[status], ...output] = await Promise.all([once(child, 'close'), text(child.stdout), text(child.stderr)]);
  if (status !== 0) throw new Error(`The import exited with ${status}: ${output.join('')}`);
  return { cpu: childCpuSeconds() - before, peak };
}

/** The cost of starting, which the time for a page leaves out. */
const start = await measure(1);
const transcribed = await measure(pageCount);
const ocr = await measure(ocrCount, '--no-transcriptions', '--join-pages', '--ocr-languages', 'eng');
const [own, other] = [(transcribed.cpu - start.cpu) / (pageCount - 1), (ocr.cpu - start.cpu) / ocrCount];
process.stdout.write(
  `CPU seconds for a page: ${own.toFixed(2)} transcribed, ${other.toFixed(2)} with OCR (${(own / other).toFixed(3)})\n` +
    `${pageCount} transcribed pages: ${Math.round(transcribed.peak / 1e6)} MB in all processes\n`,
);
