import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { verifyStore } from '#operations/verify.ts';
import { selectOutdated } from '#pipeline/jobs/reextract/reextract.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { processTask } from '#pipeline/jobs/workers/parts.ts';
import type { Part } from '#pipeline/jobs/workers/result.ts';
import { offerToDocument } from '#pipeline/stages/profiles/assignment.ts';
import { type ProfileOffer, profileHash } from '#pipeline/stages/profiles/offer.ts';
import { addProfiles, currentProfiles, findProfile, removeProfile } from '#pipeline/stages/profiles/repository.ts';
import { groupByTemplate } from '#pipeline/stages/profiles/templates.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { isDue } from '#pipeline/store/records/backlog.ts';
import { currentRecords, documentState, readRecord } from '#pipeline/store/records/repository.ts';
import { requestImport } from '#pipeline/store/records/requests.ts';
import { statusOf } from '#pipeline/store/records/status.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { sampleContext, writeOriginal } from '../samples.ts';
import { club, clubProfile, editedProfile, general, pagesOf, trust, trustProfile } from './samples.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-profiles-'));
afterAll(() => fs.rmSync(scratch, { recursive: true }));

const build = buildWith(defaultConfiguration);
const ours = writeOriginal(scratch, 'club.pdf', club(2020).join('\n'));
const theirs = writeOriginal(scratch, 'trust.pdf', trust(2021).join('\n'));
let store: Store;

async function run(original: Original, part?: Part) {
  const read = async (file: string) => pagesOf(fs.readFileSync(file, 'utf8').split('\n'));
  const task = { original, attemptsBefore: 0, deliver: false, ...(part && { part }) };
  expect(await processTask(task, sampleContext(store, { build, read }))).toMatchObject({ fault: null });
}

async function request({ sha256 }: Original, offer?: ProfileOffer) {
  if (offer) {
    await addProfiles(store, offer.profiles);
    await offerToDocument(store, sha256, build.version, offer);
  }
  return (await requestImport(store, sha256, build.version)).status;
}

async function imported(original: Original, offer?: ProfileOffer) {
  if ((await request(original, offer)) === 'needed') await run(original);
}

/** Returns the names of the documents that were outdated. */
async function reextract() {
  const { chosen } = await selectOutdated(store, [ours.sha256, theirs.sha256], build);
  for (const { id } of chosen) await run(id === ours.sha256 ? ours : theirs);
  return chosen.map(({ name }) => name).sort();
}

const current = async ({ sha256 }: Original) =>
  (await readRecord(store, (await documentState(store, sha256)).record))?.record;
const profileOf = async (original: Original) => (await current(original))?.extraction.profile;
const faults = async () => (await Array.fromAsync(verifyStore(store))).flatMap(({ key, fault }) => (fault ? key : []));

async function damage(key: string) {
  await store.delete(key);
  await store.putIfAbsent(key, Buffer.from('{}'));
}

beforeEach(async () => {
  store = openMemoryStore();
  await imported(ours);
  await imported(theirs);
});

it('gives a document that matches no profile the record that it has without profiles', async () => {
  const pages = pagesOf(trust(2021));
  expect(await extractPages(pages, undefined, undefined, { profiles: [clubProfile] })).toStrictEqual(
    await extractPages(pages),
  );
});

