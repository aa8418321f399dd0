// The documented queries, and the commands for the same questions, on minutes that pass the whole pipeline.
// The answers are worked out from the text in fixtures/town. Never copy them from the output.
import { createHash } from 'node:crypto';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import readExcelFile from 'read-excel-file/node';
import { afterAll, describe, expect, it } from 'vitest';
import { readyQuestions } from '#catalogue/query/guide.ts';
import { views } from '#catalogue/tables/tables.ts';
import { minutebook } from '../apps/command.ts';
import { reading, rowsOf } from './archive.ts';
import { importTown } from './town.ts';

const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-questions-'));
afterAll(() => rm(folder, { recursive: true }));
const store = await importTown(folder);
const catalogue = path.join(store, 'catalogue.sqlite');
const finalMinutes = createHash('sha256')
  .update(await readFile(path.join(folder, 'pdfs', '2023-03-27-byraadet.pdf')))
  .digest('hex');

const page = await readFile(path.join(import.meta.dirname, '..', '..', 'docs', 'questions.md'), 'utf8');
const questions = Array.from(page.matchAll(/^### ([^\n]+\?)$.*?^```sql$(.*?)^```$/gms), ([, asks = '', sql = '']) => ({
  asks,
  sql: sql.trim(),
}));

const cyclePath = expect.stringMatching(/der bevilges 2\.400\.000 kr\. til en cykelsti langs Søndergade\.?$/);

const answers: readonly (readonly unknown[][])[] = [
  [['2023-03-27', 'adopted', cyclePath, finalMinutes.slice(0, 12), 1]],
  [
    ['2023-03-27', 'Ny svømmehal', 2, 3],
    ['2023-09-25', 'Lukning af biblioteket om lørdagen', null, null],
    ['2024-03-18', 'Betalt parkering ved stranden', 2, 2],
  ],
  // By name on the swimming pool, and by party on parking, when Birgit Bakholm was absent. She dissented on the cycle path.
  [
    ['Lone Søbakke', 'V', 2, 0, 2],
    ['Mogens Vesterhede', 'V', 2, 0, 2],
    ['Birgit Bakholm', 'F', 1, 1, 1],
    ['Karen Ladegren', 'A', 1, 0, 2],
    ['Ole Egelykke', 'A', 0, 0, 2],
  ],
  [
    ['Birgit Bakholm', 'Byrådet', '2023', '2 of 2', 100],
    ['Birgit Bakholm', 'Byrådet', '2024', '0 of 1', 0],
    ['Karen Ladegren', 'Byrådet', '2023', '2 of 2', 100],
    ['Karen Ladegren', 'Byrådet', '2024', '1 of 1', 100],
    ['Lone Søbakke', 'Byrådet', '2023', '1 of 2', 50],
    ['Lone Søbakke', 'Byrådet', '2024', '1 of 1', 100],
    ['Mogens Vesterhede', 'Byrådet', '2023', '2 of 2', 100],
    ['Mogens Vesterhede', 'Byrådet', '2024', '1 of 1', 100],
    ['Ole Egelykke', 'Byrådet', '2023', '2 of 2', 100],
    ['Ole Egelykke', 'Byrådet', '2024', '1 of 1', 100],
  ],
  // The cycle path, the roof and the playground. Not the fee, the rejected pool, the draft or the committee's lamps.
  [
    ['2023', 'DKK', 2_400_000 + 600_000 + 150_000, 3, 1, 0],
    ['2024', 'DKK', 75_000, 1, 0, 0],
    ['2024', 'EUR', 2_000, 1, 0, 0],
  ],
  [
    ['2023-03-06', 'Teknisk Udvalg', 'adopted', 'its case number'],
    ['2023-03-27', 'Byrådet', 'adopted', 'its case number'],
  ],
  [
    ['Belysning på havnen', '2023-03-06', '2024-02-05', 336],
    ['Legeplads i Byparken', '2023-03-27', '2023-09-25', 182],
    ['Cykelsti langs Søndergade', '2023-03-06', '2023-03-27', 21],
  ],
  [['Ole Egelykke', '2024-06-01', 'Tilskud til idrætsforeningen']],
  [['2023-03-27', 'Ny svømmehal', 'A', 1, 1]],
  [
    ['Byrådet', 5 + 4 + 4, 1],
    ['Teknisk Udvalg', 3 + 3, 0],
  ],
  [
    ['2023-03-06', 'Teknisk Udvalg', 'Indstillingen blev godkendt.', cyclePath],
    ['2023-03-27', 'Byrådet', expect.stringMatching(/^Indstillingen blev godkendt\./), cyclePath],
  ],
  [
    ['2023-03-27', 'Cykelsti langs Søndergade', 2_400_000, 'DKK', 'adopted expenditure'],
    ['2023-03-27', 'Nyt tag på Klithede Skole', 600_000, 'DKK', 'adopted expenditure'],
    ['2023-09-25', 'Legeplads i Byparken (genoptaget)', 150_000, 'DKK', 'adopted expenditure'],
    ['2023-03-06', 'Cykelsti langs Søndergade', 2_400_000, 'DKK', 'a later meeting grants the same sum in this case'],
    ['2023-03-27', 'Gebyr for leje af hallen', 700, 'DKK', 'not expenditure'],
    ['2023-03-27', 'Ny svømmehal', 9_000_000, 'DKK', 'not adopted'],
  ],
  [['2023-03-27', 'Birgit Bakholm', 'F', 'Cykelsti langs Søndergade']],
  [['2024-03-18', 'Karen Ladegren', 'næstformand', 'Byrådet', 0]],
  // The plot in Engvej is another matter. The harbour lights came back under a new title.
  [
    ['2023-03-06', 'Teknisk Udvalg', 'Salg af grund på Mosevej', 'postponed', 1],
    ['2023-09-25', 'Byrådet', 'Busrute til stranden', 'referred', 1],
  ],
];

