// The frozen store of 0.7.0 (see fixtures/stores/README.md), whose records show text that their originals hide.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { openArchive } from '#operations/archive/archive.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { revisedPdf } from '#pipeline/readers/formats/revised-pdf.ts';
import { storedPages, streamsOf } from '#pipeline/readers/formats/sandboxed/revision/stored-pdf.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { withAnswers } from '../answers.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, copyFrozen, newFolder } from './frozen-store.ts';

const frozen = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.7.0');
const hidden = /Quillfeather|Zandvoort/;
const textIn = (cwd: string) =>
  fs
    .globSync('**/*.{html,json,ndjson,csv}', { cwd })
    .map((name) => fs.readFileSync(path.join(cwd, name), 'utf8'))
    .join();
const cli = cliFor(newFolder());
fs.cpSync(path.join(frozen, 'store'), cli.store, { recursive: true });
withAnswers(cli.store);
const store = await openFolderStore(cli.store, { create: false });
const records = async () => Object.fromEntries((await meetingsIn(store)).map((record) => [record.file.name, record]));

it('reads them again for a public output, and withholds one that cannot be read', async () => {
  const { json, run, exiting, store: folder } = cliFor(withAnswers(copyFrozen('0.7.0')));
  const original = path.join(folder, keys.original((await records())['black.docx']?.id ?? ''));
  const [site, out, aside] = [newFolder(), newFolder(), path.join(newFolder(), 'original')];
  const exported = ['export', '--to', 'ndjson', '--public', '--out', out];
  fs.renameSync(original, aside);
  expect(await run(...exported)).toMatchObject({
    code: 8,
    stderr: expect.stringMatching(/Reading 7 files again.*Left out 1 document .*minutebook upgrade/s),
  });
  expect(await exiting(8, 'publish', '--out', site, '--no-pdf', '--unreviewed')).toMatchObject({
    published: 6,
    leftOut: [{ reason: 'outdated', documents: [{ name: 'black.docx' }] }],
  });
  expect((await run('search', 'lamps', '--public')).code).toBe(8);
  for (const each of [site, out]) {
    expect(textIn(each)).toContain('Street lamps');
    expect(textIn(each)).not.toMatch(hidden);
  }
  fs.renameSync(aside, original);
  expect(await json(...exported)).toMatchObject({ documents: 7 });
  expect(textIn(out)).not.toMatch(hidden);
});

it('reads nothing again for the archivist’s lists, or for output that is not public', async () => {
  await cli.json('export', '--to', 'ndjson', '--all', '--out', newFolder());
  await using archive = await openArchive({ store: cli.store });
  await archive.run('publicationList', {});
  await archive.run('inheritEarly', { always: true });
  expect(await cli.json('status')).toMatchObject({ outdated: 7 });
});

it('repairs them under their ids, with their corrections, masks and clearances', async () => {
  const before = await records();
  await cli.upgrade('0.7.0');
  await cli.json('import', path.join(frozen, 'minutes'), '--text-files');
  expect(await meetingsIn(store)).toHaveLength(7);
  const after = await records();
  for (const [name, record] of Object.entries(after)) {
    expect(record.id).toBe(before[name]?.id);
    expect(JSON.stringify(record)).not.toMatch(hidden);
    expect(record.review?.unanchored, name).toEqual([]);
  }
  // Nobody has seen the value of the form.
  expect(
    Object.values(after)
      .filter((record) => !isCleared(record))
      .map(({ file }) => file.name),
  ).toEqual(['form.docx']);
  expect(after['black.docx']).toMatchObject({
    file: { revised: true },
    review: { status: 'reviewed', masks: [{ correction: 3 }] },
    items: [
      { decisions: [{ text: expect.stringMatching(/sent to Mr\s+about the rent/) }] },
      { decisions: [{ outcome: 'rejected' }] },
      { public: false },
    ],
  });
  expect(after['section.docx']).toMatchObject({
    items: [{}, {}, { title: 'Sale of land' }],
    closures: [{ items: ['i3'] }],
  });
  expect(after['form.docx']?.items[0]?.decisions).toMatchObject([{ outcome: 'rejected' }]);
  expect(after['draft.docx']?.approvalStatus).toBe('draft');
  const pages = JSON.stringify(
    storedPages(streamsOf((await revisedPdf(store, after['black.docx']?.id ?? '')) ?? Buffer.of())),
  );
  expect(pages).toContain('Street lamps');
  expect(pages).not.toMatch(hidden);
  const site = newFolder();
  expect(await cli.json('publish', '--out', site)).toMatchObject({ published: 6, withoutPdf: [] });
  expect(textIn(site)).not.toMatch(hidden);
});
