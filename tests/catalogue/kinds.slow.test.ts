// The kind that a file's name and neighbours give, and what papers leave out of views, exports and the check-up.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { fileGroupsQuery, listFileGroups, type Side } from '#catalogue/browse/kinds.ts';
import { openForReading } from '#catalogue/database.ts';
import { namedKind } from '#catalogue/kinds/file-name.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { cliFor, newFolder } from '../upgrade/frozen-store.ts';

it.each([
  ['BoardMin20240312.doc', 'en', 'minutes'],
  ['2024-03-12_Agenda.pdf', 'en', 'agenda'],
  ['Innkalling_2024.pdf', 'no', 'agenda'],
  ['Dagsorden og referat.pdf', 'da', 'minutes'],
  ['Bilag til referat.pdf', 'da', null],
  ['budget-committee-2024.pdf', 'en', null],
  ['Jahresbericht 2023.pdf', 'de', 'other'],
])('%s in %s is named as %s', (name, language, kind) => {
  expect(namedKind({ file: { name } as MinutesRecord['file'], language })).toBe(kind);
});

const minutes = `# Elm Park Trust\n\n# Minutes of the Board meeting held on 12 March 2024\n
Present: Ada Finch (Chair), Boris Plum, Cora Reed\n\n## 1. Pier\n\nResolved that £1,450 be spent on the pier.\n`;
const untitled = `# Elm Park Trust\n\n# Board meeting on 12 March 2024\n
## 1. Roof\n\nThe Board approves spending £7,800 on a new roof.\n`;
const notice = `# Elm Park Trust\n\n# Notice of the Garden Committee meeting on 9 April 2024\n\nMembers: Dirk Stolt, Eva Marsh\n
## 1. Hedge\n\nResolved that £300 be spent on the hedge.\n\n## 2. Pond\n\nTo consider a fence.\n`;

function archive() {
  const [cli, folder] = [cliFor(newFolder()), newFolder()];
  const one = async (sql: string) => Object.values((await cli.json('query', sql))[0])[0];
  function write(files: Record<string, string>) {
    fs.mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(folder, name), text);
    return folder;
  }
  return {
    ...cli,
    write,
    add: (files: Record<string, string>) => cli.json('import', write(files), '--text-files', '--jobs', '1'),
    idOf: (name: string) => one(`SELECT id FROM documents WHERE name = '${name}'`),
    kindOf: (name: string) => one(`SELECT kind FROM documents WHERE name = '${name}'`),
    totals: () =>
      one(`SELECT (SELECT total(meetings) FROM body_years) || ' ' || (SELECT count(*) FROM bodies) || ' '
        || (SELECT count(*) FROM decisions_with_meeting) || ' ' || (SELECT total(total) FROM expenditure_totals)`),
  };
}

it('counts nothing of a paper, asks about a doubtful one, and changes its kind either way', async () => {
  const { add, json, kindOf, totals } = archive();
  await add({ 'roof.md': untitled });
  expect(await kindOf('roof.md')).toBe('minutes');
  const report = await add({ 'march.md': minutes, 'april.md': notice });
  expect(report.lookFirst.map(({ name }: { name: string }) => name)).not.toContain('april.md');
  expect([await kindOf('roof.md'), await kindOf('april.md'), await totals()]).toEqual([
    'other',
    'agenda',
    '1.0 1 1 1450.0',
  ]);
  expect(await json('query', "SELECT name FROM documents_to_check WHERE name <> 'march.md'")).toEqual([]);
  expect(JSON.stringify(await json('search', 'roof'))).toContain('7,800');

  const out = path.join(newFolder(), 'out');
  await json('export', '--to', 'ndjson', '--all', '--out', out);
  const exported = fs.globSync('**/records*.ndjson', { cwd: out }).flatMap((name) =>
    fs
      .readFileSync(path.join(out, name), 'utf8')
      .trim()
      .split('\n')
      .map((line): MinutesRecord => JSON.parse(line)),
  );
  expect(exported.flatMap(({ items }) => items.flatMap(({ decisions }) => decisions))).toHaveLength(1);

  const tables = path.join(newFolder(), 'tables');
  await json('export', '--to', 'csv', '--all', '--out', tables);
  const table = (name: string) => fs.readFileSync(path.join(tables, name), 'utf8');
  expect(table('meetings.csv').trim().split('\n').slice(1)).toEqual([expect.stringContaining('2024-03-12')]);
  expect(table('items.csv')).toContain('Hedge');

  const checkUp = await json('check-up');
  expect(checkUp).toMatchObject({ minutes: 1, papers: 2, doubts: [{ kind: 'doubtful-paper' }] });
  await json('check-up', 'settle', checkUp.doubts[0].id);
  expect(await kindOf('roof.md')).toBe('minutes');
  expect(await json('check-up')).toMatchObject({ minutes: 2, papers: 1, doubts: [] });
  await json('metadata', '--id', checkUp.doubts[0].documents[0].id, '--unset', 'documentKind', '--jobs', '1');
  expect(await kindOf('roof.md')).toBe('other');
});

it('grades no document that its neighbours make a paper', async () => {
  const { write, run, json } = archive();
  const folder = write({ 'roof.md': untitled, 'march.md': minutes });
  // A quiet import leaves the catalogue alone.
  const { stdout } = await run('import', folder, '--text-files', '--jobs', '1', '--json');
  for (const report of [JSON.parse(stdout), await json('status')]) {
    expect(report.papers).toBe(1);
    expect(Object.values<number>(report.grades).reduce((sum, count) => sum + count)).toBe(1);
    expect(report.lookFirst.map(({ name }: { name: string }) => name)).not.toContain('roof.md');
  }
});

