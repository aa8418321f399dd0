import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { parseDate } from '#pipeline/stages/edits/metadata/dates.ts';
import { readSheet } from '#pipeline/stages/edits/metadata/sheet.ts';
import { strictValues } from '#pipeline/stages/edits/metadata/values.ts';

async function read(content: string | Uint8Array) {
  const warnings: string[] = [];
  const rows = await readSheet({ name: 'list', open: () => [Buffer.from(content)] }, undefined, (text) =>
    warnings.push(text),
  );
  return { rows: rows.map(({ file, values }) => ({ file, ...values })), warnings };
}

/** `date` and `box` are a number format, by its code or id, and a value. */
function workbook(
  date: [string | number, number] = [14, 43599],
  box: [string | number, number] = [0, 7],
  is1904 = false,
  sheet?: string,
) {
  const formats = [date, box].map(([code], i) => ({ code, id: typeof code === 'number' ? code : 164 + i }));
  const codes = formats.flatMap(({ code, id }) =>
    id === code ? [] : `<numFmt numFmtId="${id}" formatCode="${code}"/>`,
  );
  const text = (at: string, value: string) => `<c r="${at}" t="inlineStr"><is><t>${value}</t></is></c>`;
  const header = ['file', 'body', 'date', 'Box'].map((name, i) => text(`${'ABCD'[i]}2`, name)).join('');
  const row = `${text('A3', 'møde.pdf')}${text('B3', 'Byråd')}<c r="C3" s="0"><v>${date[1]}</v></c><c r="D3" s="1"><f>3+4</f><v>${box[1]}</v></c>`;
  const relations = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  const files = {
    'workbook.xml': `<workbook xmlns:r="${relations}"><workbookPr date1904="${is1904}"/><sheets><sheet name="A" sheetId="1" r:id="a"/></sheets></workbook>`,
    '_rels/workbook.xml.rels': `<Relationships><Relationship Id="a" Type="${relations}/worksheet" Target="worksheets/sheet1.xml"/><Relationship Id="b" Type="${relations}/styles" Target="styles.xml"/></Relationships>`,
    'styles.xml': `<styleSheet><numFmts>${codes.join('')}</numFmts><cellXfs>${formats.map(({ id }) => `<xf numFmtId="${id}"/>`).join('')}</cellXfs></styleSheet>`,
    'worksheets/sheet1.xml':
      sheet ?? `<worksheet><sheetData><row r="2">${header}</row><row r="3">${row}</row></sheetData></worksheet>`,
  };
  return zipSync(Object.fromEntries(Object.entries(files).map(([name, xml]) => [`xl/${name}`, Buffer.from(xml)])));
}

const clean = 'file,body,date,Box\nmøde.pdf,Byråd,2019-05-14,7\n';

it.each(
  Object.entries({
    clean,
    'semicolons and a BOM': `\uFEFFsep=;\r\n${clean.replaceAll(',', ';').replaceAll('\n', ';;\r\n')}`,
    'Windows-1252': Buffer.from(clean, 'latin1'),
    'UTF-16 with tabs': Buffer.from(`\uFEFF${clean.replaceAll(',', '\t')}`, 'utf16le'),
    'a title and empty rows': `File;\nMinutes, all years\n${clean.replaceAll('\n', '\n\n,,,\n')}`,
    Danish: 'Box;FILNAVN; Udvalg ;Mødedato (dd-mm-åååå)\n7;"møde.pdf"; Byra\u030Ad;14-05-2019',
    XLSX: workbook(),
  }),
)('reads a sheet: %s', async (_, content) => {
  expect(await read(content)).toEqual({
    rows: [{ file: 'møde.pdf', body: 'Byråd', date: '2019-05-14', extra: { Box: '7' } }],
    warnings: [],
  });
});

it.each([
  ['body,date\na,2019', /no header row/],
  ['file,body\na,"b\nc,d', /row 2: a quotation mark/],
  ['file,body\n\na,Parks, Roads', /row 3 has more cells/],
  ['PK\x03\x04damaged', /Save it again/],
  ['\xd0\xcf\x11\0\0', /not CSV or XLSX/],
])('names what is wrong with %j', async (content, message) => {
  await expect(read(content)).rejects.toMatchObject({ code: 'bad_args', message: expect.stringMatching(message) });
});

it.each<[string | number, string]>([
  [17, '2019-05'],
  ['[$-406]mmmm\\ yyyy;@', '2019-05'],
  ['yyyy', '2019'],
  ['dd\\.mm\\.yy hh:mm', '2019-05-14'],
])('reads a date in the format %j as exactly as it is shown', async (code, date) => {
  expect((await read(workbook([code, 43599]))).rows[0]?.date).toBe(date);
  expect((await read(workbook([code, 43599 - 1462], undefined, true))).rows[0]?.date).toBe(date);
});

