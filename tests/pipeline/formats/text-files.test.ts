// Which texts of a folder `--text-files` takes.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeFiles } from '#fixtures/transcribed/formats.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';

const minutes = {
  'a/index.html': '<h1>Parish Council</h1><p>Meeting held on 4 March 1893.<p>It was resolved that the pump be sold.',
  'a/README.md': '# Referat af bestyrelsesmøde 4. maj 2021\n\n## 1. Taget\n\nTaget er utæt.\n\n## 2. Eventuelt',
  'notes.md': 'The pump is broken.',
};
const strays = {
  'README.md': '# Delivery\n\nThe minutes of the Parish Council, scanned on 4 May 2021. Ask the archive for more.',
  'Læs mig.txt': 'Mappen rummer referater fra sognerådets møder.\n1. Pak filerne ud\n2. Åbn dem',
  'index.html': '<h1>Council minutes</h1><ol><li>Meeting held on 4 March 1893 (approved)<li>Meeting of 2 May 1893</ol>',
  'letter.docx': Buffer.from('d0cf11e0a1b11ae1', 'hex'),
  'cut-off.docx': 'PK',
};

function folderWith(files: Record<string, string | Buffer>) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-texts-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  return writeFiles(folder, files);
}

it('skips notes and unreadable Word files with a warning, unless they are named', async () => {
  const folder = folderWith({ ...minutes, ...strays });
  const { sources, skipped } = await listSources([folder], null, { textFiles: true });
  expect(sources.map(({ relative }) => relative).sort()).toEqual(Object.keys(minutes).sort());
  expect(skipped.map((one) => one.warning && path.basename(one.path)).sort()).toEqual(Object.keys(strays).sort());
  const named = Object.keys(strays).map((name) => path.join(folder, name));
  expect((await listSources(named, null, { textFiles: true })).sources).toHaveLength(named.length);
});

it('keeps the index of a joined volume', async () => {
  const folder = folderWith({ '1.txt': 'The pump', 'index.txt': 'Pump, 1', 'README.md': strays['README.md'] });
  const { sources } = await listSources([folder], null, { textFiles: true, joinPages: true });
  expect(sources.map(({ pages }) => pages?.map(({ name }) => name))).toEqual([['1.txt', 'index.txt']]);
});
