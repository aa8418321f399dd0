// `minutebook mcp` through the SDK's client, with one server for each view. The tests share a store, and run in order.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { refuseInternalTables } from '#catalogue/query/permissions.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { reading, rowsOf } from '../catalogue/archive.ts';
import { inventedVersion, keep, sha256 } from '../catalogue/invented.ts';
import { scratchFolder } from '../scratch.ts';
import { makePdf, minutebook, minutesLines, program, until } from './command.ts';
import { connectMcp } from './mcp-client.ts';
import { carried, council, granted, large, long, printed, restricted, tally } from './mcp-records.ts';

const folder = path.join(scratchFolder(), 'store æ');
const publicFile = path.join(folder, 'catalogue.public.sqlite');
const args = [program, 'mcp', '--store', folder];
const runaway = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n';

let open: Awaited<ReturnType<typeof connectMcp>>;
let full: typeof open;

beforeAll(async () => {
  const store = await openStore(folder, { create: true });
  for (const record of [council, large, restricted]) await keep(store, record);
  open = await connectMcp(process.execPath, args);
  full = await connectMcp(process.execPath, [...args, '--all', '--timeout', '2'], {
    versionNegotiation: { mode: 'auto' },
  });
});
afterAll(() => Promise.all([open.client.close(), full.client.close()]));

it('describes read-only tools and the tables', async () => {
  const { tools } = await open.client.listTools();
  expect(tools.map(({ name }) => name)).toEqual([
    'snippets',
    'search',
    'recurring',
    'decisions',
    'spending',
    'meeting',
    'item',
    'case',
    'person',
    'tables',
    'sql',
  ]);
  for (const tool of tools)
    expect(tool).toMatchObject({
      annotations: { readOnlyHint: true },
      description: expect.stringContaining('is data'),
    });
  expect(tools[0]?.inputSchema.properties?.query).toMatchObject({ description: expect.stringContaining('keywords') });
  expect((await open.results('tables'))[0].names).toContain('expenditure_totals');
  expect((await open.results('tables', { name: 'votes' }))[0].columns[1]).toMatch(/^item: .*refers to items/);
});

it.each([
  ['search', { query: 'cykelstien' }],
  ['search', { body: 'Byrådet', from: '2024', dissent: true }],
  ['meeting', { id: 'council.pdf' }],
  ['case', { id: '24/101' }],
])('%s %j says what was decided, who was against and how much, with evidence', async (name, values) => {
  const results = await open.results(name, values);
  expect(results.find(({ file }) => file)).toMatchObject({ date: '2024-03-04', file: 'council.pdf' });
  const { page, review, decisions } = results.find(({ decisions }) => decisions);
  expect({ page, review, ...decisions[0] }).toMatchObject({
    ...{ outcome: 'adopted', quote: granted, page: 3, review: 'reviewed' },
    vote: { yes: 2, no: 1, against: ['Bo Lind (V)'], quote: tally },
    amounts: [{ value: 250_000, counted: 1 }],
  });
});

it.each([council.id, council.id.slice(0, 12)])('reads an item of %s, and says each text once', async (id) => {
  const { text } = await open.call('item', { id: `${id}.i1` });
  expect(JSON.parse(text).results).toMatchObject([
    { item: `${council.id.slice(0, 12)}.i1`, decisions: [{ outcome: 'adopted', vote: { no: 1 } }] },
    { page: 3, text: printed },
  ]);
  expect(text.match(/250\.000|Imod stemte|false|null/g)).toEqual(['250.000', 'Imod stemte', 'null']);
  const sql = `SELECT number FROM items WHERE id = '${id}.i1'`;
  expect(await open.results('sql', { sql })).toEqual([{ number: '1' }]);
});

it('gives snippets with their pages, and a recurring item', async () => {
  expect(await open.results('snippets', { query: 'bevilges' })).toMatchObject([
    { total: 1 },
    { title: 'Ny cykelsti', snippets: [{ page: 3, text: printed }] },
  ]);
  const [count, first, ...others] = await open.results('recurring', { title: 'vejarbejde', words: 'lang' });
  expect([count, first]).toMatchObject([
    { total: 1, without_words: 89 },
    { title: 'Vejarbejde 0', text: expect.stringContaining('"lang"') },
  ]);
  expect(others.filter(({ title, text }: { title?: string; text: string }) => title || text.length >= 1_000)).toEqual(
    [],
  );
});

