import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import readExcelFile from 'read-excel-file/node';
import { afterAll, expect, it } from 'vitest';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { editFor } from '#catalogue/links/edits/requests.ts';
import { exportStore } from '#exports/export.ts';
import { decisionKindLabels } from '#exports/labels.ts';
import { pdfNamer } from '#exports/office/pdf-names.ts';
import { workbook } from '#exports/office/workbook.ts';
import { exportWorkbookFile, isWorkbookFile } from '#exports/office/workbook-file.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { reading, updated } from '../catalogue/archive.ts';
import { board, meeting, months } from '../catalogue/club.ts';
import {
  ballot,
  decision as clubDecision,
  item as clubItem,
  inventedRecord as clubRecord,
  storeOf as clubStore,
  vote,
} from '../catalogue/invented.ts';
import { withBoundary } from '../protected.ts';
import { emptyFolder, newCatalogue, removeFolders, selection } from './exporting.ts';
import { decision, idOf, inventedRecord, item, storeOf } from './invented.ts';

afterAll(removeFolders);

async function workbookOf(records: MinutesRecord[] | Store, onlyPublic = false) {
  const out = path.join(emptyFolder(), 'out');
  await exportStore({
    ...withBoundary(Array.isArray(records) ? await storeOf(records) : records),
    catalogue: newCatalogue(),
    format: workbook,
    selection: { ...selection, onlyPublic },
    settings: { baseUrl: '', office: 'da' },
    out,
    signal: new AbortController().signal,
  });
  return readFileSync(path.join(out, 'minutebook.xlsx'));
}

it('keeps text as text in the workbook, and names the meeting in every row', async () => {
  const texts = ['=1+1', '007', '<b>Æblegården</b> & søn', 'x'.repeat(40_000)];
  const decisions = texts.map((text, index) => decision(`i1.d${index + 1}`, text));
  const record = inventedRecord('one', { items: [item('i1', '@SUM(A1)', { number: '2.10', decisions })] });
  const bytes = await workbookOf([record]);
  const sheets = await readExcelFile(bytes);
  const { date, body } = record.meeting;
  expect(sheets[0]?.data.map((row) => row.slice(0, 5))).toEqual([
    ['Dato', 'Organ', 'Punkt', 'Titel', 'Beslutning'],
    ...texts.with(3, `${'x'.repeat(32_766)}…`).map((text) => [date, body, '2.10', '@SUM(A1)', text]),
  ]);
  for (const { data } of sheets.slice(0, -1))
    for (const row of data.slice(1)) expect(row.slice(0, 2)).toEqual([date, body]);
  for (const part of Object.values(unzipSync(bytes))) expect(strFromU8(part)).not.toMatch(/<f[ >]/);
});

it('lists undated meetings last, under their organisation if they name no body, with filter buttons', async () => {
  const dated = inventedRecord('one');
  const undated = inventedRecord('two', {
    items: [],
    attendance: [],
    attendanceChanges: [],
    meeting: { ...dated.meeting, date: null, body: null, organization: 'Roklubben' },
  });
  const bytes = await workbookOf([undated, dated]);
  const meetings = (await readExcelFile(bytes)).at(4)?.data ?? [];
  expect(meetings.map((row) => [row[0], row[1], row.at(-1)])).toEqual([
    ['Dato', 'Organ', 'Gennemgået'],
    [dated.meeting.date, dated.meeting.body, 'Nej'],
    [null, 'Roklubben', 'Nej'],
  ]);
  const part = (name: string) => strFromU8(unzipSync(bytes)[`xl/${name}.xml`] ?? new Uint8Array());
  expect(part('worksheets/sheet5')).toContain('</sheetData><autoFilter ref="A1:J3"/>');
  expect(part('workbook')).toContain(`localSheetId="4" hidden="1">'Møder'!$A$1:$J$3<`);
});

