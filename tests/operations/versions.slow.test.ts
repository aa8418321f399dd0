// One list of versions for each meeting: what joins it, and what a person can change.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { News } from '#catalogue/news/schema.ts';
import { makePdf } from '../apps/command.ts';
import { everyText } from '../exports/site/publishing.ts';
import { minutes, type Office, openOffice, order, put, run, versions } from './revisions.ts';

const news = async (office: Office): Promise<News> => JSON.parse((await run(office, 'news', '--json')).stdout);

const write = async (office: Office, name: string, ...pages: string[][]) =>
  put(office, name, await makePdf(pages.map((lines) => ({ lines }))));

const committee = (name: string, title: string, decision: string) => [
  'Wrenbury Heath Parish Council',
  `Minutes of the ${name} meeting held on 10 December 2024`,
  'Present: Cllr Maud Ferris (Chair), Cllr Owen Tarrant, Cllr Priya Nandy, Cllr Colin Webb',
  ...['1. Apologies', 'There were no apologies for absence.'],
  ...['2. Declarations of interest', 'No member declared an interest in any item on the agenda.'],
  ...['3. Minutes of the last meeting', 'RESOLVED that the minutes of the last meeting be signed as a true record.'],
  ...['4. Public questions', 'No members of the public were present.'],
  ...[`5. ${title}`, `RESOLVED that ${decision}.`],
];

it.each([
  ['Planning Committee', 'Finance Committee', 'Barn at Hill Farm', 'Roof of the pavilion'],
  ['Planning Committee', 'Finance Committee', 'Business', 'Business'],
  ['Planning', 'Finance', 'Barn at Hill Farm', 'Roof of the pavilion'],
])('keeps %s and %s apart, with the items %s and %s', async (one, other, title, otherTitle) => {
  await using office = await openOffice();
  await write(office, 'a.pdf', committee(one, title, 'the barn conversion be opposed'));
  await write(office, 'b.pdf', committee(other, otherTitle, '£900 be paid to Ashby Roofing'));
  await office.import();
  expect(await office.dates()).toHaveLength(2);
  expect(await office.published()).toMatch(/^(?=.*barn conversion).*Ashby Roofing/s);
});

it('takes a packet for the agenda of its meeting', async () => {
  await using office = await openOffice();
  const head = (kind: string) => [
    'Hollis Gap Growers Guild',
    `2024 ANNUAL MEETING ${kind}`,
    'November 14, 2024, 7:00 pm',
  ];
  const present = 'Present: Nora Whitfield (President), Caleb Stroud, Dexter Boyle, Lucas Penn';
  const [first, second] = ['1. Election of officers', '2. Contract for the bookkeeper'];
  const motion = (what: string) => `Lucas Penn moved to ${what}. Dexter Boyle seconded. Motion carried.`;
  const drafted = ['Report on nominations', present, motion('elect Nora Whitfield'), motion('print a seed list')];
  await write(office, 'packet.pdf', [...head('AGENDA'), first, second], drafted);
  const id = await write(office, 'a.pdf', [
    ...head('MINUTES'),
    present,
    'The President called the meeting to order at 7:02 pm.',
    first,
    motion('elect the slate'),
    second,
    motion('sign'),
  ]);
  await office.import();
  expect(await office.values("SELECT id FROM meetings JOIN documents USING (id) WHERE kind = 'minutes'")).toEqual([id]);
});

it.each([true, false])('joins a file of another name that only corrects the year (later: %s)', async (isLater) => {
  await using office = await openOffice();
  await office.save('a.pdf', { day: '9 January 2023' });
  if (isLater) await office.import();
  await office.save('b.pdf', { day: '9 January 2024' });
  await office.import();
  expect(await office.dates()).toEqual(['2024-01-09']);
});

it('has only the last version in any feed, and lets a person reorder the list or take a file out', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf');
  await office.import();
  const id = await office.save('corrected.pdf', { resident: 'A resident' });
  await office.import();
  expect(await office.published()).toMatch(/^(?!.*Quill).*A resident/s);
  const feed = path.join(office.folder, '..', 'internal');
  await office.archive.export(feed, { to: 'meilisearch', all: true });
  expect(everyText(feed)).toMatch(/^(?!.*Quill).*A resident/s);
  expect(await order(office, old.slice(0, 8))).toEqual([old, id]);
  expect(await order(office, 'order', old)).toEqual([id, old]);
  for (const name of ['runs', 'catalogue.sqlite']) fs.rmSync(path.join(office.store, name), { recursive: true });
  expect(await office.published()).toMatch(/^(?!.*A resident).*Quill/s);
  expect(await order(office, 'take-out', id)).toEqual([id]);
  const next = await office.save('corrected.pdf', { resident: 'A resident', remark: 'Birds nest there.' });
  await office.import();
  expect(await order(office, id)).toEqual([id, next]);
  expect(await office.published()).toMatch(/^(?=.*Birds).*Quill/s);
  expect(await order(office, 'order', old, next)).toEqual([id, old, next]);
  expect(await office.dates()).toHaveLength(1);
});

it('keeps the order that a person has given when another version comes', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf');
  const id = await office.save('b.pdf', { resident: 'A resident', day: '11 December 2024' });
  await office.import();
  await office.archive.metadata({ id: old, set: { date: '2024-12-10' } });
  await office.archive.metadata({ id, set: { date: '2024-12-11' } });
  await order(office, 'order', old, id);
  const next = await office.save('b.pdf', { resident: 'A resident', day: '11 December 2024', remark: 'Birds nest.' });
  await office.import();
  expect(await office.published()).toMatch(/^(?!.*Quill).*Birds/s);
  expect(await order(office, next)).toEqual([old, id, next]);
});

