// The tables of a dataset, as DuckDB reads them.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { writeDataset } from '#exports/dataset/dataset.ts';
import type { Amount, Item, MinutesRecord } from '#schemas/record.ts';
import { decision, inventedRecord, item, on, person, section, storeOf, vote } from '../../catalogue/invented.ts';
import { clerkIn } from '../../operations/updates/clerk.ts';
import { withBoundary } from '../../protected.ts';
import { emptyFolder, newCatalogue, removeFolders, selection } from '../exporting.ts';
import { ask, countsIn, meetingsIn } from './reader.ts';

afterAll(removeFolders);

async function datasetOf(...records: MinutesRecord[]) {
  const [out, { signal }] = [emptyFolder(), new AbortController()];
  await writeDataset({ ...withBoundary(await storeOf(...records)), catalogue: newCatalogue(), selection, out, signal });
  await countsIn(out);
  return out;
}

const table = (name: string) => `'tables/${name}/*.parquet'`;
const sum = (value: number, currency = 'DKK') =>
  ({ value, currency, verbatim: `${value} kr.`, kind: 'expenditure', confidence: 0.9, evidence: on(3) }) as Amount;
const harbour = (outcome: 'recommended' | 'postponed' | 'adopted', more: Partial<Item> = {}, amounts: Amount[] = []) =>
  item(1, 'Havnen', {
    caseNumber: '24/117',
    decisions: [decision(1, 'Tiltrådt.', { outcome, amounts, votes: more.votes?.map(({ id }) => id) ?? [] })],
    ...more,
  });

