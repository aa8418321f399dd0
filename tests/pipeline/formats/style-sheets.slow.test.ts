// Web pages with and without the style sheets that were saved beside them, through the command line.
import fs from 'node:fs';
import path from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { openSource } from '#pipeline/jobs/intake/files/open.ts';
import { revisedPdf } from '#pipeline/readers/formats/revised-pdf.ts';
import { unpackSheets } from '#pipeline/readers/formats/sandboxed/packed-sheets.ts';
import { storedPages, streamsOf } from '#pipeline/readers/formats/sandboxed/revision/stored-pdf.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { meetingsIn } from '../volumes/samples.ts';
import { folderWith } from './folder.ts';

const page = (href: string, day = 4, more = '') => `<!doctype html><link rel=stylesheet href="${href}">
  <h1>Minutes of the Harbour Board held on ${day} May 2021</h1><p>Present: Ann Holm (chair), Bo Ek
  <h2>1. Quay wall</h2><p class=memo>Quillfeather objects.<p>Ida Lund wrote. It was resolved that the wall be rebuilt.
  <h2>2. Dues</h2><p>Ida Lund wrote. It was resolved that the dues be raised.${more}`;
const hiding = '.memo { display: none }';

async function sheetsOf(named: string) {
  const [source] = (await listSources([named], null, { textFiles: true })).sources;
  if (!source) throw new Error('Nothing was listed.');
  const { companions: { styleSheets } = {}, release } = await openSource(source, { maxBytes: 1e8 });
  await release();
  return styleSheets ? [...unpackSheets(styleSheets).values()] : [];
}

it.each([
  ['./m%C3%B8de%20a_files/site.css?v=2', 'minutes/møde a_files/site.css', true],
  ['møde a_files/load.php', 'minutes/møde a_files/load.php', true],
  ['..\\css\\site.css', 'css/site.css', true],
  ['/css/site.css?v=2', 'css/site.css@v=2', true],
  ['notes.dat', 'minutes/notes.dat', false],
  ['https://example.org/site.css', 'minutes/site.css', false],
])('looks for %s in a folder and in a ZIP file', async (href, file, isFound) => {
  const files = { 'minutes/møde a.html': strToU8(page(href)), [file]: strToU8(hiding) };
  const zip = path.join(folderWith({ 'a.zip': zipSync(files) }), 'a.zip');
  for (const named of [folderWith(files), zip]) expect(await sheetsOf(named)).toEqual(isFound ? [hiding] : []);
});

it('follows imports, also in a circle, and takes no error page for a style sheet', async () => {
  const first = '@import "parts/b.css"; @import url(gone.css);';
  const second = `@import "../a.css"; ${hiding}`;
  const files = {
    'a.html': page('css/a.css'),
    'css/a.css': first,
    'css/parts/b.css': second,
    'css/gone.css': '<html>404',
  };
  expect(await sheetsOf(path.join(folderWith(files), 'a.html'))).toEqual([first, second]);
});

it.each(['../site.css', '%2e%2e/site.css', '/../site.css', 'link.css', 'up/site.css'])(
  'reads nothing outside the delivery: %s',
  async (href) => {
    const folder = folderWith({ 'delivery/a.html': page(href), 'site.css': hiding });
    fs.symlinkSync(path.join(folder, 'site.css'), path.join(folder, 'delivery', 'link.css'));
    fs.symlinkSync(folder, path.join(folder, 'delivery', 'up'));
    for (const named of ['delivery', 'delivery/a.html']) expect(await sheetsOf(path.join(folder, named))).toEqual([]);
  },
);

it('applies style sheets that come later under the same id, with its mask, and asks for a new clearance', async () => {
  const [folder, cli] = [folderWith({ 'a.html': page('a_files/site.css') }), cliFor(newFolder())];
  await cli.json('import', folder, '--text-files');
  const store = await openFolderStore(cli.store, { create: false });
  const [{ id = '' } = {}] = await meetingsIn(store);
  await cli.json('corrections', 'mask', id, 'Ida Lund', '--occurrence', '2');
  await cli.json('corrections', 'clear', id);
  fs.cpSync(folderWith({ 'site.css': hiding }), path.join(folder, 'a_files'), { recursive: true });
  await cli.json('import', folder, '--text-files');
  const [record, ...others] = await meetingsIn(store);
  if (!record) throw new Error('There is no record.');
  expect([record.id, others, uncheckedPages(record)]).toEqual([id, [], []]);
  expect(record.review).toMatchObject({ clearance: 'lapsed', unanchored: [], masks: [{}] });
  expect(record.review?.masks?.[0]?.start).toBeGreaterThan(record.items[1]?.evidence[0]?.start ?? Infinity);
  const shown = storedPages(streamsOf((await revisedPdf(store, id)) ?? Buffer.of()));
  expect(JSON.stringify([record, shown])).not.toContain('Quillfeather');
});

it('warns once of a missing style sheet, and releases one delivery after a preview', async () => {
  const long = '<p>The harbour master reported.'.repeat(40);
  const folder = folderWith({
    'new/a.html': page('x.css', 4, long),
    'new/b.html': page('x.css', 5),
    'newer/c.html': page('x.css', 6),
  });
  const cli = cliFor(newFolder());
  await cli.json('import', folder, '--text-files');
  const store = await openFolderStore(cli.store, { create: false });
  const states = async () =>
    (await meetingsIn(store))
      .map((record) => {
        const warnings = record.issues.filter(({ code, severity }) => code === 'HIDDEN_TEXT' && severity === 'warning');
        return [record.file.name, uncheckedPages(record).length, warnings.length];
      })
      .sort();
  const preview = await cli.run('corrections', 'release-all', path.join(folder, 'new'));
  expect(preview.stdout).toMatch(/Web page, complete.*a\.html.*b\.html.*--apply to release 2 documents/s);
  expect(await states()).toEqual([
    ['a.html', 2, 1],
    ['b.html', 1, 1],
    ['c.html', 1, 1],
  ]);
  await cli.json('corrections', 'release-all', path.join(folder, 'new'), '--apply');
  expect(await states()).toEqual([
    ['a.html', 0, 0],
    ['b.html', 0, 0],
    ['c.html', 1, 1],
  ]);
});

it('only notes what the markup of a web page hides, but warns of blacked-out words', async () => {
  const folder = folderWith({
    'a.html': `<!doctype html><h1>Minutes of the Harbour Board</h1><p style="display:none">Open the menu
      <p>The berth was let to <span style="color:#000;background:#000">Bo Ek</span> for a year.`,
  });
  const cli = cliFor(newFolder());
  await cli.json('import', folder, '--text-files');
  const [record] = await meetingsIn(await openFolderStore(cli.store, { create: false }));
  expect(record?.issues.filter(({ code }) => code === 'HIDDEN_TEXT')).toMatchObject([
    { severity: 'info', message: expect.stringContaining('formatted as hidden') },
    { severity: 'warning', message: expect.stringContaining('blacked out') },
  ]);
});