it('reads the stored year of a cell that shows a day and month', async () => {
  expect((await read(workbook([16, 43599]))).rows[0]?.date).toBe('2019-05-14');
});

it('takes no date from a cell that shows only a month', async () => {
  const { rows, warnings } = await read(workbook(['mmmm', 43599]));
  expect(rows[0]).not.toHaveProperty('date');
  expect(warnings).toEqual([expect.stringContaining('May')]);
});

it.each<[string | number, number, string]>([
  ['0000', 12, '0012'],
  ['&quot;A&amp;B-&quot;000', 12, 'A&B-012'],
  [2, 1.1, '1.10'],
  [3, 2019, '2019'],
])('reads a number in the format %j', async (code, value, shown) => {
  expect((await read(workbook(undefined, [code, value]))).rows[0]?.extra).toEqual({ Box: shown });
});

it('names an ambiguous date, unless its column shows the order', async () => {
  const sheet = 'file,date\na,03/04/2019\n';
  expect(await read(sheet)).toEqual({
    rows: [{ file: 'a', extra: { date: '03/04/2019' } }],
    warnings: [expect.stringContaining('row 2: "03/04/2019" is ambiguous')],
  });
  expect((await read(`${sheet}b,13/04/2019`)).rows[0]?.date).toBe('2019-04-03');
  expect((await read(`${sheet}b,04/13/2019`)).rows[0]?.date).toBe('2019-03-04');
});

it.each([
  ...[
    '4.5.2019',
    '4. maj 2019',
    'May 4th, 2019',
    '4 de mayo de 2019',
    '20190504',
    '2019-05-04T00:00:00Z',
    '04.05.2019 19.30',
  ].map((text) => [text, '2019-05-04']),
  ['14/5 2019', '2019-05-14'],
  ['maj 2019', '2019-05'],
  ['1950–55', '1950/1955'],
  ['1.2.1950 - 1951', '1950-02-01/1951'],
])('reads the date %s', (text = '', date) => {
  expect(parseDate(text, undefined)).toEqual({ date });
});

it.each(['31.2.2019', '14.5.19', 'ca. 1950', '43599', '1955-1950'])('does not guess %s', (text) => {
  expect(parseDate(text, 'dmy')).toHaveProperty('problem');
});

it.each([
  ['Access', 'Open', false],
  ['Adgang', 'Umiddelbart tilgængelig', false],
  ['Access restriction', 'none', false],
  ['Offentlig', 'ja', false],
  ['Klausuleret', 'nej', false],
  ['Access', 'none', true],
  ['Adgang', 'ikke offentlig', true],
  ['Access', 'open from 2070', true],
  ['Access', 'open?', true],
  ['Offentlig', 'nej', true],
  ['Tilgængelighedsfrist', '75 år', true],
  ['Accession number', '12', undefined],
])('%s: %s → restricted %s', (header, value, restricted) => {
  expect(strictValues([[header, value]]).restricted).toBe(restricted);
});

/** The table starts at B2. */
function merged(rows: string[][], ...ranges: string[]) {
  const cell = (at: string, value: string) => value && `<c r="${at}" t="inlineStr"><is><t>${value}</t></is></c>`;
  const data = rows.map(
    (row, r) => `<row r="${r + 2}">${row.map((value, c) => cell(`${'BCDE'[c]}${r + 2}`, value)).join('')}</row>`,
  );
  const merges = ranges.map((range) => `<mergeCell ref="${range}"/>`).join('');
  const sheet = `<worksheet><sheetData>${data.join('')}</sheetData><mergeCells>${merges}</mergeCells></worksheet>`;
  return workbook(undefined, undefined, false, sheet);
}

it('applies a merged cell to all its rows', async () => {
  const table = [['Delivery 7'], ['file', 'body', 'access'], ['a', 'Board', 'closed'], ['b'], ['c'], ['d', 'Club']];
  const { rows, warnings } = await read(merged(table, 'B2:D2', 'C4:C6', 'D4:D5'));
  expect(warnings).toEqual([]);
  expect(rows.map(({ file, body, restricted }) => [file, body, restricted ?? false])).toEqual([
    ['a', 'Board', true],
    ['b', 'Board', true],
    ['c', 'Board', false],
    ['d', 'Club', false],
  ]);
});

it('applies a restriction that is merged with its neighbour, to the end of the sheet', async () => {
  const table = [['file', 'Note', 'access'], ['a'], ['b', 'closed'], ['c']];
  const { rows } = await read(merged(table, 'C4:D1048576'));
  expect(rows.map(({ restricted }) => restricted ?? false)).toEqual([false, true, true]);
});
