// What sync programs and incomplete restores do to a store never makes hidden text public.
import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { localBoundary } from '#catalogue/protection/local.ts';
import { catalogueCopies } from '#catalogue/purge.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { planRemoval } from '#operations/remove/plan.ts';
import { removeFiles } from '#operations/remove/remove.ts';
import { repairHistories } from '#operations/repair.ts';
import { verifyStore } from '#operations/verify.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { addArchiveMask } from '#pipeline/jobs/review/archive-masks.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { club } from '../pipeline/profiles/samples.ts';
import { keysIn, meetingsIn } from '../pipeline/volumes/samples.ts';
import { draft, mask, openArchive } from './archive.ts';

type Archive = Awaited<ReturnType<typeof openArchive>>;

const base = await openArchive();
const id = await base.add(draft);
const volume = await base.add(club(2020, 'jetty'), club(2021, 'slipway'));
await addArchiveMask(base, 'Priya Nandy', 'Ann');
await base.correct(id, { op: 'clear' });
await base.correct(id, mask('Hester Quill'));
await base.correct(id, { op: 'close', fact: 'i3' });
await base.correct(
  (await meetingsIn(base.store)).find(({ file }) => file.part?.firstPage === 2)?.id ?? '',
  mask('slipway'),
);
const hidden = /Nandy|Hester|reprimand|slipway/;
const history = `history/${id}`;

const faults = async ({ store }: Archive) =>
  (await Array.fromAsync(verifyStore(store))).flatMap(({ key, fault }) => (fault ? key : []));
const repair = (archive: Archive) => Array.fromAsync(repairHistories(archive));
const refused = (error: unknown) => {
  if (error instanceof MinutebookError) return '';
  throw error;
};

/** As OneDrive, Dropbox, iCloud, Syncthing, Explorer and Nextcloud name them. */
const otherNames: ((stem: string, extension: string) => string)[] = [
  (stem, extension) => `${stem}-LAPTOP${extension}`,
  (stem, extension) => `${stem} (Ann's conflicted copy 2024-01-09)${extension}`,
  (stem, extension) => `.${stem}${extension}.icloud`,
  (stem, extension) => `${stem}.sync-conflict-20240109-101500-ABCDEFG${extension}`,
  (stem, extension) => `Copy of ${stem}${extension}`,
  (stem, extension) => `${stem}${extension}.nextcloud`,
];

it('publishes no hidden text after any one file is deleted, duplicated or renamed', { timeout: 120_000 }, async () => {
  expect(await base.published()).toMatch(/^(?=.*shelter)(?=.*jetty)/);
  const keys = await keysIn(base.store);
  const cases = fc.tuple(fc.constantFrom('delete', 'duplicate', 'rename'), fc.constantFrom(...otherNames));
  const samples = await fc.sample(cases, {
    seed: Number(process.env.FUZZ_SEED ?? 1),
    numRuns: Number(process.env.FUZZ_CASES ?? keys.length),
  });
  for (const [index, [action, otherName]] of samples.entries()) {
    const archive = await openArchive(base.place);
    const key = keys[index % keys.length] ?? '';
    const file = path.join(archive.place, key);
    const { dir, name, ext } = path.parse(file);
    if (action !== 'delete') fs.copyFileSync(file, path.join(dir, otherName(name, ext)));
    if (action !== 'duplicate') fs.rmSync(file);
    const expectHidden = async (step: string) =>
      expect(await archive.published().catch(refused), `${action} ${key} ${otherName('a', '.b')}, ${step}`).not.toMatch(
        hidden,
      );
    await expectHidden('at once');
    if (/input|masks.*json/.test(key)) expect(await faults(archive), key).not.toEqual([]);
    for (const each of [id, volume]) await archive.rebuilder.rebuild(each).catch(refused);
    await expectHidden('after another import');
    await repair(archive).catch(refused);
    await expectHidden('after a repair');
  }
});

