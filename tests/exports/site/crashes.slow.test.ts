import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { hashesBelow } from '#tests/apps/command.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { beforeEachWrite } from './faults.ts';
import { brokenLinks, everyText, freshSite, meeting, publish, put, storeWith } from './publishing.ts';

afterAll(removeFolders);

const [kept, gone] = [meeting('bliver'), meeting('fjernes', { date: '2022-01-10', body: 'Fjernesudvalget' })];
const added = meeting('hemmelig', { date: '2023-06-01', body: 'Hemmeligudvalget' });
const restricted = { supplied: { restricted: true } };
const noSpace = Object.assign(new Error('no space'), { code: 'ENOSPC' });

/** A site, and its store after one document was closed and another added. */
async function outdatedSite() {
  const [store, out] = [await storeWith(kept, gone), fs.realpathSync(emptyFolder())];
  await publish(store, out);
  put(store, { ...gone, ...restricted });
  put(store, added);
  return { store, out, before: hashesBelow(out) };
}

it.each([
  'writeFileSync .*staging/5$',
  'renameSync .*/years/2023',
  'renameSync .*/search/shards',
  'unlinkSync .*/meetings/',
  'renameSync .*/manifest',
  'unlinkSync .*/journal',
])('kill -9 before "%s" leaves a usable site, and a rerun drops what was closed meanwhile', async (pattern) => {
  const { store, out } = await outdatedSite();
  const program = path.join(import.meta.dirname, 'programs', 'killed-publish.ts');
  expect(spawnSync(process.execPath, [program, store.place, out, pattern]).signal).toBe('SIGKILL');
  expect(brokenLinks(out)).toEqual([]);
  put(store, { ...added, ...restricted });
  await publish(store, out);
  expect(everyText(out)).not.toMatch(/hemmelig|fjernes/i);
  expect(hashesBelow(out)).toEqual(await freshSite(store));
});

it('keeps every link working at each step', async () => {
  const { store, out } = await outdatedSite();
  const broken: string[][] = [];
  using _ = beforeEachWrite(out, () => broken.push(brokenLinks(out)));
  await publish(store, out);
  expect(broken.length).toBeGreaterThan(50);
  expect(broken.flat()).toEqual([]);
});

it('survives a disk that is full at one step after another', async () => {
  const { store, out, before } = await outdatedSite();
  const staging = ['staging/0$', 'staging/da-.*html', 'staging/manifest', 'staging/journal'];
  for (const pattern of [...staging, 'mkdirSync .*hemmelig', 'renameSync .*/search.html']) {
    using _ = beforeEachWrite(out, (step) => {
      if (new RegExp(pattern).test(step)) throw noSpace;
    });
    await expect(publish(store, out), pattern).rejects.toMatchObject({ code: 'disk_full' });
    expect(brokenLinks(out)).toEqual([]);
    if (staging.includes(pattern)) expect(hashesBelow(out)).toEqual(before);
  }
  await publish(store, out);
  expect(hashesBelow(out)).toEqual(await freshSite(store));
});

it('reports a full disk when Pagefind meets it', async () => {
  const { store, out, before } = await outdatedSite();
  using _ = beforeEachWrite(out, (step) => {
    const [, work] = /^writeFileSync (.*)\/in\//.exec(step) ?? [];
    if (work === undefined || fs.existsSync(`${work}/out`)) return;
    fs.mkdirSync(`${work}/out`);
    fs.symlinkSync('/dev/full', `${work}/out/pagefind-entry.json`);
  });
  await expect(publish(store, out)).rejects.toMatchObject({ code: 'disk_full' });
  expect(hashesBelow(out)).toEqual(before);
});

it('leaves the site as it was when it is interrupted', async () => {
  const { store, out, before } = await outdatedSite();
  for (const at of ['read', 'pages', 'search']) {
    const stop = new AbortController();
    const startStep = (step: string) => () => void (step === at && stop.abort());
    await expect(publish(store, out, {}, { signal: stop.signal, startStep })).rejects.toMatchObject({
      name: 'AbortError',
    });
    expect(hashesBelow(out)).toEqual(before);
  }
});