it.each(['a.pdf', 'corrected.pdf'])('publishes no earlier version while the last, %s, is damaged', async (name) => {
  await using office = await openOffice();
  await office.save('a.pdf');
  await office.save('next.pdf', { day: '14 January 2025', subject: 'pond', resident: 'Ivo Marsh' });
  await office.import();
  const id = await office.save(name, { resident: 'A resident' });
  await office.import();
  expect(await office.published()).toContain('A resident');
  for (const file of fs.globSync(path.join(office.store, '{records,pages,text}', id, '**', '*.*')))
    fs.writeFileSync(file, 'damaged');
  for (const _ of ['first', 'second']) {
    const { stdout, stderr } = await run(office, 'publish', '--no-pdf', '--out', office.site);
    expect(everyText(office.site), stdout + stderr).toMatch(/^(?!.*Quill).*ducks/s);
  }
});

it('tells of an earlier version that is put back, until a person has chosen', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf');
  await office.import();
  const id = await office.save('a.pdf', { remark: 'Birds nest there.' });
  await office.import();
  await office.save('a.pdf');
  fs.utimesSync(path.join(office.folder, 'a.pdf'), 1e9, 1e9);
  const { code, stdout } = await run(office, 'update');
  expect([code, stdout]).toEqual([8, expect.stringContaining(`versions order ${old.slice(0, 12)}`)]);
  expect((await office.import()).restored).toEqual([{ id: old, path: 'a.pdf' }]);
  expect(await order(office, 'order', id)).toEqual([old, id]);
  expect((await office.import()).restored).toBeUndefined();
});

it('takes over the run logs and the successions of an earlier release', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf', { kind: 'Approved minutes' });
  await office.import();
  const id = await office.save('a.pdf', { resident: 'A resident' });
  await office.import();
  const remove = (...names: string[]) => {
    for (const name of names) fs.rmSync(path.join(office.store, name), { recursive: true });
  };
  remove('arrivals', 'versions', 'catalogue.sqlite');
  const removed = 'a'.repeat(64);
  fs.mkdirSync(path.join(office.store, 'successions'));
  fs.writeFileSync(path.join(office.store, 'successions', `${id}.${removed}`), '');
  expect(await order(office, old)).toEqual([old, id]);
  await run(office, 'upgrade');
  remove('runs', 'catalogue.sqlite');
  expect((await versions(office, old)).versions).toMatchObject([{ id: old, arrived: expect.any(String) }, { id }]);
  const [stored = ''] = fs.globSync(path.join(office.store, '{versions,successions}', '*'));
  expect(JSON.parse(fs.readFileSync(stored, 'utf8')).lists).toEqual([
    { versions: [{ id: removed, replacedBy: id }, { id: old, replacedBy: id }, { id }] },
  ]);
});

it('publishes a file that has lost most of its items, and asks once', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf', { next: '14 January 2025' });
  await office.import();
  const lines = minutes();
  const id = await write(office, 'a.pdf', lines.slice(0, lines.indexOf('3. Allotments')));
  const again = () => run(office, 'import', office.folder, '--already-public');
  expect(await again()).toMatchObject({ code: 8, stderr: expect.stringContaining('has 2 of the 4 items') });
  expect((await again()).code).toBe(0);
  expect(await office.published()).toMatch(/^(?!.*hedge).*rafters/s);
  expect((await news(office)).shortened.listed).toMatchObject([{ id, before: 4, now: 2 }]);
  expect(await order(office, 'order', id)).toEqual([old, id]);
  expect((await news(office)).shortened.total).toBe(0);
});

it('names each lost correction until it is redone or dismissed', async () => {
  await using office = await openOffice();
  const payee = { op: 'set', fact: 'i2.d1.m1', values: { payee: 'Ashby and Daughters' } } as const;
  const old = await office.save('a.pdf');
  await office.import();
  await office.archive.correct(old, [payee]);
  await office.archive.correct(old, [{ op: 'set', fact: 'date', values: { value: '2024-12-11' } }]);
  const id = await office.save('a.pdf', { sum: 1450, day: '9 December 2024' });
  await office.import();
  const lost = async () => (await news(office)).lostCorrections.listed;
  expect(await lost()).toMatchObject([
    { id, document: old, correction: 1, values: ['Ashby and Daughters'] },
    { id, correction: 2, subject: 'date' },
  ]);
  expect((await run(office, 'update')).stdout).toMatch(/2 corrections did not carry over.*Ashby and Daughters/s);
  await office.archive.correct(id, [payee]);
  const [left, ...others] = await lost();
  expect([left?.correction, others]).toEqual([2, []]);
  expect((await versions(office, 'dismiss', id, left?.key ?? '')).lostCorrections).toEqual([]);
  expect(await lost()).toEqual([]);
});

it('counts an interrupted import and its repetition as one delivery', async () => {
  await using office = await openOffice();
  await office.save('old.pdf', { day: '5 March 2024', subject: 'clock' });
  await office.import();
  await office.save('a.pdf');
  await office.save('b.pdf', { day: '14 January 2025', subject: 'pond' });
  const stop = new AbortController();
  await office
    .import({ alreadyPublic: true, signal: stop.signal, onProgress: () => stop.abort() })
    .catch(() => undefined);
  await office.save('c.pdf', { day: '11 February 2025', subject: 'clock', sum: 90 });
  await office.import();
  expect((await news(office)).meetings.total).toBe(3);
  await office.save('d.pdf', { day: '11 June 2025', subject: 'pond', sum: 70 });
  await office.import();
  expect((await news(office)).meetings.total).toBe(1);
});
