// Every export is public, follows later masks, and says what it lacks.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { changePlace, readPlaces } from '#operations/updates/places.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { beginDelivery } from '#pipeline/store/records/deliveries.ts';
import { makePdf } from '../apps/command.ts';
import { minutes } from '../operations/revisions.ts';
import { clerkIn, meetings } from '../operations/updates/clerk.ts';
import { textBelow } from '../privacy/written-files.ts';

function clerkWithExports() {
  const clerk = clerkIn();
  const exported = async (...args: string[]) => {
    const { code, stdout } = await clerk.run('export', '--json', '--to', ...args);
    return { code, ...JSON.parse(stdout) };
  };
  const store = () => openStore(clerk.at('minutes-store'), { create: false });
  return { ...clerk, store, exported, text: (folder: string) => textBelow(clerk.at(folder)) };
}

async function office(...answer: string[]) {
  const clerk = clerkWithExports();
  const id = await clerk.save('in/january.pdf', meetings.january);
  await clerk.save('in/february.pdf', meetings.february);
  await clerk.must('import', 'in', '--ocr', 'never', ...answer);
  return { ...clerk, id };
}

it('tells the two ways on, and writes nothing, if no file has an answer', async () => {
  const { run, at, exported } = await office();
  for (const [format, out] of Object.entries({ csv: 'tables', xlsx: 'minutes.xlsx', json: 'data' })) {
    const { code, stderr } = await run('export', '--to', format, '--out', out);
    expect([code, fs.existsSync(at(out))], format).toEqual([8, false]);
    expect(stderr).toMatch(/add --all.*minutebook publication FOLDER/s);
  }
  expect(await exported('csv', '--all', '--out', 'tables')).toMatchObject({ code: 0, documents: 2, missing: [] });
});

it('brings each public export up to date, and forgets a deleted one with one notice', async () => {
  const { must, update, exported, text, at } = await office('--already-public');
  const { cursor } = await exported('ndjson', '--out', 'lines');
  await exported('csv', '--out', 'tables');
  await exported('xlsx', '--out', 'minutes.xlsx');
  await exported('csv', '--out', 'once', '--no-remember');
  await exported('csv', '--out', 'own', '--all');
  const states = async () => (await update()).outputs.map(({ state }) => state);
  expect(await states()).toEqual(['unchanged', 'unchanged', 'unchanged']);
  expect(text('lines')).toContain(cursor);

  await must('masks', 'add', 'Ivo Marsh');
  expect(await states()).toEqual(['updated', 'updated', 'updated']);
  const hasName = ['lines', 'tables', 'once', 'own'].map((folder) => text(folder).includes('Marsh'));
  expect(hasName).toEqual([false, false, true, true]);
  // Its reader may have loaded the first files, and takes the cursor from the later ones.
  const later = JSON.parse(fs.readFileSync(at('lines/export.json'), 'utf8')).cursor;
  expect(await exported('ndjson', '--since', later, '--out', 'next', '--no-remember')).toMatchObject({ documents: 2 });
  expect(await exported('ndjson', '--since', cursor, '--out', 'next', '--no-remember')).toMatchObject({ documents: 1 });

  fs.renameSync(at('tables'), at('moved'));
  fs.rmSync(at('minutes.xlsx'));
  expect(await update()).toMatchObject({ code: 0, problems: ['new gone', 'new gone'] });
  expect(await update()).toMatchObject({ code: 0, problems: [], outputs: [{ state: 'unchanged' }] });
  expect(fs.existsSync(at('tables'))).toBe(false);
});

it('counts what a person has withheld, and fails for what nobody chose, in every output', async () => {
  const { id, must, run, at, exported, text } = await office('--already-public');
  const outputs = async () => {
    const site = await run('publish', '--no-pdf', '--out', 'site', '--json');
    const data = [await exported('json', '--out', 'data'), await exported('csv', '--out', 'tables')];
    return [...data, { code: site.code, ...JSON.parse(site.stdout) }];
  };
  await must('publication', '--id', id, '--needs-approval');
  const waiting = { reason: 'needs-approval', documents: 1, items: 0, isFailure: false };
  for (const output of await outputs()) expect(output).toMatchObject({ code: 0, missing: [waiting] });

  fs.writeFileSync(at('in/secret-name.pdf'), '%PDF-1.4\n1 0 obj\n<</Type/Catalog\n%%EOF\n');
  await run('import', 'in');
  fs.mkdirSync(at('minutes-store/arrivals/unfinished'), { recursive: true });
  fs.writeFileSync(at('minutes-store/arrivals/unfinished/1'), '');
  const missing = [waiting, { reason: 'failed', documents: 1 }, { reason: 'unfinished-import', isFailure: true }];
  for (const output of await outputs())
    expect(output).toMatchObject({ code: 8, missing, lacking: [{ reason: 'failed', name: 'secret-name.pdf' }] });
  expect(JSON.parse(fs.readFileSync(at('data/datapackage.json'), 'utf8')).minutebook).toMatchObject({ missing });
  expect(['data', 'tables', 'site'].map(text).join()).not.toContain('secret-name');
});

