// An export is a selection from the catalogue. The expected rows are found from SQLite's own foreign keys.
import path from 'node:path';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import readExcelFile from 'read-excel-file/node';
import { afterAll, expect, it } from 'vitest';
import { parseFilter, type TypedFilter } from '#catalogue/filter.ts';
import { publicCatalogueFile } from '#catalogue/location.ts';
import { memoised } from '#catalogue/memoised.ts';
import { textOfCell } from '#exports/csv/csv.ts';
import type { MinutesRecord, Review } from '#schemas/record.ts';
import { reading, rowsOf, updated } from '../catalogue/archive.ts';
import { board, meeting, months } from '../catalogue/club.ts';
import { decision, item, keep, storeOf, vote } from '../catalogue/invented.ts';
import { klithedeArchive } from '../catalogue/klithede.ts';
import { parquetRows } from './duck.ts';
import { type Exported, everyWord, exported, newCatalogue, publicFormats, removeFolders } from './exporting.ts';

afterAll(removeFolders);

type Row = Record<string, unknown>;

const amounts = [{ value: 12_000, currency: 'GBP', verbatim: '£12,000', kind: 'expenditure' as const }];
const grant = item(1, 'Grant for the boathouse roof', {
  caseNumber: '2020-0457',
  decisions: [decision(1, 'A grant of £12,000 was approved.', { outcome: 'adopted', amounts })],
});
const named = (month: number, more = {}): MinutesRecord =>
  meeting(month, board.with(0, ['Ada Finch', { role: 'chair' }] as never), {
    name: `board-${new Date(Date.UTC(2020, month, 10)).toISOString().slice(0, 10)}`,
    ...more,
  });
const undated = named(14, { date: null, items: [item(1, 'Lantern')] });
const unnamed = named(15, { body: null, organization: null, items: [item(1, 'Jetty')] });
const club = [named(9), named(10), named(11, { items: [grant] }), named(12, { items: [grant] }), undated, unnamed];

const tableIn = (result: Exported, name: string): Row[] =>
  parse<Record<string, string>>(result.text(`${name}.csv`), { columns: true }).map((row) =>
    Object.fromEntries(Object.entries(row).map(([column, cell]) => [column, textOfCell(cell)])),
  );
const asText = (row: Row): Row =>
  Object.fromEntries(Object.entries(row).map(([name, value]) => [name, String(value ?? '')]));
const sorted = (rows: readonly Row[]): string[] => rows.map((row) => JSON.stringify(row)).sort();

/** The names in these tests are whole words as printed, so plain text comparison is enough. */
function meetingsMatching(file: string, { from, to, body, organization, language }: TypedFilter): Set<unknown> {
  const conditions = [
    from && `m.date >= '${from}'`,
    to && `m.date <= '${to}~'`,
    body && `(b.names LIKE '%${body}%' OR b.id = '${body}')`,
    organization && `b.organization LIKE '%${organization}%'`,
    language && `d.language = '${language}'`,
  ];
  const sql = `SELECT m.id FROM meetings m JOIN documents d USING (id) LEFT JOIN bodies b ON b.id = m.body_id
    WHERE ${[1, ...conditions].filter(Boolean).join(' AND ')}`;
  return new Set(rowsOf(file, sql).map(({ id }) => id));
}

/** The documented tables, with their rows and foreign keys. */
const tablesOf = memoised((file: string) =>
  reading(file, (db) => {
    const names = db.prepare(`SELECT name FROM sqlite_schema WHERE type = 'table'
      AND name IN (SELECT place FROM column_notes) AND name NOT IN ('failures', 'passages')`);
    const keys = db.prepare(`SELECT k."from", k."table", c."notnull" AS required FROM pragma_foreign_key_list(?1) k
      JOIN pragma_table_info(?1) c ON c.name = k."from"`);
    return names.all().map(({ name }) => ({
      name: String(name),
      rows: db.prepare(`SELECT * FROM ${name}`).all(),
      keys: keys.all(String(name)),
    }));
  }),
);

/** The rows of the meetings, the bodies, people and cases that they mention, and the rows that belong to those. */
function expectedTables(file: string, meetings: ReadonlySet<unknown>): Map<string, Row[]> {
  const tables = tablesOf(file);
  const shared = ['bodies', 'people', 'cases'];
  const mentioned = new Set<string>();
  const expected = new Map<string, Row[]>();
  for (const { name, rows, keys } of tables) {
    const key = keys.find(({ required, table }) => required && !shared.includes(String(table)));
    if (name !== 'documents' && !key) continue;
    const own = rows.filter((row) => meetings.has(String(row[String(key?.from ?? 'id')]).split('.')[0]));
    for (const row of own) for (const { table, from } of keys) mentioned.add(`${table} ${row[String(from)]}`);
    // Without a revision, an id is the lasting one.
    const lasts = ['meetings', 'items', 'decisions', 'votes'].includes(name);
    expected.set(name, lasts ? own.map((row) => ({ ...row, lasting_id: row.id })) : own);
  }
  for (const { name, rows, keys } of tables.filter((each) => !expected.has(each.name))) {
    const key = shared.includes(name) ? { table: name, from: 'id' } : keys.find(({ required }) => required);
    if (!key) throw new Error(`Say which rows of ${name} belong to a selection.`);
    expected.set(
      name,
      rows.filter((row) => mentioned.has(`${key.table} ${row[String(key.from)]}`)),
    );
  }
  return expected;
}

