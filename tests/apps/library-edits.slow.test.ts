import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Archive, openArchive } from '../../index.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-library-edits-'));
const store = path.join(scratch, 'store');
let archive: Archive;

const minutes = (date: string, business: string): string => `Elm Park Trust
Minutes of the meeting of the Board held on ${date}

Present: Ada Finch (Chair), Boris Plum, Cora Reed

1. Pier repairs
${business}

2. Newsletter
The Board agreed to print the newsletter of ${date}.
`;

beforeAll(async () => {
  const folder = path.join(scratch, 'minutes');
  fs.mkdirSync(folder);
  const files = {
    'march.txt': minutes('12 March 2024', 'Alma Quill has offered timber. The Board agreed to repair the pier.'),
    'april.txt': minutes('9 April 2024', 'Mr Quill asked about the railing. The Board agreed to paint it.'),
    'undated.txt': minutes('a Tuesday', 'The Board agreed to buy new lamps.'),
  };
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(folder, name), text);
  archive = await openArchive(store, { catalogue: path.join(scratch, 'own.sqlite') });
  await archive.import(folder, { textFiles: true, jobs: 1 });
});

afterAll(async () => {
  await archive.close();
  fs.rmSync(scratch, { recursive: true, force: true });
});

const idOf = async (name: string): Promise<string> =>
  String((await archive.query('SELECT id FROM documents WHERE name = ?', { parameters: [name] }))[0]?.id);
const publicHits = async (words: string): Promise<number> => (await archive.search(words, { public: true })).total;

it('masks a name in the whole archive, decides a doubtful match, and removes the mask', async () => {
  expect(await publicHits('Alma')).toBe(1);
  expect(await archive.addMask('Alma Quill', { author: 'Clerk' })).toMatchObject({ failed: [] });
  expect(await archive.masks()).toMatchObject([{ quote: 'Alma Quill', author: 'Clerk', applied: true }]);
  expect(await publicHits('Alma')).toBe(0);
  const { places } = await archive.maskDoubts();
  expect(places).toMatchObject([{ id: await idOf('april.txt'), context: expect.stringContaining('Quill]') }]);
  for (const { id, start } of places) await archive.decideMaskDoubts(id, 'reject', [start]);
  expect((await archive.maskDoubts()).places).toEqual([]);
  await archive.removeMask('Alma Quill');
  expect([await archive.masks(), await publicHits('Alma')]).toEqual([[], 1]);
});

it('supplies metadata from values and from a sheet', async () => {
  const id = await idOf('march.txt');
  expect((await archive.metadata({ id, set: { shelfMark: 'A-12' }, dryRun: true })).changed).toHaveLength(1);
  expect((await archive.get(id))?.supplied).toBeUndefined();
  const sheet = path.join(scratch, 'aid.csv');
  fs.writeFileSync(sheet, 'file,shelfMark\nmarch.txt,B-7\n');
  expect(await archive.metadata({ sheet })).toMatchObject({ matched: 1, failed: [] });
  expect((await archive.get(id))?.supplied).toMatchObject({ shelfMark: 'B-7' });
});

it('lists a doubt of the check-up, dismisses it and settles it', async () => {
  const doubt = (await archive.checkUp()).doubts.find(({ action }) => action === 'date');
  const id = doubt?.id ?? '';
  expect(doubt?.documents).toMatchObject([{ name: 'undated.txt' }]);
  await archive.dismissDoubt(id);
  expect((await archive.checkUp()).doubts.map((each) => each.id)).not.toContain(id);
  expect((await archive.checkUp({ all: true })).doubts).toContainEqual(
    expect.objectContaining({ id, dismissed: true }),
  );
  await archive.settleDoubt(id, { answer: '2024-05-14' });
  expect(await archive.bodies()).toMatchObject([{ meetings: 3, lastDate: '2024-05-14' }]);
});

it('edits bodies, and undoes the latest edit of either a body or its organization', async () => {
  const [before] = await archive.bodies();
  await archive.editBodies({ action: 'rename', targets: ['Board'], name: 'Trustees' });
  await archive.editBodies({ action: 'confirm', organization: 'Elm Park Charity' });
  expect(await archive.bodies()).toMatchObject([{ name: 'Trustees', organization: 'Elm Park Charity' }]);
  await archive.editBodies({ action: 'undo' });
  expect(await archive.bodies()).toMatchObject([{ name: 'Trustees', organization: before?.organization }]);
  await archive.editBodies({ action: 'undo' });
  expect(await archive.bodies()).toEqual([before]);
});

it('edits people and their offices', async () => {
  const treasurers = () => archive.query("SELECT person FROM office_terms WHERE office_key = 'treasurer'");
  await archive.editPeople({ action: 'rename', targets: ['Cora Reed'], name: 'Cora Read' });
  expect((await archive.people()).map(({ name }) => name)).toEqual(['Ada Finch', 'Boris Plum', 'Cora Read']);
  await archive.editPeople({ action: 'set-office', person: 'Boris Plum', office: 'treasurer' });
  expect(await treasurers()).toEqual([{ person: expect.stringContaining('boris-plum') }]);
  await archive.editPeople({ action: 'undo' });
  expect(await treasurers()).toEqual([]);
});

it('links two items to one case', async () => {
  const sql = 'SELECT count(DISTINCT case_id) AS cases, count(case_id) AS items FROM items';
  const before = await archive.query(sql);
  await archive.editCases({ action: 'link', items: ['march.txt:1', 'april.txt:2'] });
  expect(await archive.query(sql)).not.toEqual(before);
  await archive.editCases({ action: 'undo' });
  expect(await archive.query(sql)).toEqual(before);
});

it.each([
  [/^edit\.action: /, () => archive.editBodies({ action: 'remove' } as never)],
  [/^edit\.targets: /, () => archive.editPeople({ action: 'merge', targets: ['Ada Finch'] })],
  [/give an id/, () => archive.metadata({ set: { shelfMark: 'A' } })],
  [/"al"/, () => archive.checkUp({ al: true } as never)],
])('refuses a wrong argument with %s', async (message, call) => {
  await expect(call()).rejects.toMatchObject({ code: 'bad_args', message: expect.stringMatching(message) });
});
