// Duplicate uploads, removing single metadata values, and merging people and bodies, through the HTTP API.
import { hash } from 'node:crypto';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { Scope } from '#apps/server/access-keys.ts';
import { cliFor } from '#tests/upgrade/frozen-store.ts';
import { makePdf, minutesLines } from '../command.ts';
import { type Asking, form, openSite } from './site.ts';

const site = await openSite({ redis: null });
afterAll(() => site.close());

const renamed = minutesLines(2).map((line) => line.replace('B. Millrace', 'B. Quillfeather'));
const elsewhere = minutesLines(3).with(0, 'Marlpit Allotment Committee').with(2, 'Present: E. Sallow, F. Tansy');
const reissued = minutesLines(1).with(9, 'The next meeting will be held in early April.');
const pdfs = await Promise.all(
  [minutesLines(1), renamed, elsewhere, reissued].map(async (lines) => new Uint8Array(await makePdf([{ lines }]))),
);
const ids = pdfs.map((pdf) => hash('sha256', pdf));
const files = Object.fromEntries(pdfs.map((pdf, index) => [`${index}.pdf`, pdf]));

async function json(url: string, options: Asking = {}, scopes: Scope[] = ['review']) {
  return Object((await site.ask(url, { ...options, key: site.key(...scopes) })).json());
}
const edit = (subject: string, body: object, scopes?: Scope[]) =>
  json(`/v1/links/${subject}`, { method: 'POST', body }, scopes);
const upload = (body: FormData, ...scopes: Scope[]) => json('/v1/documents', { method: 'POST', body }, scopes);
const patiently = { timeout: 200_000, interval: 300 };

beforeAll(async () => {
  expect(await upload(form(files), 'read', 'write')).not.toHaveProperty('duplicates');
  await vi.waitUntil(async () => (await json('/v1/overview')).documents === pdfs.length, patiently);
});

it('reports duplicates, but only to a key that may read', async () => {
  const again = form({ 'notes.txt': 'notes', ...files });
  expect((await upload(again, 'read', 'write')).duplicates).toEqual([1, 2, 3, 4]);
  expect(await upload(again, 'write')).not.toHaveProperty('duplicates');
});

it('lists the other versions of a file, but not for the public', async () => {
  const url = `/v1/other-versions?file=${ids[0]}`;
  expect(await json(url)).toEqual({
    versions: [
      {
        id: ids[3],
        path: '3.pdf',
        date: '2024-03-02',
        restricted: false,
        followsRestriction: false,
        onRemoval: 'stays',
      },
    ],
  });
  expect(await json(url, {}, ['public'])).toMatchObject({ code: 'no_scope' });
});

it('gives the check-up to readers, and takes answers from reviewers only', async () => {
  expect(await json('/v1/check-up', {}, ['read'])).toHaveProperty('doubts');
  expect(await json('/v1/check-up?lookAlikes=false', {}, ['read'])).toHaveProperty('doubts');
  expect(await json('/v1/check-up', {}, ['public'])).toMatchObject({ code: 'no_scope' });
  const dismissal = { method: 'POST', body: { action: 'dismiss' } } as const;
  expect(await json('/v1/check-up/0', dismissal, ['read'])).toMatchObject({ code: 'no_scope' });
  expect(await json('/v1/check-up/0', dismissal, ['review'])).toMatchObject({ code: 'bad_args' });
});

it('removes single metadata values and keeps the others, as the command does', async () => {
  const patch = (body: object) => json(`/v1/documents/${ids[2]}/metadata`, { method: 'PATCH', body });
  await patch({ shelfMark: 'A-12', date: '2024', access: 'sealed', extra: { Box: '7', Donor: 'Estate' } });
  const kept = { date: '2024', access: 'sealed', restricted: true };
  expect(await patch({ shelfMark: null, extra: { Box: null } })).toEqual({ ...kept, extra: { Donor: 'Estate' } });
  await cliFor(site.store).json('metadata', '--id', ids[2] ?? '', '--unset', 'Donor', 'dato');
  expect(await patch({})).toEqual({ access: 'sealed', restricted: true });
  expect(await patch({ access: null })).toEqual({});
});

it('merges people for a review key, and undoes only the edit that the user saw', async () => {
  const people = async (): Promise<{ id: string; name: string }[]> => (await json('/v1/people?q=B')).people;
  const before = await people();
  const targets = before.filter(({ name }) => /Millrace|Quillfeather/.test(name)).map(({ id }) => id);
  const merge = { action: 'merge', targets };
  for (const scope of ['public', 'read', 'write'] as const) {
    expect(await edit('person', merge, [scope])).toMatchObject({ code: 'no_scope' });
    expect(await json('/v1/links/person', {}, [scope])).toMatchObject({ code: 'no_scope' });
  }
  expect(await edit('person', { ...merge, targets: [targets[0], 'Nobody'] })).toMatchObject({ code: 'bad_args' });
  expect(await edit('person', merge)).toEqual({ latest: { number: 1, action: 'merge' } });
  await expect.poll(people, patiently).toHaveLength(before.length - 1);
  await cliFor(site.store).json('people', 'rename', 'B. Millrace', 'Bea Millrace');
  expect(await edit('person', { action: 'undo', number: 1 })).toMatchObject({ code: 'conflict' });
  expect(await edit('person', { action: 'undo', number: 2 })).toMatchObject({ latest: { number: 1 } });
  expect(await edit('person', { action: 'undo', number: 1 })).toEqual({ latest: null });
  await expect.poll(people, patiently).toEqual(before);
});

it('merges bodies under a new name, also in the public view', async () => {
  // Two versions came together, and neither is public until a person has put them in order.
  await json('/v1/versions', { method: 'POST', body: { action: 'order', ids: [ids[0], ids[3]] } });
  const bodies = async () => (await json('/v1/overview', {}, ['public'])).bodies;
  await expect.poll(bodies, patiently).toHaveLength(2);
  await edit('body', {
    action: 'merge',
    targets: (await bodies()).map(({ id }: { id: string }) => id),
    name: 'Vestry',
  });
  await expect.poll(bodies, patiently).toMatchObject([{ name: 'Vestry', meetings: 3 }]);
});