it('keeps harmless file names, and asks about a first name in the other meetings', async () => {
  const { must, save, exported, text } = clerkWithExports();
  await save('in/2025-01-14.pdf', meetings.january);
  await save('in/letter-IM.pdf', { ...meetings.december, resident: 'Ivo Marsh' });
  const other = await save('in/2025-02-11.pdf', { ...meetings.february, resident: 'Ivo' });
  await must('import', 'in', '--ocr', 'never', '--already-public');
  await must('masks', 'add', 'Ivo Marsh');
  expect(await exported('ndjson', '--out', 'lines')).toMatchObject({
    documents: 3,
    hiddenNames: 1,
    undecided: [other],
  });
  expect(text('lines')).toMatch(/^(?!.*(?:-IM|Marsh))(?=.*2025-01-14\.pdf)(?=.*2025-02-11\.pdf)/s);
});

it("hides a volume's name in all its meetings after a mask in one", async () => {
  const { at, must, update, exported, text } = clerkWithExports();
  const pages = [{ ...meetings.december, resident: 'Alma Quill' }, meetings.january];
  const bytes = await makePdf(pages.map((wording) => ({ lines: minutes(wording) })));
  fs.writeFileSync(at('Quill minutes.pdf'), bytes);
  await must('import', 'Quill minutes.pdf', '--ocr', 'never', '--already-public');
  expect(await exported('json', '--out', 'data')).toMatchObject({ documents: 2 });
  expect(text('data')).toContain('Quill minutes');
  await must('corrections', 'mask', hash('sha256', bytes), 'Alma Quill');
  expect(await update()).toMatchObject({ code: 0, states: 'updated' });
  expect(text('data/meetings')).not.toContain('Quill');
  expect(await exported('csv', '--out', 'tables')).toMatchObject({ documents: 2, hiddenNames: 2 });
  expect(text('tables')).not.toContain('Quill');
});

it('keeps an output of an unknown drive while that may be disconnected, and learns its drive', async () => {
  const { at, store, update, exported } = await office('--already-public');
  await exported('json', '--out', 'drive/data');
  await update();
  const dataset = async () => (await readPlaces(await store())).places.find(({ kind }) => kind === 'dataset');
  await changePlace(await store(), (await dataset())?.id ?? '', (place) => ({ ...place, device: undefined }));
  fs.renameSync(at('drive'), at('away'));
  expect(await update()).toMatchObject({ outputs: [{ state: 'failed' }] });
  fs.mkdirSync(at('drive'));
  expect(await update()).toMatchObject({ outputs: [{ state: 'failed' }] });
  fs.renameSync(at('away/data'), at('drive/data'));
  expect(await update()).toMatchObject({ code: 0 });
  expect((await dataset())?.device).toBe(fs.statSync(at('drive')).dev);
});

it('refuses an empty --since, unless the last public document was withdrawn', async () => {
  const { id, must, run, at, exported, text } = await office();
  const { cursor } = await exported('ndjson', '--all', '--out', 'own');
  for (const since of [cursor, cursor.split('-', 2).join('-')]) {
    const { code, stderr } = await run('export', '--to', 'ndjson', '--since', since, '--out', 'next');
    expect([code, stderr, fs.existsSync(at('next'))]).toEqual([8, expect.stringContaining('add --all'), false]);
  }
  await must('publication', '--id', id, '--already-public');
  const shown = await exported('ndjson', '--out', 'first', '--no-remember');
  await must('publication', '--id', id, '--needs-approval');
  expect(await exported('ndjson', '--since', shown.cursor, '--out', 'next')).toMatchObject({ removed: 1 });
  expect(text('next')).toContain(id);
});

it('does not replace tables of everything by empty ones while all documents wait', async () => {
  const { run, exported, text } = await office('--needs-approval');
  await exported('csv', '--all', '--out', 'tables');
  const before = text('tables');
  const { code, stderr } = await run('export', '--to', 'csv', '--out', 'tables');
  expect([code, stderr, text('tables')]).toEqual([8, expect.stringMatching(/approved.*add --all/s), before]);
});

it('keeps a copy of an edited file outside the export, and says so', async () => {
  const { at, must, update, exported, text } = await office('--already-public');
  await exported('csv', '--out', 'tables');
  await must('masks', 'add', 'Una Birch');
  expect(await update()).toMatchObject({ code: 0, problems: [] });
  fs.appendFileSync(at('tables/decisions.csv'), 'Ask Ivo Marsh about this\n');
  await must('masks', 'add', 'Ivo Marsh');
  expect(await update()).toMatchObject({ code: 8, problems: ['new edited'] });
  const copies = fs.globSync(at('minutes-store/edited-export-files-*/*'));
  expect(copies.map((file) => fs.readFileSync(file, 'utf8'))).toEqual([expect.stringContaining('Ask Ivo Marsh')]);
  expect(text('tables')).not.toContain('Marsh');
});

