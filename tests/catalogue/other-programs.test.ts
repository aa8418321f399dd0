// The catalogue as other programs use it: they hold it open, leave journals, and compare years with numbers.
import fs from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, it, onTestFinished } from 'vitest';
import { limits } from '#catalogue/limits.ts';
import { purgeCatalogue } from '#catalogue/purge.ts';
import { views } from '#catalogue/tables/tables.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { catalogueOf, dumped, rowsOf, testFolder, updated } from './archive.ts';
import { board, meeting, months } from './club.ts';
import { decision, inventedVersion, item, keep, storeOf } from './invented.ts';

const later = meeting(3, board, { items: [item(1, 'Lantern')] });

async function built() {
  const [store, file] = [await storeOf(...months(0, 3, board)), path.join(testFolder(), 'catalogue.sqlite')];
  await updated(store, file);
  const other = new DatabaseSync(file);
  onTestFinished(() => other[Symbol.dispose]());
  return { store, file, other };
}

/** Leaves a query unfinished, as a browser of tables does. */
function startReading(db: DatabaseSync): void {
  db.exec('BEGIN; SELECT * FROM attendance');
}

it.each([
  ['DELETE', '-journal', 'kept'],
  ['DELETE', '-journal', 'deleted'],
  ['WAL', '-wal', 'kept'],
  ['WAL', '-wal', 'deleted'],
])('is rebuilt soundly after a writer in %s mode left %s, and the file was %s', async (mode, suffix, fate) => {
  const { store, file, other } = await built();
  other.exec(
    `PRAGMA journal_mode = ${mode}; PRAGMA cache_size = 1; BEGIN; UPDATE attendance SET name = hex(zeroblob(20000))`,
  );
  if (mode === 'WAL') other.exec('COMMIT');
  const killed = path.join(testFolder(), 'catalogue.sqlite');
  for (const end of fate === 'kept' ? ['', suffix] : [suffix]) fs.copyFileSync(file + end, killed + end);
  await keep(store, later);
  await updated(store, killed, { rebuild: true });
  expect(fs.readdirSync(path.dirname(killed))).toEqual(['catalogue.sqlite']);
  expect(dumped(killed)).toEqual(dumped(await catalogueOf(...months(0, 3, board), later)));
});

it('is updated and rebuilt while another program has it open in WAL mode', async () => {
  const { store, file, other } = await built();
  other.exec('PRAGMA journal_mode = WAL');
  startReading(other);
  await keep(store, later);
  expect(await updated(store, file)).toMatchObject({ built: false, added: 1 });
  await keep(store, meeting(4, board));
  await updated(store, file, { rebuild: true });
  other.close();
  expect(rowsOf(file, 'SELECT count(*) AS n, (SELECT * FROM pragma_integrity_check) AS state FROM meetings')).toEqual([
    { n: 5, state: 'ok' },
  ]);
});

it('is updated and purged while another program is reading it', async () => {
  const { readerMilliseconds } = limits;
  Object.assign(limits, { readerMilliseconds: 20 });
  onTestFinished(() => void Object.assign(limits, { readerMilliseconds }));
  const { store, file, other } = await built();
  startReading(other);
  await keep(store, later);
  expect(await updated(store, file)).toMatchObject({ built: false, added: 1, unchanged: 3 });
  expect(dumped(file)).toEqual(dumped(await catalogueOf(...months(0, 3, board), later)));
  expect(other.prepare('SELECT count(*) AS n FROM meetings').get()?.n).toBe(3);

  for (const key of [keys.record(later.id, inventedVersion), keys.original(later.id)]) await store.delete(key);
  await updated(store, file);
  using second = new DatabaseSync(file);
  startReading(second);
  await purgeCatalogue(store, file, [later.id]);
  expect(fs.readFileSync(file, 'latin1')).not.toMatch(/lantern/i);
  expect(fs.readdirSync(path.dirname(file))).toEqual(['catalogue.sqlite']);
});

it('compares a year with a number as with a text, in every view', async () => {
  const amounts = [{ value: 300, currency: 'GBP', verbatim: '£300', kind: 'expenditure' as const }];
  const items = [item(1, 'Oars', { decisions: [decision(1, 'Granted £300.', { outcome: 'adopted', amounts })] })];
  const file = await catalogueOf(...months(-300, 3, board, { items }), ...months(12, 3, board, { items }));
  const columns = views.flatMap(({ name: view }) =>
    rowsOf(file, `SELECT '${view}' AS view, name, type FROM pragma_table_info('${view}')`),
  );
  // A column without a type converts nothing that it is compared with.
  const numeric = columns.filter(({ name }) => /(?:^|_)(?:year|date|number|on)$/.test(String(name)));
  expect(numeric.filter(({ type }) => type !== 'TEXT')).toEqual([]);
  const withYear = numeric.filter(({ name }) => name === 'year');
  expect(withYear.length).toBeGreaterThanOrEqual(4);
  for (const { view } of withYear)
    for (const condition of ['= 2021', "= '2021'", '>= 2000', 'IN (2020, 2021)', 'BETWEEN 2000 AND 2021', '<> 1995'])
      expect(rowsOf(file, `SELECT DISTINCT year FROM ${view} WHERE year ${condition}`), `${view} ${condition}`).toEqual(
        [{ year: '2021' }],
      );
});

it('has no ORDER BY in an aggregate of a view, for which SQLite before 3.44 refuses the whole file', () => {
  const ordered = /(?:group_concat|json_group_array|json_group_object|string_agg)\((?:[^()]|\([^()]*\))*ORDER BY/;
  expect("group_concat(name, ', ' ORDER BY id)").toMatch(ordered);
  for (const { name, sql } of views) expect(sql, name).not.toMatch(ordered);
});
