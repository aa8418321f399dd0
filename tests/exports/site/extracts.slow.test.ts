// A meeting in several files is one meeting on the website and in the exports.
import readExcelFile from 'read-excel-file/node';
import { afterAll, expect, it } from 'vitest';
import { localBoundary } from '#catalogue/protection/local.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Item } from '#schemas/record.ts';
import { hashesBelow } from '#tests/apps/command.ts';
import { section } from '#tests/catalogue/invented.ts';
import { emptyFolder, exported, removeFolders } from '../exporting.ts';
import { brokenLinks, decided, freshSite, meeting, publish, put, read, review, storeWith } from './publishing.ts';

afterAll(removeFolders);

const titles = ['Kloakering', 'Skolebus', 'Havnen'];
const itemOf = (at: number, position: number, more: Partial<Item> = {}) =>
  decided(position, titles[at] ?? '', {
    number: String(at + 9),
    sections: [section(`Udvalget drøftede ${titles[at]} og hørte om nummer ${at} af de tre planer.`)],
    ...more,
  });
const extractOf = (at: number, more: Partial<Item> = {}) =>
  meeting(`extract-${at}`, { attendance: [], items: [itemOf(at, 1, more)] });
const [first, second, third] = [extractOf(0), extractOf(1), extractOf(2)];
const minutes = meeting('minutes', { items: titles.map((_, at) => itemOf(at, at + 1)) });
const pageOf = ({ id }: { id: string }) => `meetings/${id.slice(0, 16)}.html`;

it('shows extracts on one page, also when they are published one by one', async () => {
  const [store, out] = [await storeWith(third), emptyFolder()];
  for (const record of [second, first]) {
    await publish(store, out);
    put(store, record);
  }
  await publish(store, out);
  expect(read(out, pageOf(first))).toMatch(/id="item-9".*id="item-10".*id="item-11"/s);
  expect(read(out, pageOf(third))).toContain(`${pageOf(first)}#item-11`);
  expect(read(out, 'index.html')).toContain('1 møde');
  expect(read(out, 'downloads/2024-meetings.csv').trim().split('\n')).toHaveLength(2);
  expect(brokenLinks(out)).toEqual([]);
  expect(hashesBelow(out)).toEqual(await freshSite(store));
});

it.each([
  ['without', []],
  ['with', [minutes]],
])('counts a closed extract once %s the minutes', async (_, whole) => {
  const closed = { public: false };
  const records = whole.map((each) => ({ ...each, items: each.items.with(1, itemOf(1, 2, closed)) }));
  const [store, out] = [await storeWith(first, extractOf(1, closed), third, ...records), emptyFolder()];
  await publish(store, out);
  const page = read(out, pageOf(whole[0] ?? first));
  expect(page.match(/class="item withheld"/g)).toHaveLength(1);
  expect(page.match(/class="item level-2"/g)).toHaveLength(2);
  expect(read(out, 'index.html')).toContain('1 møde');
});

it.each([
  ['without', [], first.id],
  ['with', [minutes], minutes.id],
])('gives OParl and Popolo one meeting %s the minutes', async (_, whole, id) => {
  const store = await storeWith(first, second, third, ...whole);
  const parsed = async (format: string, name: RegExp) =>
    [...(await exported(store, format)).files].flatMap(([file, text]) =>
      name.test(file) ? JSON.parse(String(text)) : [],
    );
  expect((await parsed('oparl', /^lists\/.*\/meeting$/)).flatMap(({ data }) => data)).toMatchObject([
    {
      id: expect.stringContaining(id),
      agendaItem: titles.map((name, order) => ({ name, order, resolutionFile: { fileName: `extract-${order}.pdf` } })),
    },
  ]);
  const events = (await parsed('popolo', /^\w\w\//)).flatMap((document) => document.events);
  expect(events.map((event) => event.parent_id).sort()).toEqual([id, id, id, null]);
});

const linesIn = async (store: Store, format: string, name: RegExp, selection = {}, settings = {}) =>
  [...(await exported(store, format, selection, undefined, localBoundary(store), settings)).files]
    .flatMap(([file, text]) => (name.test(file) ? String(text).trim().split('\n') : []))
    .map((line) => JSON.parse(line));

it.each([
  ['meilisearch', /^documents-/, '_'],
  ['ndjson', /^items/, '.'],
])('names the meeting of an extract in %s, and the item that it repeats', async (format, name, separator) => {
  const store = await storeWith(first, second, third);
  const alone = await linesIn(store, format, name);
  expect(alone).toMatchObject(Array(3).fill({ meetings: [first.id], meetingItems: [] }));
  put(store, minutes);
  // Like the tables, NDJSON leaves out what only repeats the minutes.
  expect(await linesIn(store, 'ndjson', /^items/)).toMatchObject(Array(3).fill({ document: minutes.id }));
  const lines = await linesIn(store, format, name, {}, { allVersions: format === 'ndjson' });
  expect(lines.filter((line) => !line.meetingItems?.length)).toMatchObject(Array(3).fill({ document: minutes.id }));
  expect(lines.find(({ document }) => document === second.id)).toMatchObject({
    meetings: [minutes.id],
    meetingItems: [`${minutes.id}${separator}i2`],
  });
});

it('sends extracts again when their minutes arrive', async () => {
  const store = await storeWith(first, second);
  const { cursor } = (await exported(store, 'meilisearch')).summary;
  put(store, minutes);
  const lines = await linesIn(store, 'meilisearch', /^documents-/, { since: cursor });
  expect(lines.filter((line) => line.meetingItems?.length)).toHaveLength(2);
});

it('names in a public feed the first extract that it shows', async () => {
  const unapproved = { ...first, review: review({ clearance: undefined }) };
  const store = await storeWith(unapproved, second, third);
  for (const [onlyCleared, { id }] of [
    [false, first],
    [true, second],
  ] as const) {
    const lines = await linesIn(store, 'meilisearch', /^documents-/, { onlyPublic: true, onlyCleared });
    expect(lines.find(({ document }) => document === third.id)).toMatchObject({ meetings: [id] });
  }
});

it('gives the workbook one row for a meeting of extracts', async () => {
  const { files } = await exported(await storeWith(first, second, third), 'xlsx');
  const sheets = await readExcelFile(files.get('minutebook.xlsx') ?? Buffer.of());
  const rowsOf = (name: string) => sheets.find(({ sheet }) => sheet === name)?.data.slice(1);
  expect(rowsOf('Meetings')?.map((row) => row[4])).toEqual([3]);
  expect(rowsOf('Decisions')).toHaveLength(3);
});

it.each([
  ['oparl', /^lists\/.*\/meeting$/],
  ['popolo', /^\w\w\//],
])('keeps the id of a meeting in %s while its extracts are approved one by one', async (format, name) => {
  const records = [first, second, third];
  for (const approved of [2, 1, 0]) {
    const store = await storeWith(
      ...records.map((each, at) => (at < approved ? { ...each, review: review({ clearance: undefined }) } : each)),
    );
    const cleared = { onlyPublic: true, onlyCleared: true };
    const { files } = await exported(store, format, cleared, undefined, localBoundary(store));
    const meetings = [...files]
      .flatMap(([file, text]) => (name.test(file) ? JSON.parse(String(text)) : []))
      .flatMap(
        ({ data, events }) => data ?? events.filter((event: { parent_id: unknown }) => event.parent_id === null),
      );
    expect(meetings).toMatchObject([{ id: expect.stringContaining(first.id) }]);
  }
});