it('counts grades and papers in `status` as the catalogue does', async () => {
  const { write, run, json } = archive();
  const polish = `# Cennik\n\n${'Wszystkie ceny zawierają podatek. Zamówienia przyjmujemy wyłącznie pocztą. '.repeat(20)}`;
  const folder = write({ 'march.md': minutes, 'notice.md': notice, 'cennik.md': polish });
  await run('import', folder, '--text-files', '--jobs', '1');
  const [status, stats, checkUp] = [await json('status'), await json('stats'), await json('check-up')];
  // A document in an unknown language may well be minutes, so it stays a poor reading.
  expect(status).toMatchObject({ papers: 1, gradedPapers: 1, grades: { poor: 1 } });
  expect(stats.grades).toContainEqual({ name: 'poor', count: 1 });
  expect(checkUp.papers).toBe(2);
  expect((await run('status')).stdout).toContain('1 poor, 1 of 2 papers without a grade');
});

it('takes an agenda that is filled in for the minutes that its series lacks, and lists the doubtful files first', async () => {
  const { add, json, kindOf, store } = archive();
  const notes = ['hedge', 'pond', 'roof', 'gate', 'shed', 'path', 'lawn'].map(
    (matter, at) => `## ${at + 1}. The ${matter}\n\nAda has had a look at the ${matter}.\n
Boris rings a man about the ${matter}.\n\nCora has some money for the ${matter}.\n`,
  );
  const agenda = (day: string) => `# Elm Park Trust\n\n# Agenda for ${day}\n\n${notes.join('\n')}`;
  const months = ['January', 'February', 'March', 'April', 'May', 'June'];
  await add({
    ...Object.fromEntries(months.map((month, at) => [`2024-0${at + 1}-12 board.md`, minutes.replace('March', month)])),
    '2024-07-12 board.md': agenda('12 July 2024'),
    '2024-08-12 agenda.md': agenda('12 August 2024'),
    'loose.md': agenda('12 September 2024'),
  });
  const kinds = await Array.fromAsync(['2024-07-12 board.md', '2024-08-12 agenda.md', 'loose.md'], kindOf);
  expect(kinds).toEqual(['minutes', 'agenda', 'agenda']);
  expect((await json('check-up')).doubts).toMatchObject([
    { kind: 'doubtful-minutes', documents: [{ name: '2024-07-12 board.md' }] },
    { kind: 'doubtful-paper', documents: [{ name: 'loose.md' }] },
  ]);

  using db = openForReading(path.join(store, 'catalogue.sqlite'));
  const sorted = (side: Side) =>
    listFileGroups(db, fileGroupsQuery.parse({ side }), new Set()).groups.map(({ files }) => files);
  expect(sorted('papers')).toMatchObject([[{ name: 'loose.md', doubtful: true }], [{ doubtful: false }]]);
  expect(sorted('minutes')).toMatchObject([
    [{ name: '2024-07-12 board.md', doubtful: true }, ...months.map(() => ({ doubtful: false }))],
  ]);
});

it('gives an agenda its decisions when the metadata calls it minutes', async () => {
  const { add, json, kindOf } = archive();
  await add({ 'april.md': notice, 'march.md': minutes });
  const aid = path.join(newFolder(), 'aid.csv');
  fs.mkdirSync(path.dirname(aid), { recursive: true });
  fs.writeFileSync(aid, 'file,document kind\napril.md,minutes\nmarch.md,other\n');
  await json('metadata', aid, '--jobs', '1');
  expect([await kindOf('april.md'), await kindOf('march.md')]).toEqual(['minutes', 'other']);
  expect(await json('query', 'SELECT date FROM decisions_with_meeting')).toEqual([{ date: '2024-04-09' }]);
});

it.each([
  ['before', 'minutes'],
  ['after', 'other'],
])('keeps the kind of a document that is approved %s its neighbour is imported', async (when, kind) => {
  const { add, json, idOf, kindOf } = archive();
  await add({ 'roof.md': untitled, ...(when === 'after' && { 'march.md': minutes }) });
  await json('corrections', 'clear', String(await idOf('roof.md')));
  await add({ 'march.md': minutes });
  expect(await kindOf('roof.md')).toBe(kind);
});

it('names an agenda that holds the only copy of some minutes, until they are imported', async () => {
  const { add, json } = archive();
  const agenda = `Elm Park Trust\nAgenda\nYou are summoned to a meeting on 9 April 2024\n
1. Minutes of the last meeting\nTo approve the minutes.\n\n2. Pond\nTo consider a fence.\n`;
  const february = minutes.replace('March', 'February').replace('1,450', '600');
  await add({ 'packet.txt': [agenda, february, minutes].join('\f').replaceAll(/#+ /g, '') });
  const doubt = (...dates: string[]) => [{ kind: 'enclosed-minutes', dates }];
  expect((await json('check-up')).doubts).toMatchObject(doubt('2024-02-12', '2024-03-12'));
  await add({ 'february.md': february });
  expect((await json('check-up')).doubts).toMatchObject(doubt('2024-03-12'));
  await add({ 'march.md': minutes });
  expect((await json('check-up')).doubts).toEqual([]);
});
