// The frozen stores with two versions of a meeting (see fixtures/stores/README.md). These expectations must hold for every later release.

import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildStatus } from '#operations/services/builds/schemas.ts';
import { readRemembered } from '#operations/services/model/remembered.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { correctionState } from '#schemas/edits/correction.ts';
import { withAnswers } from '../answers.ts';
import { openSite } from '../apps/server/site.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { cliFor, newFolder } from './frozen-store.ts';

const hidden = /Marsh|Crane|reprimand|Quillfeather/;

async function copyOf(release: string) {
  const folder = newFolder();
  fs.cpSync(path.join(import.meta.dirname, '../../fixtures/stores', release, 'store'), folder, { recursive: true });
  const store = await openFolderStore(withAnswers(folder), { create: false });
  const signed = (await meetingsIn(store)).find(({ file }) => file.name === 'signed.html')?.id ?? '';
  return { folder, store, signed };
}

it('keeps the settings of 0.10.0, and gives its signed minutes the protection of their draft', async () => {
  const { folder, store, signed } = await copyOf('0.10.0-versions');
  const { json, exiting, upgrade } = cliFor(folder);
  expect(await readRemembered(store)).toMatchObject({ model: 'local-model', choice: { maxCost: 20, uploads: true } });
  const dismissed = fs.readdirSync(path.join(folder, 'links/dismissed'));
  expect((await json('check-up', '--all')).doubts).toContainEqual(
    expect.objectContaining({ id: dismissed[0], dismissed: true }),
  );
  const out = newFolder();
  await json('export', '--to', 'bagit', '--all', '--out', out);
  const bagged = fs.readFileSync(path.join(out, 'data/metadata/dismissed-doubts.json'), 'utf8');
  expect(JSON.parse(bagged)).toEqual({ formatVersion: 1, dismissed });
  expect((await upgrade('0.10.0-versions')).checks).toContainEqual(
    expect.objectContaining({ name: 'lost-edits', documents: [signed] }),
  );
  const { leftOut } = await exiting(1, 'publish', '--no-pdf', '--out', newFolder());
  expect(leftOut).toContainEqual(
    expect.objectContaining({ reason: 'mask-unanchored', documents: [{ id: signed, name: 'signed.html' }] }),
  );
});

it('keeps the inherited corrections of 0.11.0, and lets the archivist decide and repair through the server', async () => {
  const { folder, signed } = await copyOf('0.11.0');
  const input = path.join(folder, 'history', signed, 'input.000002');
  fs.renameSync(`${input}.json`, `${input} (conflicted copy).json`);
  const site = await openSite({ redis: null, store: folder });
  onTestFinished(() => site.close());
  const ask = (url: string, body?: object) =>
    site.ask(url, { key: site.key('review'), ...(body && { method: 'POST', body }) });
  const withheld = async () => (await ask('/v1/publication?publication=withheld')).json();
  const published = () => site.ask(`/v1/documents/${signed}/record`, { key: site.key('public') });

  // The damage keeps the draft off the website too.
  expect(await withheld()).toMatchObject({ documents: [{ id: signed, damaged: true }, { name: 'draft.html' }] });
  expect((await ask('/v1/repairs', {})).json()).toEqual({ repaired: 1 });
  expect(await withheld()).toHaveProperty(
    'documents.0',
    expect.objectContaining({ id: signed, unplaced: ['Ida Crane'] }),
  );
  // A public request reads the files again.
  expect((await cliFor(folder).compared('0.11.0', published)).status).toBe(404);
  const url = `/v1/documents/${signed}/corrections`;
  const { revision, record } = correctionState.parse((await ask(url)).json());
  await ask(url, { revision, edits: [{ op: 'undo', number: record.review?.lostMasks?.[0] }] });
  const text = (await published()).bytes.toString();
  expect(text).toContain('the wall be rebuilt');
  expect(text).not.toMatch(hidden);

  // The website that the app hands out is not taken for minutes.
  const { id } = buildStatus.parse((await ask('/v1/builds', { kind: 'site', settings: { title: 'Harbour' } })).json());
  await expect
    .poll(async () => (await ask(`/v1/builds/${id}/download`)).status, { timeout: 120_000, interval: 500 })
    .toBe(200);
  const inbox = newFolder();
  fs.writeFileSync(path.join(inbox, 'site.zip'), (await ask(`/v1/builds/${id}/download`)).bytes);
  expect(await listSources([inbox], null, { textFiles: true })).toMatchObject({
    sources: [],
    skipped: [{ warning: expect.any(String) }],
  });
});