it.each([
  ['the newest correction', /input\.000004/],
  ['that and its manifest', /(?:input|manifest)\.000004/],
  ['the whole history', /./],
])('withholds a document that has lost %s, until a person has checked it', async (_, lost) => {
  const archive = await openArchive(base.place);
  for (const name of fs.readdirSync(path.join(archive.place, history)))
    if (lost.test(name)) fs.rmSync(path.join(archive.place, history, name));
  expect(await archive.published(id)).toContain('"damaged":true');
  expect(await faults(archive)).not.toEqual([]);
  await repair(archive);
  expect(await faults(archive)).toEqual([]);
  expect(await archive.published(id)).toContain('"reason":"mask-unanchored"');
  const { lostMasks = [] } = (await readCorrections(archive.store, id)).state.record.review ?? {};
  await archive.correct(id, { op: 'undo', number: lostMasks[0] });
  expect(await archive.published(id)).toContain('shelter');
});

it.each([
  ['keeps both files', true],
  ['overwrites one', false],
])('withholds a document that two computers corrected, if the sync program %s', async (_, keepsBoth) => {
  const [office, laptop] = [await openArchive(base.place), await openArchive(base.place)];
  await office.correct(id, mask('Maud Ferris'));
  await laptop.correct(id, { op: 'close', fact: 'i2' });
  const input = `${history}/input.000005`;
  if (keepsBoth) fs.copyFileSync(`${laptop.place}/${input}.json`, `${office.place}/${input} (conflicted copy).json`);
  fs.cpSync(laptop.place, office.place, { recursive: true, force: false });
  expect(await office.published(id)).toContain('"damaged":true');
  await repair(office);
  expect(await faults(office)).toEqual([]);
  expect(await office.published(id)).toMatch(keepsBoth ? /^(?!.*(?:Ferris|shelter)).*hedge/ : /mask-unanchored/);
});

it('removes a document among stray files, rebuilds the damaged catalogue and names its copy', async () => {
  const { store, place } = await openArchive(base.place);
  const file = path.join(place, 'catalogue.sqlite');
  await updateCatalogue({ store, file });
  fs.copyFileSync(file, path.join(place, 'catalogue 2.sqlite'));
  fs.writeFileSync(file, fs.readFileSync(file).fill(0, 0, 4096));
  for (const key of await keysIn(store)) {
    const { dir, name, ext } = path.parse(path.join(place, key));
    if (key.includes(id)) fs.copyFileSync(path.join(place, key), path.join(dir, `${name} (1)${ext}`));
    if (process.platform !== 'win32' && dir !== place) fs.writeFileSync(path.join(dir, 'Icon\r'), '');
  }
  const plan = await planRemoval(store, id);
  await removeFiles(store, plan ? [plan] : [], {}, localBoundary(store));
  const left = fs.readdirSync(place, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const withText = left.filter(({ parentPath, name }) =>
    fs.readFileSync(path.join(parentPath, name)).includes('hedge'),
  );
  expect(withText.map(({ name }) => name)).toEqual(['catalogue 2.sqlite']);
  expect(await catalogueCopies(store, undefined)).toEqual(['catalogue 2.sqlite']);
});

it('skips our own website and export in a folder of minutes, but not the export of another program', async () => {
  const { place } = await openArchive();
  const ours = JSON.stringify({ format: 'pdf', public: true, cursor: '', documents: 1 });
  const site = ['assets/site.css', 'assets/query.js', 'search.html', 'downloads.html', 'meetings/a.pdf'];
  for (const name of [
    ...site.map((each) => `site/${each}`),
    'out/export.json',
    'out/b.pdf',
    'in/export.json',
    'in/c.pdf',
  ]) {
    fs.mkdirSync(path.dirname(path.join(place, name)), { recursive: true });
    fs.writeFileSync(path.join(place, name), name === 'out/export.json' ? ours : '{}');
  }
  const { sources, skipped } = await listSources([place], null);
  expect(sources.map(({ name }) => name)).toEqual(['c.pdf']);
  expect(skipped.flatMap((each) => (each.warning ? path.basename(each.path) : []))).toEqual(['out', 'site']);
});