it('does not call a meeting unreviewed because the public view hides its review', async () => {
  const sheets = await readExcelFile(await workbookOf([inventedRecord('one', { closures: [] })], true));
  expect(sheets.at(4)?.data.map((row) => row.at(-1))).toEqual(['Dokument', idOf('one').slice(0, 12)]);
});

it('gives PDFs distinct names that every system takes', () => {
  const record = inventedRecord('one');
  const name = pdfNamer('en');
  const named = (date: string | null, body: string) => name({ ...record, meeting: { ...record.meeting, date, body } });
  expect(named('1950-03-04', 'Byrådet')).toBe('1950-03-04 Byrådet.pdf');
  expect(named('1950-03-04', 'BYRÅDET')).toBe('1950-03-04 BYRÅDET (2).pdf');
  expect(named(null, '../Plan/Miljø: "A"?\n')).toBe('Undated Plan Miljø A.pdf');
  expect(named('1950-03-04', '█████')).toBe('1950-03-04.pdf');
  expect(Buffer.byteLength(named('1950-03-04', '𝒜'.repeat(300)))).toBeLessThan(255);
});

it('writes a workbook to a file, and replaces only its own', async () => {
  const folder = emptyFolder();
  const out = path.join(folder, 'minutes.xlsx');
  const store = await storeOf([inventedRecord('one')]);
  const { signal } = new AbortController();
  const order = {
    ...withBoundary(store),
    catalogue: newCatalogue(),
    format: workbook,
    selection,
    settings: { baseUrl: '' },
    out,
    signal,
  };
  expect(await isWorkbookFile(order)).toBe(true);
  await exportWorkbookFile(order);
  await exportWorkbookFile(order);
  expect(readdirSync(folder)).toEqual(['minutes.xlsx']);
  expect((await readExcelFile(out))[0]?.sheet).toBe('Decisions');
  writeFileSync(out, 'my notes');
  await expect(exportWorkbookFile(order)).rejects.toThrow('not an unchanged export');
  mkdirSync(path.join(folder, 'earlier.xlsx'));
  expect(await isWorkbookFile({ ...order, out: path.join(folder, 'earlier.xlsx') })).toBe(false);
});

it('gives a person one name in all sheets, also after a merge', async () => {
  const ballots = [ballot('Quist', 'p1', 'no')];
  const records = [
    ...months(0, 3, board),
    meeting(3, board.with(0, 'Nell Quist'), { items: [clubItem(1, 'Oars', { votes: [vote(1, ballots)] })] }),
  ];
  const store = await clubStore(...records);
  const file = (await updated(store, path.join(emptyFolder(), 'catalogue.sqlite'))).file;
  const targets = ['ada-finch', 'nell-quist'].map((name) => `elm-rowing-club/board/${name}`);
  await appendEdit(
    store,
    reading(file, (db) => editFor(db, { subject: 'person', action: 'merge', targets })),
  );
  const sheets = await readExcelFile(await workbookOf(store));
  const cells = (name: string, column: number) =>
    sheets
      .find(({ sheet }) => sheet === name)
      ?.data.slice(1)
      .map((row) => row[column]);
  expect(new Set(cells('Fremmøde', 2))).toEqual(new Set(board));
  expect(cells('Afstemninger', 9)).toEqual([expect.stringMatching(/^Ada Finch: /)]);
});

it('shows the earlier passage of a measure as a step, as the list of decisions does', async () => {
  const title = 'Ordinance No. 2023-09 Golf carts';
  const records = ['2023-05-08', '2023-05-22'].map((date) => {
    const items = ['Harbour dues', title].map((each, at) =>
      clubItem(at + 1, each, { decisions: [clubDecision(at + 1, 'Passed.', { outcome: 'adopted' })] }),
    );
    return clubRecord({ name: date, language: 'en', organization: 'Alder Falls', body: 'City Council', date, items });
  });
  const [head = [], ...rows] = (await readExcelFile(await workbookOf(await clubStore(...records))))[0]?.data ?? [];
  const { business, step } = decisionKindLabels.da;
  expect(rows.map((row) => row[head.indexOf('Art')])).toEqual([business, step, business, business]);
});
