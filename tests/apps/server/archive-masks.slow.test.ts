// Masks a person in the whole archive, through the CLI and the HTTP API. The tests build on each other.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { correctionState } from '#schemas/edits/correction.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { openArchive } from '../../../index.ts';
import { makePdf } from '../command.ts';
import { form, openSite, type Site } from './site.ts';

const minutes = (day: number, sentence: string) =>
  makePdf([
    {
      lines: [
        'Hollowbrook Parish Council',
        'Minutes of the meeting of the Parish Council',
        `Date: ${day} March 2024`,
        'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant',
        '1. Repair of the bench',
        sentence,
        'Resolved that the bench be repaired.',
      ],
    },
  ]);
const pdfs = {
  named: await minutes(5, 'A letter from Dexter J. Oakes was read.'),
  other: await minutes(12, 'A letter from Edna Oakes was read.'),
  later: await minutes(19, 'The bench was given by OAKES, Dexter in May.'),
};
const [named = '', other = '', later = ''] = Object.values(pdfs).map((pdf) => hash('sha256', pdf));
let site: Site;

const ask = (url: string, options = {}) => site.ask(url, { key: site.key('review'), ...options });
const stateOf = async (id: string) => correctionState.parse((await ask(`/v1/documents/${id}/corrections`)).json());
const published = async (id: string) =>
  (await ask(`/v1/documents/${id}/record`, { key: site.key('public') })).bytes.toString();

async function upload(name: string, pdf: Uint8Array) {
  await ask('/v1/documents', { key: site.key('write'), method: 'POST', body: form({ [name]: new Uint8Array(pdf) }) });
  const isReady = async () => (await ask(`/v1/documents/${hash('sha256', pdf)}/corrections`)).status === 200;
  await vi.waitUntil(isReady, { timeout: 200_000, interval: 300 });
}

beforeAll(async () => {
  site = await openSite({ redis: null });
  await upload('a.pdf', pdfs.named);
  await upload('b.pdf', pdfs.other);
});
afterAll(() => site.close());

it('masks the stored documents that have the name, and touches no other', async () => {
  const request = { method: 'POST', body: { quote: 'dexter oakes' } };
  expect((await ask('/v1/masks', { key: site.key('public') })).status).toBe(403);
  expect((await ask('/v1/masks', { method: 'POST', body: { quote: ' - ' } })).status).toBe(400);
  const added = (await ask('/v1/masks', request)).json();
  expect(added).toMatchObject({ mask: { applied: true }, documents: [{ id: named, places: 1, doubts: 1 }] });
  expect((await ask('/v1/masks', request)).json()).toEqual(added);
  expect(await published(named)).toMatch(/^(?!.*Oakes).*"name":"a.pdf"/s);
  expect(await stateOf(named)).toMatchObject({ undoable: null, corrections: [{ number: 1 }] });
  expect(await stateOf(other)).toMatchObject({ corrections: [] });
  expect(fs.readdirSync(path.join(site.store, 'format'))).toContain('10.json');
});

it('masks a later import from its first record on', async () => {
  await upload('Oakes_Dexter.pdf', pdfs.later);
  expect(await published(later)).toMatch(/^(?!.*(?:oakes|dexter)).*"name":"█████.pdf"/is);
  expect((await stateOf(later)).record.review?.masks).toHaveLength(1);
  expect(fs.readdirSync(path.join(site.store, 'records', later))).toHaveLength(1);
});

it('gives nothing public while a mask is unfinished, and keeps the masks in a bag', async () => {
  const { json, run } = cliFor(site.store);
  const [{ id }] = await json('masks', 'list');
  fs.rmSync(path.join(site.store, 'masks', `${id}.applied`));
  const refused = await run('export', '--public', '--to', 'ndjson', '--out', newFolder());
  expect([refused.code === 0, refused.stderr]).toEqual([false, expect.stringContaining('masks apply')]);
  expect(await run('search', 'bench', '--public')).toMatchObject({ code: refused.code, stdout: '' });
  for (const url of ['/v1/search?q=bench', `/v1/documents/${named}/record`]) {
    expect((await ask(url, { key: site.key('public') })).json()).toMatchObject({ code: 'conflict' });
    expect((await ask(url)).status).toBe(200);
  }
  const archive = await openArchive(site.store);
  onTestFinished(archive.close);
  await expect(archive.search('bench', { public: true })).rejects.toMatchObject({ code: 'conflict' });
  expect(await json('masks', 'apply')).toMatchObject([{ mask: { id, applied: true } }]);
  const bag = newFolder();
  await json('export', '--to', 'bagit', '--all', '--out', bag);
  expect(fs.readFileSync(path.join(bag, 'data/metadata/archive-masks.json'), 'utf8')).toContain('Dexter Oakes');
});

it('decides a doubtful match on the command line', async () => {
  const { json } = cliFor(site.store);
  const doubts = await json('masks', 'doubts');
  expect(doubts).toMatchObject([{ id: named, hidden: true, context: expect.stringContaining('[Dexter J. Oakes]') }]);
  await json('masks', 'reject', named, `${doubts[0].start}`);
  expect((await stateOf(named)).record.review?.masks).toEqual([]);
});

it('keeps the mask when a document is removed, until it is removed itself', async () => {
  const { json } = cliFor(site.store);
  await json('remove', named);
  const [{ id }] = await json('masks', 'list');
  expect((await ask(`/v1/masks/${id}`, { method: 'DELETE' })).json()).toMatchObject({ failed: [] });
  expect(await published(later)).toContain('Oakes_Dexter.pdf');
  expect((await ask('/v1/masks')).json()).toEqual({ masks: [] });
});
