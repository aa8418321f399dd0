// One list of versions for each meeting: what joins it, what a person can change, and what is no version at all.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { PDFDocument, PDFName, type PDFPage, PDFString, rgb, StandardFonts } from '@cantoo/pdf-lib';
import { unzipSync, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import type { News } from '../../catalogue/news/schema.ts';
import type { MeetingVersions } from '../../schemas/versions.ts';
import { makePdf, minutebook } from '../apps/command.ts';
import { everyText } from '../exports/site/publishing.ts';
import { docx, paragraph, run as wordRun } from '../pipeline/formats/documents.ts';
import { startCouncilSite } from '../servers/council-site.ts';
import { minutes, openOffice, pdfOf } from './revisions.ts';

type Office = Awaited<ReturnType<typeof openOffice>>;

const run = ({ store }: Office, ...args: string[]) => minutebook([...args, '--jobs', '1', '--store', store]);
const versions = async (office: Office, ...args: string[]): Promise<MeetingVersions> =>
  JSON.parse((await run(office, 'versions', ...args, '--json')).stdout);
const order = async (office: Office, ...args: string[]) =>
  (await versions(office, ...args)).versions.map(({ id }) => id);
const news = async (office: Office): Promise<News> => JSON.parse((await run(office, 'news', '--json')).stdout);

function put({ folder }: Office, name: string, bytes: Uint8Array): string {
  fs.writeFileSync(path.join(folder, name), bytes);
  return hash('sha256', bytes);
}

const write = async (office: Office, name: string, ...pages: string[][]) =>
  put(office, name, await makePdf(pages.map((lines) => ({ lines }))));

/** As another program saves it. */
async function resaved(bytes: Uint8Array, title = 'Saved again', change?: (page: PDFPage) => unknown) {
  const document = await PDFDocument.load(bytes, { updateMetadata: false });
  document.setTitle(title);
  await change?.(document.getPage(0));
  return document.save({ useObjectStreams: false });
}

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

const box = { x: 58, y: 719, width: 59, height: 13, color: rgb(0, 0, 0) };
const mark = (page: PDFPage) => {
  const { context } = page.doc;
  page.node.addAnnot(context.register(context.obj({ Type: 'Annot', Subtype: 'Redact', Rect: [58, 719, 117, 732] })));
};
const bookmark = ({ doc: { context, catalog } }: PDFPage) => {
  const first = context.register(context.obj({ Title: PDFString.of('Complaint of Mr Zorblatt') }));
  catalog.set(PDFName.of('Outlines'), context.obj({ First: first, Last: first }));
};
const hiddenText = async (page: PDFPage) =>
  page.drawText('Mr Zorblatt', { x: 60, y: 100, opacity: 0, font: await page.doc.embedFont(StandardFonts.Helvetica) });

it.each<[string, number, ((page: PDFPage) => unknown)?]>([
  ['other properties', 1],
  ['a box over a name', 2, (page) => page.drawRectangle(box)],
  ['a mark for redaction', 2, mark],
  ['hidden text', 2, hiddenText],
  ['a bookmark', 2, bookmark],
])('makes of a file with %s %i versions', async (name, count, change) => {
  await using office = await openOffice();
  const { bytes, id } = await pdfOf();
  put(office, 'a.pdf', bytes);
  await office.import();
  put(office, 'a.pdf', await resaved(bytes, 'Saved again', change));
  expect(await office.import()).toMatchObject({ known: 2 - count });
  expect(await order(office, id)).toHaveLength(count);
  if (name.includes('box')) expect(await office.published()).toMatch(/^(?!.*Quill).*drains/s);
});

it('takes a Word file that is only saved again for the stored one, unless its hidden text differs', async () => {
  await using office = await openOffice();
  const save = (saved: string, hidden = '') => {
    const body = [...minutes().map((line) => wordRun(line)), wordRun(hidden, '<w:vanish/>')];
    const parts = unzipSync(docx(body.map((each) => paragraph(each)).join('')));
    put(office, 'a.docx', zipSync({ ...parts, 'docProps/core.xml': Buffer.from(`<modified>${saved}</modified>`) }));
    return office.import();
  };
  await save('2024-12-11');
  expect(await save('2024-12-12')).toMatchObject({ known: 1 });
  expect(await save('2024-12-13', 'Mr Zorblatt')).toMatchObject({ known: 0, replacements: [{ name: 'a.docx' }] });
});

it('never takes pages for equal whose images cannot be decoded', async () => {
  await using office = await openOffice();
  const { bytes } = await pdfOf();
  for (const content of ['one', 'two']) {
    const damaged = (page: PDFPage) => {
      const { context } = page.doc;
      const size = { Width: 9, Height: 9, BitsPerComponent: 8, ColorSpace: 'DeviceGray' };
      const image = context.stream(content, { Type: 'XObject', Subtype: 'Image', Filter: 'DCTDecode', ...size });
      page.node.setXObject(PDFName.of('Scan'), context.register(image));
      page.node.addContentStream(context.register(context.stream('q 99 0 0 99 60 60 cm /Scan Do Q')));
    };
    put(office, 'a.pdf', await resaved(bytes, 'A', damaged));
    expect(await office.import()).toMatchObject({ known: 0 });
  }
});

it('gives a file that a site makes anew at another address that address', async () => {
  await using office = await openOffice();
  const site = await startCouncilSite();
  const { bytes } = await pdfOf();
  const again = () => office.archive.import(site.url, { jobs: 1, ocr: 'never', alreadyPublic: true });
  site.put('2024/40.pdf', await resaved(bytes, 'One'));
  const [first] = (await again()).documents;
  site.unlink('2024/40.pdf');
  const sourceUrl = site.put('2024/41.pdf', await resaved(bytes, 'Two'));
  const report = await again();
  expect([report.known, report.gone]).toEqual([1, undefined]);
  expect(await office.archive.get(first?.id ?? '')).toMatchObject({ supplied: { sourceUrl } });
});

it('keeps removed minutes out if they are saved again or revised, but not the next meeting', async () => {
  await using office = await openOffice();
  const { bytes, id } = await pdfOf();
  put(office, 'a.pdf', bytes);
  await office.import();
  await office.archive.remove(id);
  const settle = () => {
    for (const name of fs.readdirSync(office.folder)) fs.utimesSync(path.join(office.folder, name), 1e9, 1e9);
  };
  put(office, 'a.pdf', await resaved(bytes));
  await office.save('b.pdf', { remark: 'Birds nest there.' });
  await office.save('next.pdf', { day: '14 January 2025', subject: 'pond', resident: 'Ivo Marsh' });
  settle();
  const { sources } = JSON.parse((await run(office, 'update', '--json')).stdout);
  expect(sources).toMatchObject([
    { count: 1, problems: [{ code: 'removed_before', path: expect.stringContaining('b.pdf') }] },
  ]);
  expect(await office.dates()).toEqual(['2025-01-14']);
  expect(everyText(office.store)).not.toMatch(/Quill|rafters/);
  const asked = await office.save('c.pdf', { remark: 'Nothing nests there.' });
  const { returned } = await office.archive.import(path.join(office.folder, 'c.pdf'), { alreadyPublic: true });
  expect(returned).toMatchObject([{ id: asked }]);
  expect(await office.published()).toMatch(/^(?!.*Quill).*ducks/s);
  await office.archive.correct(asked, [{ op: 'undo', number: returned?.[0]?.correction }]);
  expect(await office.published()).toContain('Nothing nests');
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
