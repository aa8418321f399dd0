// The same minutes, as the programs of offices and archives print them, rewrite them and make them searchable.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { MinutesRecord } from '#schemas/record.ts';
import { minutebook } from '#tests/apps/command.ts';
import { launchBrowser } from '#tests/apps/review/browser.ts';
import { emptyFolder, removeFolders } from '#tests/exports/exporting.ts';
import { imported } from '#tests/exports/pdf/reading.ts';

const folder = emptyFolder();
const fonts = ['Inter', 'Carlito'];
const html = (font: string) => `<meta charset="utf-8"><body style="font: 12pt ${font}; margin: 2cm">
<h2>Thornwick Parish Council</h2><p>Minutes of the meeting held on 9 January 2024 at 19:30</p>
<p>Present: Maud Griffith (Chair), Owen Tarrant, Sofia Whitfield</p>
<h3>1. Traffic at the playing field</h3><p>The officer gave the figures for the first fifteen weeks.</p>
<p>RESOLVED: that two signs be bought for £400.</p>
<h3>2. Staff office</h3><p>The fittings are sufficient for the time being.</p>
<p>RESOLVED: that the matter be deferred to the next meeting.</p>`;

const run = (program: string, ...args: string[]) =>
  promisify(execFile)(program, args, { cwd: folder, env: { ...process.env, OMP_THREAD_LIMIT: '1' } });

async function print(): Promise<void> {
  const browser = await launchBrowser();
  try {
    for (const font of fonts) {
      const page = await browser.newPage();
      await page.setContent(html(font));
      await page.pdf({ path: path.join(folder, `in/chromium-${font}.pdf`) });
    }
  } finally {
    await browser.close();
  }
  fs.writeFileSync(path.join(folder, 'libreoffice.html'), html('Carlito'));
  const profile = `-env:UserInstallation=${pathToFileURL(path.join(folder, 'profile'))}`;
  await run('soffice', profile, '--headless', '--convert-to', 'pdf', '--outdir', 'in', 'libreoffice.html');
}

async function exportOwn(): Promise<void> {
  const { place } = await imported({ 'scan.png': fs.readFileSync(path.join(folder, 'scan.png')) });
  for (const [name, ...options] of [
    ['searchable', '--all'],
    ['public', '--public'],
  ] as const) {
    await minutebook(['export', '--store', place, '--to', 'pdf', '--out', name, ...options], folder);
    const [file = ''] = fs.globSync(`${name}/*/*.pdf`, { cwd: folder });
    fs.copyFileSync(path.join(folder, file), path.join(folder, `in/${name}.pdf`));
  }
}

beforeAll(async () => {
  fs.mkdirSync(path.join(folder, 'in'));
  await print();
  const printed = 'in/chromium-Carlito.pdf';
  await run('gs', '-q', '-o', 'in/ghostscript.pdf', '-sDEVICE=pdfwrite', printed);
  await run('pdftocairo', '-pdf', printed, 'in/cairo.pdf');
  await run('pdftoppm', '-r', '300', '-gray', '-png', '-singlefile', printed, 'scan');
  await run('tesseract', 'scan.png', 'in/tesseract', 'pdf');
  await run('ocrmypdf', 'scan.png', 'in/ocrmypdf.pdf');
  await run('ocrmypdf', '--pdf-renderer', 'hocr', '--output-type', 'pdf', 'scan.png', 'in/ocrmypdf-hocr.pdf');
  await exportOwn();
  await minutebook(['extract', 'in', '--out', 'out', '--quiet'], folder);
});
afterAll(removeFolders);

it.each([
  ...fonts.map((font) => `chromium-${font}`),
  ...['libreoffice', 'ghostscript', 'cairo', 'tesseract', 'ocrmypdf', 'ocrmypdf-hocr', 'searchable', 'public'],
])('reads the copy of %s from its text layer', (name) => {
  const json = fs.readFileSync(path.join(folder, `out/${name}.json`), 'utf8');
  const { meeting, attendance, items, extraction }: MinutesRecord = JSON.parse(json);
  expect(json).not.toContain('\ufffd');
  // LibreOffice starts a web page with a blank sheet.
  expect(extraction.pages.at(-1)?.textSource).toBe('text-layer');
  expect([meeting.date, meeting.startTime]).toEqual(['2024-01-09', '19:30']);
  expect(attendance.map((each) => each.name)).toEqual(['Maud Griffith', 'Owen Tarrant', 'Sofia Whitfield']);
  expect(items.map(({ title, decisions }) => [title, ...decisions.map(({ outcome }) => outcome)])).toEqual([
    ['Traffic at the playing field', 'adopted'],
    ['Staff office', 'postponed'],
  ]);
});
