// Masks and clearance in a volume, through the HTTP API, the CLI and the library. The tests build on each other.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { isCleared } from '#pipeline/public/clearance.ts';
import { correctionState, type Edit } from '#schemas/edits/correction.ts';
import { fileMeetings } from '#schemas/text-layer.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { openArchive } from '../../../index.ts';
import { makePdf } from '../command.ts';
import { form, openSite, type Site } from './site.ts';

const minutes = (day: number) => ({
  lines: [
    'Hollowbrook Parish Council',
    'Minutes of the meeting of the Parish Council',
    `Date: ${day} March 2024`,
    'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant',
    '1. Repair of the bench',
    'Dexter Oakes had written from dexter@example.org about the bench.',
    'Resolved that the bench be repaired.',
    '2. Village pond',
    `The pond of number ${day} is full of duckweed.`,
    'The heron has left it.',
    'Resolved that the pond be dredged.',
    'The meeting closed at 21:00.',
  ],
});
const pdf = await makePdf([minutes(5), minutes(19)]);
const first = hash('sha256', pdf);
let second: string;
let site: Site;
const patiently = { timeout: 200_000, interval: 300 };

const get = (url: string, scope: 'review' | 'public' = 'review') => site.ask(url, { key: site.key(scope) });
const stateOf = async (id: string) => correctionState.parse((await get(`/v1/documents/${id}/corrections`)).json());
const published = async (id: string) => (await get(`/v1/documents/${id}/record`, 'public')).bytes.toString();
const meetingIds = async () =>
  fileMeetings.parse((await get(`/v1/documents/${first}/meetings`)).json()).meetings.map(({ id }) => id);

async function correct(id: string, ...edits: Edit[]) {
  const body = { revision: (await stateOf(id)).revision, edits };
  const answer = await site.ask(`/v1/documents/${id}/corrections`, { key: site.key('review'), method: 'POST', body });
  expect(answer.status, answer.bytes.toString()).toBe(200);
  return correctionState.parse(answer.json());
}

beforeAll(async () => {
  site = await openSite({ redis: null });
  await site.ask('/v1/documents', {
    key: site.key('write'),
    method: 'POST',
    body: form({ 'v.pdf': new Uint8Array(pdf) }),
  });
  await vi.waitUntil(async () => (await get(`/v1/documents/${first}/corrections`)).status === 200, patiently);
  [, second = ''] = await meetingIds();
});
afterAll(() => site.close());

it('masks a name in all meetings of the volume, and removes the mask from any of them', async () => {
  await correct(second, { op: 'mask', selection: { quote: 'Dexter Oakes' }, everywhere: true });
  for (const id of [first, second]) expect(await published(id)).toContain('████████████ had written');
  expect(await stateOf(first)).toMatchObject({ undoable: null, status: 'unreviewed', corrections: [{ number: 1 }] });
  await correct(first, { op: 'undo', number: 1 });
  for (const id of [first, second]) expect(await published(id)).toContain('Dexter Oakes had written');
});

it('keeps a mask that a boundary divides, and ends a clearance when its meeting gains text', async () => {
  await correct(second, { op: 'mask', selection: { quote: 'duckweed. The heron' } });
  await correct(first, { op: 'clear' });
  await correct(second, { op: 'add-boundary', selection: { quote: 'The heron' } });
  const ids = await meetingIds();
  expect(ids).toHaveLength(3);
  const reviews = await Array.fromAsync(ids, async (id) => (await stateOf(id)).record.review);
  expect(reviews.map((review) => [review?.masks?.length, review?.lostMasks, review?.clearance])).toEqual([
    [undefined, undefined, 'cleared'],
    [1, undefined, undefined],
    [1, undefined, undefined],
  ]);
  await correct(second, { op: 'undo' });
  const { record } = await correct(second, { op: 'remove-boundary', edge: 'start' });
  expect([record.review?.clearance, isCleared(record)]).toEqual(['lapsed', false]);
  expect(record.review?.masks?.flatMap(({ evidence = [] }) => evidence.map(({ page }) => page))).toEqual([2, 2]);
  expect(record.review?.lostMasks).toBeUndefined();
});

it('keeps the preview and the suggestions from a public key', async () => {
  for (const route of ['public-view', 'mask-suggestions'])
    expect((await get(`/v1/documents/${first}/${route}`, 'public')).status).toBe(403);
});

it('masks from the command line, and every public output follows', async () => {
  const { json, run } = cliFor(site.store);
  await correct(first, { op: 'undo' });
  const hits = async (...args: string[]) => JSON.stringify(await json('search', '--public', ...args));
  expect(await hits('Oakes')).toContain('bench');
  const { cursor } = await json('changes');
  expect(await json('corrections', 'suggest-masks', first)).toMatchObject([{ text: 'dexter@example.org' }]);
  const names = ['Dexter Oakes', 'dexter@example.org', 'Bruno Marlow', 'Cora Tennant'];
  expect((await run('corrections', 'mask', first, ...names, '--everywhere')).stdout).toContain('Masked in 4 places');
  const secrets = /dexter|oakes|marlow|tennant/i;
  expect((await json('changes', '--since', cursor)).changes).toMatchObject([
    { changed: [{}, {}] },
    { changed: [{}, {}] },
  ]);
  for (const query of ['Oakes', 'Marlow', 'Marlov'])
    expect(await json('search', '--public', query)).toEqual({ hits: [], total: 0 });
  expect(await hits('bench')).not.toMatch(secrets);
  expect(await hits('Quill')).toContain('Alma');
  const out = newFolder();
  await json('export', '--public', '--to', 'ndjson', '--out', out);
  const files = fs.readdirSync(out).map((name) => fs.readFileSync(path.join(out, name), 'utf8'));
  expect(files.join()).toContain('bench');
  expect(files.join()).not.toMatch(secrets);
  const people = async () => (await get('/v1/people', 'public')).bytes.toString();
  await expect.poll(people, patiently).toMatch(/^(?!.*Marlow).*Quill/);
  expect(await people()).not.toContain('█');
});

it('clears from the library, and lists what is cleared', async () => {
  const archive = await openArchive(site.store);
  expect(await archive.maskSuggestions(second)).toEqual([]);
  expect(isCleared((await archive.correct(second, [{ op: 'clear' }])).record)).toBe(true);
  await archive.close();
  const { stdout } = await cliFor(site.store).run('corrections', 'list', second);
  expect(stdout).toContain('unreviewed, and cleared for publication');
  const listed = async () => (await get('/v1/documents?cleared=true')).bytes.toString();
  await expect.poll(listed, patiently).toContain(second);
});