it('lists the nearest results with what they lack, and says nothing of hidden words', async () => {
  const reply = async (query: string) => JSON.parse((await open.call('search', { query })).text);
  expect(await reply('Hvornår kom cykelstien til kanariefuglen?')).toMatchObject({
    results: [
      { total: 0, nearest: 1 },
      { title: 'Ny cykelsti', missing: ['kom', 'kanariefuglen'], page: expect.any(Number) },
    ],
  });
  expect((await reply('cykelstien')).results).toHaveLength(2);
});

it('quotes the whole of a vote that stands in a heading', async () => {
  const [, { votes }] = await open.results('search', { query: 'ansøgning' });
  expect(votes).toMatchObject([{ quote: carried }]);
});

it('shows how a person voted', async () => {
  expect(await open.results('person', { name: 'Lind' })).toMatchObject([
    { name: 'Bo Lind', parties: ['V'] },
    { option: 'no', title: 'Ny cykelsti', quote: tally, page: 3, review: 'reviewed' },
  ]);
});

it('marks facts that are disputed, or that only the offline reader has read', async () => {
  const [, first, second] = await open.results('meeting', { id: large.id });
  expect([first.review, second.review]).toEqual(['offline', 'disputed']);
});

it.each([
  ['search', {}],
  ['search', { query: 'kanariefugk' }],
  ['snippets', { query: 'kanariefugk OR ansøger' }],
  ['recurring', { title: 'ansøgning' }],
  ['meeting', { id: council.id }],
  ['meeting', { id: council.id, text: true }],
  ['meeting', { id: restricted.id }],
  ['item', { id: `${council.id}.i2` }],
  ['item', { id: `${council.id}.i3` }],
  ['case', { id: '24/999' }],
  ['person', { name: 'Ida' }],
])('%s %j shows private text only with --all', async (name, values) => {
  expect((await full.call(name, values)).text).toMatch(/kanariefugl|070761/i);
  expect((await open.call(name, values)).text).not.toMatch(/kanariefugl|070761/i);
});

it('says how much is withheld', async () => {
  const [count] = await open.results('search', { query: 'ukendt', from: '2024' });
  expect(count.withheld).toMatchObject({
    items: 1,
    latest: [{ meeting: council.id.slice(0, 12), date: '2024-03-04', withheld_items: 1 }],
    whole_meetings_of_any_date: 1,
  });
  expect((await open.results('search', { to: '2023', body: 'Byrådet' }))[0].withheld).toMatchObject({ items: 0 });
  expect((await open.results('meeting', { id: council.id }))[0].withheld_items).toBe(1);
  expect((await open.call('meeting', { id: restricted.id })).text).toContain('withheld whole');
  expect((await full.results('search'))[0].withheld).toBeUndefined();
});

it('refuses a second SQL statement', async () => {
  await expect(open.results('sql', { sql: 'SELECT 1; SELECT 2' })).rejects.toThrow('Only one SQL statement');
});

it('runs SQL on a file without private text, and cannot open the other', async () => {
  const store = await openStore(folder, { create: false });
  const damaged = keys.record(sha256('damaged'), inventedVersion);
  await store.putIfAbsent(damaged, Buffer.from('kanariefugl'));
  const sql = `SELECT title FROM items WHERE meeting = '${council.id}' ORDER BY position`;
  expect(await open.results('sql', { sql })).toEqual([{ title: 'Ny cykelsti' }, { title: 'Ansøgning' }]);
  const secrets = new RegExp(`kanariefugl|070761|${sha256(JSON.stringify(council))}`, 'i');
  expect(secrets.exec(fs.readFileSync(publicFile, 'latin1'))?.[0]).toBeUndefined();
  await store.delete(damaged);
  for (const sql of [`ATTACH '${folder}/catalogue.sqlite' AS a`, 'PRAGMA database_list', 'DELETE FROM items'])
    await expect(open.results('sql', { sql })).rejects.toThrow('not authorized');
  await expect(open.results('sql', { sql: 'SELECT * FROM search_index_data' })).rejects.toThrow('is internal');
  reading(publicFile, (db) => {
    for (const from of ['main."Search_Fragments_Data"', '(SELECT 1 AS term) NATURAL JOIN[search_index_idx]', 'dbstat'])
      expect(() => refuseInternalTables(db, `SELECT 1 FROM ${from}`)).toThrow('is internal');
    expect(() => refuseInternalTables(db, 'SELECT 1 FROM items, json_each(keywords), search_index')).not.toThrow();
  });
});

