// The links of a search feed lead to the pages that the website's own links lead to, or name no page.
import fs from 'node:fs';
import path from 'node:path';
import { PDFDocument } from '@cantoo/pdf-lib';
import { afterAll, expect, it } from 'vitest';
import type { SearchDocument } from '#exports/search/item-document.ts';
import { scanOf } from '#fixtures/degraded/scan.ts';
import { minutebook } from '../apps/command.ts';
import { emptyFolder, removeFolders } from './exporting.ts';
import { header, minutesPdf, openItems } from './pdf/documents.ts';

afterAll(removeFolders);

const siteUrl = 'https://example.org/minutes/';
const dates = ['9 January', '6 February', '5 March', '2 April', '7 May', '4 June'].map((day) => `${day} 2024`);
const pagesOf = (date: string) => [
  [...header(date), ...openItems('fence')],
  ['# 3. Pavilion', 'It was RESOLVED that the pavilion be sold.', 'The meeting closed at 9 pm.'],
];

async function archiveOf(pdf: Uint8Array) {
  const folder = emptyFolder();
  const [file, site] = [path.join(folder, 'minutes.pdf'), path.join(folder, 'site')];
  const run = async (...args: string[]) => {
    const { code, stdout, stderr } = await minutebook([...args, '--store', path.join(folder, 'store')]);
    expect(code, stdout + stderr).toBe(0);
  };
  fs.writeFileSync(file, pdf);
  await run('import', file, '--already-public');
  await run('publish', '--out', site);
  /** For each item of the first two meetings: its page in the original, by the feed and by the website. */
  return async (...options: string[]) => {
    const out = emptyFolder();
    await run('export', '--to', 'meilisearch', '--out', out, '--site-url', siteUrl, ...options);
    const hits: SearchDocument[] = fs
      .globSync('documents-*', { cwd: out })
      .flatMap((name) => fs.readFileSync(path.join(out, name), 'utf8').trim().split('\n'))
      .map((line) => JSON.parse(line));
    return hits
      .toSorted((one, other) => one.pageStart - other.pageStart)
      .filter(({ number }) => number !== '2')
      .slice(0, 4)
      .map(({ pageStart, pageUrl, itemUrl = '' }) => {
        const [page = '', anchor] = itemUrl.slice(siteUrl.length).split('#');
        const section = fs.readFileSync(path.join(site, page), 'utf8').split(`id="${anchor}"`)[1] ?? '';
        return [pageStart, pageUrl?.replace(/^.*\./u, '') ?? null, /pdf#page=\d+/u.exec(section)?.[0]];
      });
  };
}

it('skips the typed copies of scans, and has no link to a PDF that the website lacks', async () => {
  const pages = pagesOf('9 January 2024');
  const pdf = await PDFDocument.load(minutesPdf(pages.flatMap((rows) => [rows, rows])));
  const scan = await scanOf(minutesPdf(pages), { resolution: 150 }, 1);
  for (const [at, { jpeg }] of scan.pages.entries())
    pdf.getPage(2 * at).drawImage(await pdf.embedJpg(new Uint8Array(jpeg)), { width: 595, height: 842 });
  const links = await archiveOf(await pdf.save());
  expect(await links()).toEqual([
    [1, 'pdf#page=1', 'pdf#page=1'],
    [3, 'pdf#page=2', 'pdf#page=2'],
  ]);
  expect((await links('--no-site-pdf')).map(([, link]) => link)).toEqual([null, null]);
});

it('names no page after the index of a volume, and counts from the start of each later meeting', async () => {
  const index = ['# Index', ...dates.map((date, at) => `${date} ........ ${2 * at + 2}`)];
  const links = await archiveOf(minutesPdf([index, ...dates.flatMap(pagesOf)]));
  expect(await links()).toEqual([
    [2, 'pdf', 'pdf#page=1'],
    [3, 'pdf', 'pdf#page=2'],
    [4, 'pdf#page=1', 'pdf#page=1'],
    [5, 'pdf#page=2', 'pdf#page=2'],
  ]);
});