describe('the example queries', () => {
  it.each(questions.map(({ asks, sql }, at) => [asks, sql, answers[at]] as const))('%s', (_, sql, answer) => {
    expect(rowsOf(catalogue, sql).map(Object.values)).toEqual(answer);
  });

  it("get the archive's own values in the app", () => {
    const ready = reading(catalogue, (db) => readyQuestions(db, page));
    expect(ready.map(({ sql }) => sql).join()).not.toMatch(/%cykelsti%|'2023%'/);
    for (const { question, sql } of ready) expect(rowsOf(catalogue, sql), question).not.toEqual([]);
  });

  it('are all in the manual', () => {
    expect(questions).toHaveLength(answers.length);
  });
});

/** The town's minutes are read without doubts. */
const doubts = ['documents_to_check', 'unknown_voters'];

it.each(views.map(({ name }) => name).filter((name) => !doubts.includes(name)))('%s has rows', (name) => {
  expect(rowsOf(catalogue, `SELECT * FROM ${name}`).length).toBeGreaterThan(0);
});

it('lists a counted sum without a decision on a last sheet of the workbook, and not among the amounts', async () => {
  const file = path.join(folder, 'town.xlsx');
  await minutebook(['export', '--to', 'xlsx', '--all', '--out', file, '--store', store]);
  const sheets = await readExcelFile(file);
  expect(sheets.filter(({ data }) => data.flat().includes(12_000)).map(({ sheet }) => sheet)).toEqual([
    'Totals',
    'Amounts without a decision',
  ]);
  expect(
    sheets
      .at(-1)
      ?.data.slice(1)
      .map((row) => row.slice(0, 7)),
  ).toEqual([['2024-02-05', 'Teknisk Udvalg', '3', 'Regning for snerydning', 12_000, 'DKK', 'Yes']]);
});

it.each([
  ['person Karen Ladegren', /2024-03-18 +næstformand \(elected\)[\s\S]*yes \(party\)/],
  ['person Bakholm', /dissent\n +2023-03-27 +Cykelsti/],
  ['case 23/1101', /→ .*der bevilges[\s\S]*2,400,000 DKK expenditure, not counted/],
  ['case 23/1102', /taken up again Teknisk Udvalg 2024-02-05/],
  ['case --pending --body Byrådet', /^2023-09-25.*\n +Busrute til stranden\n/],
  ['case --pending --body Byrådet', /^2023-09-25.*\n +Busrute til stranden\n[\s\S]*1 meeting of the body since\n$/],
  ['search cykelsti --sort oldest --limit 1', /2023-03-06[\s\S]*godkendt\. → /],
  ['search Rådhuset --sort newest --limit 1', /2024-03-18 +outside the items/],
  ['search cykelsti zeppelin', /^No item has all the words\.\n\nNearest results[\s\S]*\n {2}Lacks: zeppelin\n/],
  ['search tusindfyrd', /Did you mean: tusindfryd/],
  ['search tusindfyrd --public', /^Nothing found\. Try/],
])('minutebook %s', async (command, printed) => {
  expect((await minutebook([...command.split(' '), '--store', store])).stdout).toMatch(printed);
});