describe('a change of profile', () => {
  it('affects only its documents, and can be undone', async () => {
    const plain = await current(ours);
    for (const profile of [clubProfile, editedProfile, clubProfile]) {
      await addProfiles(store, [profile]);
      expect(await request(ours)).toBe('known');
      expect(await reextract()).toEqual(['club.pdf']);
      expect(await profileOf(ours)).toMatchObject({ name: 'club', hash: profileHash(profile) });
      expect((await current(ours))?.items[1]?.decisions).toHaveLength(profile === clubProfile ? 1 : 0);
      expect(await reextract()).toEqual([]);
    }
    await addProfiles(store, [trustProfile]);
    expect(await reextract()).toEqual(['trust.pdf']);
    await removeProfile(store, await findProfile(store, 'club'));
    expect(await reextract()).toEqual(['club.pdf']);
    expect(await current(ours)).toEqual(plain);
    expect(await statusOf(store, build.version)).toMatchObject({ read: 2, outdated: 0, pending: 0 });
    expect(await faults()).toEqual([]);
  });

  it('keeps the old record while the new one is pending, and a sweep finds it', async () => {
    expect(await request(ours, { profiles: [clubProfile] })).toBe('needed');
    const state = await documentState(store, ours.sha256);
    expect(state).toMatchObject({ pending: build.version, record: { version: build.version } });
    expect(isDue(state, build.version)).toBe(true);
  });

  it('is not overridden by a job that finishes late', async () => {
    await request(ours, { profiles: [clubProfile] });
    await run(ours, { kind: 'extract' });
    await imported(ours, { profiles: [editedProfile] });
    await run(ours, { kind: 'emit' });
    expect((await documentState(store, ours.sha256)).allRecords).toHaveLength(3);
    expect((await profileOf(ours))?.hash).toBe(profileHash(editedProfile));
  });

  it('reaches a job that was extracted but not yet written', async () => {
    await request(ours, { profiles: [clubProfile] });
    await run(ours, { kind: 'extract' });
    await request(ours, { profiles: [editedProfile] });
    await run(ours, { kind: 'emit' });
    expect((await profileOf(ours))?.hash).toBe(profileHash(editedProfile));
  });
});

describe('an import that names a profile', () => {
  it('keeps it forced through edits, until it is offered without force', async () => {
    await imported(theirs, { profiles: [clubProfile], force: true });
    await addProfiles(store, [editedProfile, trustProfile]);
    await reextract();
    expect((await profileOf(theirs))?.hash).toBe(profileHash(editedProfile));
    await imported(theirs, { profiles: [editedProfile] });
    expect((await profileOf(theirs))?.name).toBe('trust');
  });

  it('prefers it to other profiles without a template', async () => {
    await imported(ours, { profiles: [general] });
    await imported(theirs, { profiles: [{ ...general, name: 'other' }] });
    expect(await reextract()).toEqual([]);
    expect([await profileOf(ours), await profileOf(theirs)]).toMatchObject([{ name: 'general' }, { name: 'other' }]);
  });
});

describe('stored profiles', () => {
  it('survive concurrent writers, and adding one again changes nothing', async () => {
    await Promise.all([clubProfile, trustProfile, general, general].map((one) => addProfiles(store, [one])));
    expect(await currentProfiles(store)).toEqual({ revision: 3, profiles: [clubProfile, general, trustProfile] });
  });

  it.each([keys.profile(profileHash(clubProfile)), keys.profileRevision(1)])(
    'are verified, and repaired by adding them again: %s',
    async (key) => {
      await addProfiles(store, [clubProfile]);
      await damage(key);
      expect(await faults()).toEqual([key]);
      await expect(currentProfiles(store)).rejects.toMatchObject({ code: 'store_corrupt' });
      await addProfiles(store, [clubProfile]);
      expect(await reextract()).toEqual(['club.pdf']);
    },
  );
});

it('groups a store by template and skips a damaged record', async () => {
  await imported(writeOriginal(scratch, 'later.pdf', club(2023, 'roof').join('\n')), { profiles: [clubProfile] });
  const records = await Array.fromAsync(currentRecords(store));
  expect((await groupByTemplate(store, records)).templates).toMatchObject([
    { size: 2, years: { from: 2020, to: 2023 }, profiles: { used: [{ name: 'club', documents: 1 }], unmatched: 1 } },
    { size: 1, documents: [theirs.sha256], review: [{ name: 'trust.pdf' }] },
  ]);
  await damage(keys.text(theirs.sha256, build.version));
  expect(await groupByTemplate(store, records)).toMatchObject({ templates: [{ size: 2 }], damaged: 1 });
});
