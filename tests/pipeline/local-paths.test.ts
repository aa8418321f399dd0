import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { targetsOf } from '#apps/cli/targets.ts';
import { withWildcards } from '#apps/cli/wildcards.ts';
import { catalogueFileOf } from '#catalogue/location.ts';
import { reportsFullDisk } from '#exports/site/search-index.ts';
import { verifyStore } from '#operations/verify.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { ensureFolder, isInside } from '#pipeline/system/local-paths.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-paths-'));
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function folderWith(...names: string[]): string {
  const folder = fs.mkdtempSync(path.join(scratch, 'f-'));
  for (const name of names) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), '%PDF-');
  }
  return folder;
}

function refusal(code: string) {
  return () => {
    throw Object.assign(new Error(code), { code });
  };
}

it.each([
  ['*.pdf', ['a.pdf', 'b [1].PDF']],
  ['?.*', ['a.pdf', 'c.txt']],
  ['* [1].pdf', ['b [1].PDF']],
  ['20*/*.pdf', ['2019/d.pdf', '2020/e.pdf']],
  ['*.tif', ['*.tif']],
])('expands %s', (pattern, names) => {
  const folder = folderWith('a.pdf', 'b [1].PDF', 'c.txt', '.hidden.pdf', '2019/d.pdf', '2020/e.pdf');
  expect(withWildcards(path.join(folder, pattern))).toEqual(names.map((name) => path.join(folder, name)));
});

it('skips recycle bins and thumbnail folders, unless they are named', async () => {
  const bins = ['$RECYCLE.BIN', '$Recycle.Bin', '#recycle', '@eaDir', '#snapshot'];
  const folder = folderWith('recycle/a.pdf', ...bins.map((bin) => `${bin}/old.pdf`));
  expect((await listSources([folder], null)).sources.map(({ relative }) => relative)).toEqual(['recycle/a.pdf']);
  expect((await listSources([path.join(folder, '#recycle')], null)).sources).toHaveLength(1);
});

it('verifies a store that Explorer has shown', async () => {
  const folder = folderWith('originals/Thumbs.db', 'records/desktop.ini', 'records/@eaDir/x', 'records/notes.txt');
  const checked = await Array.fromAsync(verifyStore(await openFolderStore(folder, { create: false })));
  expect(checked.map(({ key }) => key)).toEqual(['records/notes.txt']);
});

it('changes output names only where Windows forbids them', () => {
  const names = ['a?.pdf', 'a*.pdf', 'etc./NUL.pdf', 'com1.old.pdf', 'console.pdf'];
  const sources = names.map((name) => ({ path: name, name, relative: name, size: 0 }));
  expect([...targetsOf(sources, 'win32').values()]).toEqual(['a_', 'a_-2', 'etc_/NUL_', 'com1_.old', 'console']);
  expect([...targetsOf(sources, 'linux').values()]).toEqual(names.map((name) => name.slice(0, -4)));
});

it('does not create a folder that exists, which Windows refuses for the root of a drive', () => {
  const mkdir = vi.spyOn(fs, 'mkdirSync').mockImplementation(refusal('EPERM'));
  ensureFolder(path.parse(scratch).root);
  expect(mkdir).not.toHaveBeenCalled();
});

it('finds a folder inside another through a link', () => {
  const folder = folderWith('store/a');
  fs.symlinkSync(path.join(folder, 'store'), path.join(folder, 'link'));
  const inStore = (name: string) => isInside(path.join(folder, name), path.join(folder, 'store'));
  expect(['link/new/site', 'store', 'store/..site', 'store-2', '.'].map(inStore)).toEqual([
    true,
    true,
    true,
    false,
    false,
  ]);
});

it('keeps the catalogue in the cache if only an attempt shows that the store is read-only', async () => {
  const store = await openFolderStore(folderWith(), { create: false });
  expect(path.dirname(catalogueFileOf(store, null))).toBe(store.place);
  expect(fs.readdirSync(store.place)).toEqual([]);
  vi.stubEnv('XDG_CACHE_HOME', scratch);
  vi.spyOn(fs, 'writeFileSync').mockImplementation(refusal('EPERM'));
  expect(path.dirname(catalogueFileOf(store, null))).toBe(path.join(scratch, 'minutebook'));
});

it.each([
  ['linux', 28, true],
  ['linux', 112, false],
  ['darwin', 69, true],
  ['win32', 112, true],
  ['win32', 28, false],
])("on %s, takes Pagefind's error %i for a full disk: %s", (platform, number, isFull) =>
  expect(reportsFullDisk(`Error: (os error ${number})`, platform)).toBe(isFull),
);