it("gives each table the catalogue's rows, whatever the filter", async () => {
  const store = await storeOf(...klithedeArchive().slice(0, 12), ...club);
  const catalogue = newCatalogue();
  const sometimes = (...values: string[]) => fc.option(fc.constantFrom(...values), { nil: undefined, freq: 2 });
  const filters = fc.record({
    from: sometimes('2020', '2020-12', '2021', '2021-03-10', '2022-03'),
    to: sometimes('2020', '2021-03', '2022-05', '2024'),
    body: sometimes('Board', 'udvalg', 'elm-rowing-club/board'),
    organization: sometimes('Rowing', 'Klithede'),
    language: sometimes('en', 'da'),
  });
  const sparse = fc.tuple(filters, fc.subarray(['from', 'to', 'body', 'organization', 'language'], { minLength: 2 }));
  const typed = sparse.map(([all, kept]) =>
    Object.fromEntries(Object.entries(all).filter(([key]) => kept.includes(key))),
  );
  const sizes = new Set<number>();
  const property = fc.property(typed, fc.boolean(), async (filter, onlyPublic) => {
    const result = await exported(store, 'csv', { filter: parseFilter(filter), onlyPublic }, catalogue);
    const file = onlyPublic ? publicCatalogueFile(catalogue) : catalogue;
    const meetings = meetingsMatching(file, filter);
    const expected = expectedTables(file, meetings);
    const written = [...result.files.keys()].filter((name) => name.endsWith('.csv'));
    expect(written.sort()).toEqual([...expected.keys()].map((name) => `${name}.csv`).sort());
    for (const [name, rows] of expected) expect(sorted(tableIn(result, name)), name).toEqual(sorted(rows.map(asText)));
    expect(result.summary.documents).toBe(meetings.size);
    sizes.add(meetings.size);
  });
  await fc.assert(property, {
    seed: 92,
    numRuns: 16,
    examples: [
      [{}, false],
      [{}, true],
    ],
  });
  expect(sizes.size).toBeGreaterThan(5);
});

it('counts a grant in one of two years, in tables and in the workbook', async () => {
  const [store, catalogue] = [await storeOf(...club), newCatalogue()];
  const totals = [];
  for (const year of ['2020', '2021']) {
    const selection = { filter: parseFilter({ from: year, to: year }) };
    const [csv, xlsx] = [
      await exported(store, 'csv', selection, catalogue),
      await exported(store, 'xlsx', selection, catalogue),
    ];
    const sheets = await readExcelFile(path.join(xlsx.folder, 'minutebook.xlsx'));
    totals.push([tableIn(csv, 'amounts').map(({ counted }) => counted), sheets.at(-1)?.data[1]?.[3]]);
  }
  expect(totals).toEqual([
    [['0'], undefined],
    [['1'], 12_000],
  ]);
});

it.each(publicFormats)('%s has the meetings whose date, body or organization was inferred', async (format) => {
  const filter = parseFilter({ from: '2021-03', to: '2021-04', body: 'board', organization: 'elm' });
  const { summary } = await exported(await storeOf(...club), format, { filter });
  expect(summary).toMatchObject({ documents: 2, passed: 4 });
});

it("gives an increment the catalogue's rows, and a complete export the same bytes after any updates", async () => {
  const [store, catalogue] = [await storeOf(...club.slice(1)), newCatalogue()];
  const { cursor } = (await exported(store, 'csv', {}, catalogue)).summary;
  await keep(store, named(9));
  const increment = await exported(store, 'csv', { since: cursor }, catalogue);
  await updated(store, catalogue);
  for (const [name, rows] of expectedTables(catalogue, new Set([named(9).id])))
    expect(sorted(tableIn(increment, name)), name).toEqual(sorted(rows.map(asText)));
  expect((await exported(store, 'csv', {}, catalogue)).files).toEqual((await exported(store, 'csv')).files);
});

it.each(['csv', 'parquet', 'xlsx'])(
  '%s of cleared documents takes no name or title from the others',
  async (format) => {
    const review: Review = { status: 'reviewed', unanchored: [], openedItems: [], closedText: [], closedNames: [] };
    const store = await storeOf(
      ...months(0, 3, board.with(0, 'Ada Unapproved Finch'), { items: [{ ...grant, title: 'Unapproved roof' }] }),
      meeting(3, board, { items: [grant], more: { review } }),
    );
    const filter = parseFilter({ from: '2020-03' });
    expect(
      await everyWord(
        format,
        await exported(store, format, { onlyPublic: true, filter: parseFilter({ from: '2020-04' }) }),
      ),
    ).toContain('Unapproved');
    const result = await exported(store, format, { onlyPublic: true, onlyCleared: true, filter });
    expect(await everyWord(format, result)).not.toMatch(/unapproved/i);
    expect(result.summary).toMatchObject({ documents: 1, uncleared: 1, passed: 2 });
  },
);

it('keeps numbers that need 64 bits in Parquet', async () => {
  const counts = { yes: 2 ** 53 - 1, no: 2 ** 31, abstain: 2 ** 31 - 1, absent: null };
  const votes = [vote(1, [], { counts }), vote(1, [], { id: 'i1.v2' })];
  const record = meeting(0, board, { items: [item(1, 'Dividend', { votes })] });
  const { folder } = await exported(await storeOf({ ...record, file: { ...record.file, size: 3e9 } }), 'parquet');
  expect(await parquetRows(path.join(folder, 'votes.parquet'))).toMatchObject([
    { yes: 9_007_199_254_740_991, no: 2_147_483_648, abstain: 2_147_483_647, absent: null },
    { yes: null },
  ]);
  expect(await parquetRows(path.join(folder, 'documents.parquet'))).toMatchObject([{ size: 3_000_000_000 }]);
});