it('counts an interrupted import until its own paths are imported or dismissed', async () => {
  const { root, store, must, save, run, update, exported, text } = await office('--already-public');
  const [big = '', wrong = ''] = ['big-box', 'wrong-box'].map((name) => path.join(fs.realpathSync(root), name));
  await exported('csv', '--out', 'tables');
  await beginDelivery(await store(), new Date().toISOString(), [big, wrong]);
  await save('in/december.pdf', meetings.december);
  await must('import', 'in', '--ocr', 'never');
  expect(await update()).toMatchObject({ code: 8, problems: ['new unfinished-import'] });
  expect((await run('export', '--to', 'csv', '--out', 'tables')).stderr).toContain(big);
  expect(text('tables')).not.toContain('-box');

  await save('big-box/december.pdf', meetings.december);
  await must('import', 'big-box', '--ocr', 'never', '--already-public');
  expect(await exported('csv', '--out', 'tables')).toMatchObject({ code: 8, unfinishedImports: [wrong] });
  await must('sources', 'dismiss', 'wrong-box');
  expect(await exported('csv', '--out', 'tables')).toMatchObject({ code: 0, missing: [] });
});

it('fails an update for a failed file that no source reports', async () => {
  const { at, run, update, exported } = await office('--already-public');
  await exported('csv', '--out', 'tables');
  for (const name of ['in/own.pdf', 'single.pdf'])
    fs.writeFileSync(at(name), `%PDF-1.4\n1 0 obj\n<</Type/Catalog\n% ${name}\n%%EOF\n`);
  for (const given of ['in', 'single.pdf']) await run('import', given);
  expect(await update()).toMatchObject({ code: 8, outputs: [{ problems: [{ code: 'failed', path: 'single.pdf' }] }] });
});

it('lacks a rejected file until it is replaced, deleted or dismissed', async () => {
  const { root, at, must, run, save, update, exported, text } = await office('--already-public');
  const names = ['box.zip', 'crate.zip', 'case.zip'];
  for (const name of names) fs.writeFileSync(at('in', name), 'PK\u0003\u0004 cut short');
  await run('import', 'in');
  const lacked = async () =>
    (await exported('json', '--out', 'data')).rejected?.map((file: string) => path.basename(file));
  const missing = [{ reason: 'rejected', documents: 3, items: 0, isFailure: true }];
  expect(await exported('json', '--out', 'data')).toMatchObject({ code: 8, documents: 2, missing });
  expect(JSON.parse(fs.readFileSync(at('data/datapackage.json'), 'utf8')).minutebook).toMatchObject({ missing });
  const site = await run('publish', '--no-pdf', '--out', 'site');
  expect([site.code, site.stderr]).toEqual([
    8,
    expect.stringContaining(path.join(fs.realpathSync(root), 'in', 'box.zip')),
  ]);
  expect(text('data') + text('site')).not.toContain('crate');

  await save('december.pdf', meetings.december);
  fs.writeFileSync(at('in/case.zip'), zipSync({ 'december.pdf': fs.readFileSync(at('december.pdf')) }));
  fs.rmSync(at('in/crate.zip'));
  await update();
  expect(await lacked()).toEqual(['box.zip']);
  await must('sources', 'dismiss', 'in/box.zip');
  await run('import', 'in');
  expect(await exported('json', '--out', 'data')).toMatchObject({
    code: 0,
    documents: 3,
    missing: [{ reason: 'dismissed', documents: 1, isFailure: false }],
  });
});

it('does not write a dataset that no update has touched to the path of a disconnected drive', async () => {
  const { at, store, update, exported } = await office('--already-public');
  await exported('json', '--out', 'drive/data');
  const dataset = (await readPlaces(await store())).places.find(({ kind }) => kind === 'dataset');
  await changePlace(await store(), dataset?.id ?? '', (place) => ({ ...place, device: (place.device ?? 0) + 1 }));
  fs.renameSync(at('drive'), at('away'));
  expect([await update(), fs.existsSync(at('drive'))]).toMatchObject([{ outputs: [{ state: 'failed' }] }, false]);
});

it.each([['in'], ['--all']])(
  'keeps a revised meeting public after `publication %s`, and says what changed',
  async (files) => {
    const { must, save, exported, text } = await office();
    expect(await must('publication', files, '--by-wording')).toContain('New files are public by their wording.');
    await exported('json', '--out', 'data');
    await save('in/january.pdf', { ...meetings.january, remark: 'The clerk has written about the weir.' });
    await must('update');
    expect(text('data/meetings')).toContain('weir');
    await must('masks', 'add', 'Ivo Marsh');
    expect(await must('update')).toContain('No minutes are new, but 1 output was brought up to date.');
    expect(await must('update')).toContain('Nothing is new.');
    expect(await must('publication', files, '--undo')).toContain(
      'Nobody has said whether the public may see new files.',
    );
  },
);
