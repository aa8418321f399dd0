// Time and peak memory of `minutebook import` on synthetic volumes with ten full pages per meeting (Linux).
//
//   npm run build && node bench/volumes/import.ts [PAGES…]
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import PDFDocument from 'pdfkit';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { childCpuSeconds, childMemory } from '../child-processes.ts';

const pagesPerMeeting = 10;
const itemsPerPage = 3;
const subjects = [
  'Harbour wall',
  'Library roof',
  'Street lighting',
  'Allotments',
  'Playing field',
  'Car park',
  'Cemetery',
];
const dateFormat = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' });

function writeItem(pdf: PDFKit.PDFDocument, number: number, meeting: number): void {
  const subject = subjects[(number + meeting) % subjects.length];
  const report = `The Clerk reported that ${number + meeting} residents had written about the work since the spring, and that the surveyor expected it to take ${number + 1} weeks. Members discussed the cost and the effect on the neighbours. `;
  pdf.moveDown().font('Helvetica-Bold').text(`${number}. ${subject}, stage ${number}`);
  pdf.font('Helvetica').text(report.repeat(4)).moveDown(0.5);
  pdf.text(`RESOLVED that the tender of £${100 * number + meeting} be accepted. Carried unanimously.`);
}

function volumePdf(pages: number): Promise<Buffer> {
  const pdf = new PDFDocument({ autoFirstPage: false, size: 'A4', margin: 50 });
  for (let at = 0; at < pages; at++) {
    const [meeting, page] = [Math.floor(at / pagesPerMeeting), at % pagesPerMeeting];
    const date = dateFormat.format(Date.UTC(1990, 0, 8 + 14 * meeting));
    pdf
      .addPage()
      .fontSize(11)
      .font('Helvetica')
      .text(String(at + 1), 290, 775)
      .text('Eastby Town Council', 50, 50);
    if (page === 0) {
      pdf.moveDown().font('Helvetica-Bold').text(`Minutes of the meeting held on ${date}`);
      pdf.moveDown().font('Helvetica').text('Present: Ann Reed (Chair), Tom Hale, Mary Lowe, John Pike');
    }
    for (let item = 1; item <= itemsPerPage; item++) writeItem(pdf, page * itemsPerPage + item, meeting);
  }
  pdf.end();
  return buffer(pdf);
}

async function measure(pages: number): Promise<string> {
  using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'minutebook-bench-'));
  const file = path.join(folder.path, 'volume.pdf');
  fs.writeFileSync(file, await volumePdf(pages));
  const before = { wall: performance.now(), cpu: childCpuSeconds() };
  const args = ['import', file, '--store', path.join(folder.path, 'store'), '--jobs', '1'];
  const child = spawn(process.execPath, [path.join(packageRoot, 'bin', 'minutebook.mjs'), ...args]);
  let peak = 0;
  using _sampler = setInterval(() => {
    peak = Math.max(peak, ...childMemory());
  }, 50);
  const [[status], ...output] = await Promise.all([once(child, 'close'), text(child.stdout), text(child.stderr)]);
  if (status !== 0) throw new Error(`The import exited with ${status}: ${output.join('')}`);
  const [wall, cpu] = [(performance.now() - before.wall) / 1000, childCpuSeconds() - before.cpu];
  return `${pages} pages: ${wall.toFixed(1)} s, CPU ${cpu.toFixed(1)} s, ${Math.round(peak / 1e6)} MB in all processes\n${output.join('')}\n`;
}

// Fills the compile caches.
await measure(pagesPerMeeting);
const sizes = process.argv.slice(2).map(Number);
for (const pages of sizes.length > 0 ? sizes : [200, 2000]) process.stdout.write(await measure(pages));
