// What a transcription states, through the command line: without images, in search and on the website, and against the ink.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { bookOf, meetingPage } from '#fixtures/transcribed/book.ts';
import { pageXml, writeFiles } from '#fixtures/transcribed/formats.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { minutebook } from '#tests/apps/command.ts';
import { newFolder } from '#tests/upgrade/frozen-store.ts';
import { head, margin, pageFile, region } from './page-files.ts';

async function extracted(...args: string[]): Promise<MinutesRecord[]> {
  const { stdout } = await minutebook(['extract', ...args]);
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

const files = {
  '1.xml': pageFile(
    head,
    margin(4, 'Bench'),
    margin(5, '', 'see Gasworks'),
    region(350, 4, [
      'A letter was read about the bench on the green, and',
      'after a long discussion of its state and of the cost',
      'it was resolved that the bench be repaired.',
    ]),
  ),
  '2.xml': pageFile(
    margin(0, 'Relief'),
    region(350, 0, [
      'An application for relief was read by the Clerk.',
      'It was resolved to pay Ulla Zandvoort.|blackening {offset:23; length:14;}',
    ]),
  ),
};

it('keeps margins and redactions without images, and finds a note', async () => {
  const [book, store, site] = [writeFiles(newFolder(), files), newFolder(), newFolder()];
  const [record] = await extracted(book, '--text-files', '--join-pages');
  expect(record?.items.map(({ title, decisions }) => [title, decisions.at(-1)?.text])).toEqual([
    ['Bench', expect.stringContaining('bench be repaired')],
    ['Relief', 'It was resolved to pay █████ █████.'],
  ]);
  await minutebook(['import', book, '--text-files', '--join-pages', '--store', store]);
  const { stdout } = await minutebook(['search', 'Gasworks', '--json', '--store', store]);
  expect(JSON.parse(stdout).total).toBe(1);
  await minutebook(['publish', '--unreviewed', '--out', site, '--store', store]);
  const published = fs
    .readdirSync(site, { recursive: true, withFileTypes: true })
    .flatMap((entry) => (entry.isFile() ? fs.readFileSync(path.join(entry.parentPath, entry.name), 'latin1') : []))
    .join();
  expect(published).toContain('bench be repaired');
  expect(published).not.toContain('Zandvoort');
});

it('keeps the redactions of a transcription that is named directly', async () => {
  const { stdout } = await minutebook(['extract', path.join(writeFiles(newFolder(), files), '2.xml')]);
  expect(stdout).toContain('to pay █████');
  expect(stdout).not.toContain('Zandvoort');
});

it('chooses the scale that puts the lines on ink', async () => {
  const [page] = (await bookOf([meetingPage(5)])).pages;
  if (!page) throw new Error('No page.');
  const stating = (factor: number) =>
    pageXml(page, '1.jpg').replace(/(?<=image(?:Width|Height)=")\d+/g, (size) => String(factor * Number(size)));
  const scales = { right: 1, twice: 2, half: 0.5 };
  const root = newFolder();
  for (const [name, factor] of Object.entries(scales))
    writeFiles(path.join(root, name), { '1.jpg': page.jpeg, '1.xml': stating(factor) });
  const records = await Array.fromAsync(
    Object.keys(scales),
    async (name) => (await extracted(path.join(root, name)))[0],
  );
  const places = records.map((record) => [
    record?.extraction.pages[0]?.unchecked,
    record?.items[1]?.evidence[0]?.box[1],
  ]);
  expect(places).toEqual(Array(3).fill([undefined, expect.closeTo(301, -1)]));
});