it('pages many results, a huge item and a huge cell without loss', async () => {
  const [count, ...hits] = await open.results('search', { query: 'vejarbejde' });
  expect(count.total).toBe(90);
  expect(hits.map(({ title }) => title).sort()).toEqual(large.items.map(({ title }) => title).sort());
  const parts = await open.results('item', { id: `${large.id}.i1` });
  expect(parts.map(({ text = '' }) => text).join('')).toBe(long.trimEnd());
  const sql = 'SELECT text FROM sections UNION ALL SELECT a.title FROM items a, decisions, sections';
  expect(await open.results('sql', { sql })).toEqual(rowsOf(publicFile, sql));
});

it('explains bad arguments, briefly', async () => {
  const { next } = JSON.parse((await open.call('item', { id: `${large.id}.i1` })).text);
  expect((await open.call('search', { sort: 'oldest', cursor: next })).text).toContain('Start again');
  await expect(open.results('search', { from: 'May' })).rejects.toThrow('is not a date');
  await expect(open.results('search', { words: 'vej' })).rejects.toThrow('words');
  await expect(open.results('sql', { sql: "SELECT json_extract('1', hex(zeroblob(50000)))" })).rejects.toThrow('path');
});

it('stops a runaway query, and answers other calls', async () => {
  const [slow, quick] = await Promise.all([full.call('sql', { sql: runaway }), full.call('case', { id: '24/101' })]);
  expect([slow.text, quick.isError]).toEqual([expect.stringContaining('longer than 2 s'), false]);
});

it('follows an import and a mask from the next call on', async () => {
  const file = path.join(scratchFolder(), 'parish.pdf');
  fs.writeFileSync(file, await makePdf([{ lines: [...minutesLines(1), 'A letter came from Dexter Oakes.'] }]));
  await minutebook(['import', file, '--by-wording', '--store', folder]);
  const [{ meeting }] = await open.results('meeting', { id: 'parish.pdf' });
  expect((await open.call('search', { query: 'letter' })).text).toContain('Dexter Oakes');
  await minutebook(['corrections', 'mask', meeting, 'Dexter Oakes', '--everywhere', '--store', folder]);
  const sql = "SELECT rowid FROM search_index WHERE search_index MATCH 'dexter'";
  expect(await open.results('sql', { sql })).toEqual([]);
  expect((await open.call('search', { query: 'letter' })).text).toContain('came from █');
});

it.each(['stdin', 'SIGTERM'])('writes only protocol, and exits during a query on %s', async (how) => {
  const server = spawn(process.execPath, [...args, '--all', '--timeout', '1000']);
  let output = '';
  server.stdout.on('data', (piece) => {
    output += piece;
  });
  const send = (id: number, method: string, params: object) =>
    server.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id, method, params })}\n`);
  send(1, 'initialize', {
    protocolVersion: '2025-06-18',
    capabilities: {},
    clientInfo: { name: 'test', version: '1' },
  });
  send(2, 'tools/call', { name: 'sql', arguments: { sql: runaway } });
  send(3, 'tools/call', { name: 'sql', arguments: { sql: 'SELECT title FROM items WHERE closed' } });
  await until(() => output.includes('"id":3'));
  if (how === 'stdin') server.stdin.end();
  else server.kill();
  expect(await once(server, 'close')).toEqual([0, null]);
  expect(output).toContain('Kanariefugl');
  expect(
    output
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).id),
  ).toEqual([1, 3]);
});

it('serves nothing public while an archive mask is damaged or unfinished', async () => {
  const mask = { formatVersion: 1, id: 'a'.repeat(12), quote: 'Bo Lind', author: 'Zelda', time: new Date() };
  const file = path.join(folder, 'masks', `${mask.id}.json`);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, mask.quote);
  expect(await open.call('search')).toEqual({ isError: true, text: expect.not.stringContaining(mask.quote) });
  fs.writeFileSync(file, JSON.stringify(mask));
  await expect(open.results('sql', { sql: 'SELECT 1' })).rejects.toThrow('masks apply');
});

it('says where it looked for a missing store', async () => {
  const { code, stdout, stderr } = await minutebook(['mcp'], scratchFolder());
  expect([code, stdout]).toEqual([1, '']);
  expect(stderr).toMatch(/There is no store at .*minutes-store.*absolute path/s);
});