it('gives a decision its meeting, vote, counted sum and the last later step on its matter', async () => {
  const counts = { yes: 5, no: 2, abstain: null, absent: null };
  const folder = await datasetOf(
    inventedRecord({ name: 'a', body: 'Teknisk Udvalg', date: '2024-01-08', items: [harbour('recommended')] }),
    inventedRecord({ name: 'b', date: '2024-02-05', items: [harbour('postponed')] }),
    inventedRecord({
      name: 'c',
      items: [
        harbour('adopted', { votes: [vote(1, [], { counts, result: 'pass' })] }, [sum(700), sum(50.5)]),
        item(2, 'Skolen', {
          decisions: [decision(2, 'Godkendt.', { outcome: 'adopted', amounts: [sum(10), sum(20, 'EUR')] })],
          amounts: [{ ...sum(3), spent: true }],
        }),
      ],
    }),
  );
  const columns = `date, body, title, outcome, yes::INT, no::INT, divided, counted_sum, currency, later_date, later_body, later_outcome, file`;
  const later = ['2024-03-04', 'Byrådet', 'adopted'];
  const none = [null, null, null];
  expect(await ask(folder, `SELECT ${columns} FROM ${table('decisions')} ORDER BY date, title`)).toEqual([
    ['2024-01-08', 'Teknisk Udvalg', 'Havnen', 'recommended', null, null, false, null, null, ...later, 'a.pdf'],
    ['2024-02-05', 'Byrådet', 'Havnen', 'postponed', null, null, false, null, null, ...later, 'b.pdf'],
    ['2024-03-04', 'Byrådet', 'Havnen', 'adopted', 5, 2, true, 750.5, 'DKK', ...none, 'c.pdf'],
    ['2024-03-04', 'Byrådet', 'Skolen', 'adopted', null, null, false, null, null, ...none, 'c.pdf'],
  ]);
  const final = `SELECT body, title FROM ${table('decisions')} WHERE matter_status = 'final' ORDER BY title`;
  expect(await ask(folder, final)).toEqual([
    ['Byrådet', 'Havnen'],
    ['Byrådet', 'Skolen'],
  ]);
  const totals = `SELECT organization, title, currency, sum(value) FROM ${table('amounts')} WHERE counted GROUP BY ALL ORDER BY ALL`;
  expect(await ask(folder, totals)).toEqual([
    ['Klithede Kommune', 'Havnen', 'DKK', 750.5],
    ['Klithede Kommune', 'Skolen', 'DKK', 13],
    ['Klithede Kommune', 'Skolen', 'EUR', 20],
  ]);

  const manual = fs.readFileSync(path.join(import.meta.dirname, '../../../docs/exports.md'), 'utf8');
  const queries = manual.match(/^SELECT .+'s3:\/\/dataset\/.+$/gm) ?? [];
  const answers = await Array.fromAsync(queries, (sql) => ask(folder, sql.replace('s3://dataset/', '')));
  expect(answers.map(({ length }) => length)).toEqual([4, 2, 0, 2]);
});

it('has dates, flags and lists in their types, and null for a day that no calendar has', async () => {
  const actions = ['2024-02-29', '2023-02-29', '2024-13-01'].map((deadline) => ({
    ...{ text: 'Skriv.', responsible: null, evidence: on(3) },
    deadline,
  }));
  const items = [item(1, 'Havnen', { references: ['J-1', 'J-2'], sections: [section('Kajen.')], actions })];
  const folder = await datasetOf(inventedRecord({ name: 'a', items }));
  expect(await ask(folder, `SELECT deadline, typeof(deadline) FROM ${table('actions')}`)).toEqual([
    ['2024-02-29', 'DATE'],
    [null, 'DATE'],
    [null, 'DATE'],
  ]);
  expect(await ask(folder, `SELECT reference_numbers, recusals, box, closed FROM ${table('items')}`)).toEqual([
    [['J-1', 'J-2'], [], [70, 100, 200, 12], false],
  ]);
  expect(await ask(folder, `SELECT places[1].page::INT FROM ${table('sections')}`)).toEqual([[2]]);
  expect(await ask(folder, `SELECT cleared FROM ${table('documents')}`)).toEqual([[false]]);
});

it('has a meeting of extracts once, with each attendee once', async () => {
  const attendance = [person(1, 'Anna Holm', { status: 'present' }), person(2, 'Bo Krog', { status: 'excused' })];
  const extracts = ['Kloakering', 'Skolebus'].map((title, at) => {
    const sections = [section(Array.from({ length: 40 }, (_, word) => `${title}x${word}`).join(' '))];
    const own = item(1, title, { number: String(at + 2), sections, decisions: [decision(1, 'Godkendt.')] });
    return inventedRecord({ name: title, attendance, items: [own] });
  });
  const folder = await datasetOf(...extracts);
  const [{ id }] = meetingsIn(folder);
  expect(await ask(folder, `SELECT id FROM ${table('meetings')}`)).toEqual([[id]]);
  expect(await ask(folder, `SELECT meeting, document FROM ${table('decisions')} ORDER BY title`)).toEqual(
    extracts.map((extract) => [id, extract.id]),
  );
  expect(await ask(folder, `SELECT meeting, date, body, person_name, attended FROM ${table('attendance')}`)).toEqual([
    [id, '2024-03-04', 'Byrådet', 'Anna Holm', true],
    [id, '2024-03-04', 'Byrådet', 'Bo Krog', false],
  ]);
});

it('keeps the ids of items through revisions, a mask and a correction, also in a new dataset', async () => {
  const { at, must } = clerkIn();
  const business = {
    'Bus shelter':
      'The roof has leaked since the autumn.\nRESOLVED that £1,400 be paid to Ashby Roofing for the repair.',
    'Plot of Hester Quill': 'The hedge on the north side shades it.\nRESOLVED that the hedge be cut back.',
    Playground: 'The yearly inspection found worn chains on both swings.\nRESOLVED that new chains be ordered.',
    Pond: 'Silt has filled its northern half.\nRESOLVED that the pond be dredged.',
    Clock: 'Both hands have stopped.\nRESOLVED that the clock be repaired.',
  };
  async function revise(...titles: (keyof typeof business)[]) {
    const head =
      'Wrenbury Heath Parish Council\nMinutes of the meeting held on 10 March 2026\n\nPresent: Cllr Maud Ferris (Chair), Cllr Owen Tarrant';
    fs.mkdirSync(at('in'), { recursive: true });
    const items = titles.map((title, place) => `${place + 1}. ${title}\n${business[title]}`);
    fs.writeFileSync(at('in/march.txt'), [head, ...items].join('\n\n'));
    await must('import', 'in', '--text-files', '--already-public');
  }
  async function ids(out = 'data') {
    await must('export', '--to', 'json', '--out', out);
    await countsIn(at(out));
    const sql = `SELECT id FROM ${table('decisions')} WHERE item IN (FROM ${table('items')} SELECT id) ORDER BY item_number`;
    return (await ask(at(out), sql)).flat();
  }
  await revise('Bus shelter', 'Plot of Hester Quill', 'Playground');
  const [shelter, plot, playground] = await ids();
  const [{ id: meeting }] = meetingsIn(at('data'));
  await revise('Pond', 'Bus shelter', 'Plot of Hester Quill', 'Playground');
  const [pond, ...others] = await ids();
  expect(others).toEqual([shelter, plot, playground]);
  expect(others).not.toContain(pond);

  await revise('Clock', 'Pond', 'Plot of Hester Quill', 'Playground');
  const last = await ids();
  expect(last).toEqual([expect.not.stringContaining(String(shelter)), pond, plot, playground]);
  const [{ id, documents, items }] = meetingsIn(at('data'));
  expect([id, items[3].document]).toEqual([meeting, documents[0].id]);
  await must('export', '--to', 'csv', '--out', 'csv', '--no-remember');
  const inCsv = async (name: string) => (await ask(at('csv'), `SELECT lasting_id FROM '${name}.csv'`)).flat();
  expect([await inCsv('meetings'), await inCsv('decisions')]).toEqual([[meeting], last]);
  await must('masks', 'add', 'Hester Quill');
  await must('corrections', 'set', documents[0].id, 'i4', 'title=Swings');
  await must('corrections', 'close', documents[0].id, 'i1');
  expect(await ids()).toEqual(last.slice(1));
  expect(await ids('again')).toEqual(last.slice(1));
});
