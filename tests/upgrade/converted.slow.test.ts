// The frozen store of 0.13.0-converted (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { revisedPdf } from '#pipeline/readers/formats/revised-pdf.ts';
import { storedPages, streamsOf } from '#pipeline/readers/formats/sandboxed/revision/stored-pdf.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, copyFrozen, newFolder } from './frozen-store.ts';

it('reads, shows and publishes a converted file again without LibreOffice', async () => {
  const { store: folder, json, upgrade } = cliFor(copyFrozen('0.13.0-converted'), { MINUTEBOOK_LIBREOFFICE: 'none' });
  fs.rmSync(path.join(folder, 'pages'), { recursive: true });
  // The limit gives the record a new version even in the release that wrote it.
  await upgrade('0.13.0-converted');
  const file = path.join(import.meta.dirname, '..', '..', 'fixtures', 'office', 'minutes.doc');
  expect(await json('import', file)).toMatchObject({ failed: 0 });

  const store = await openFolderStore(folder, { create: false });
  const records = await meetingsIn(store);
  expect(records).toMatchObject([{ file: { revised: true }, items: [{ title: 'Slipway' }, { title: 'Moorings' }] }]);
  const pages = storedPages(streamsOf((await revisedPdf(store, records[0]?.id ?? '')) ?? Buffer.of()));
  expect(JSON.stringify(pages)).toContain('Moorings');

  const site = newFolder();
  expect(await json('publish', '--out', site)).toMatchObject({ published: 1, withoutPdf: [] });
  const published = fs.globSync('**/*.{html,json,csv,pdf}', { cwd: site });
  const content = published.map((name) => fs.readFileSync(path.join(site, name), 'latin1')).join();
  expect(content).toContain('Moorings');
  expect(content).not.toMatch(/Secret[a-z]|boatyards|EmbeddedFile/);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
});
