// The list of decisions through the server, the command line, the library and MCP, and the routes for SQL.
import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'csv-parse/sync';
import { unzipSync } from 'fflate';
import { readSheet } from 'read-excel-file/node';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryKey } from '#apps/server/access-keys.ts';
import { serve } from '#apps/server/serve.ts';
import { withShortIds } from '#catalogue/citations/ids.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { drawnMeetings } from '#tests/catalogue/decisions.ts';
import { decision, inventedRecord, item, keep } from '#tests/catalogue/invented.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { openArchive } from '../../../index.ts';
import { minutebook, program } from '../command.ts';
import { connectMcp } from '../mcp-client.ts';

const store = path.join(fs.mkdtempSync(path.join(scratchFolder(), 'decisions-')), 'store');
const formula = '=HYPERLINK("https://example.org")';
const odd = inventedRecord({
  ...{ name: 'odd', language: 'en', organization: 'Wrenfield', body: 'Town Council', date: '2020-01-05' },
  items: [item(1, '1/2', { number: '007', decisions: [decision(1, formula)] })],
});
const objects = await openStore(store, { create: true });
for (const record of [...(await drawnMeetings(1, 12)), odd]) await keep(objects, record);

const keys = { reader: temporaryKey(['read'], 'Reader'), visitor: temporaryKey(['public'], 'Visitor') };
const { address, close } = await serve({
  ...{ store, configuration: defaultConfiguration, redis: null, jobs: 1, host: '127.0.0.1', port: 0 },
  ...{ keys: Object.values(keys).map(({ accessKey }) => accessKey), takeFrom: null, publicEndpoint: null },
  logLevel: 'silent',
});
afterAll(close);

const ask = (route: string, body?: object, { key } = keys.reader) =>
  fetch(`${address}/v1/${route}`, {
    headers: { authorization: `Bearer ${key}`, ...(body && { 'content-type': 'application/json' }) },
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
const json = async (...args: Parameters<typeof ask>) => JSON.parse(await (await ask(...args)).text());
const cli = (...args: string[]) => minutebook(['decisions', ...args, '--store', store]);
const idsOf = (rows: readonly { id: string }[]) => rows.map(({ id }) => id);
await vi.waitUntil(async () => (await ask('decisions')).ok, { timeout: 300_000, interval: 250 });

it('gives the same decisions at every entry point', async () => {
  const filters = {
    from: '2022-02',
    until: '2022-10',
    outcome: ['adopted', 'rejected'],
    minSum: 1000,
    final: true,
    sort: 'largest',
  } as const;
  const query = 'from=2022-02&until=2022-10&outcome=adopted,rejected&minSum=1000&final=true&sort=largest';
  const flags = '--from 2022-02 --until 2022-10 --outcome adopted,rejected --min-sum 1000 --final --sort largest'.split(
    ' ',
  );
  const page = await json(`decisions?${query}&countBy=month`);
  const library = await openArchive(store);
  const mcp = await connectMcp(process.execPath, [program, 'mcp', '--all', '--store', store]);
  onTestFinished(async () => void (await Promise.all([library.close(), mcp.client.close()])));
  expect(page.total).toBeGreaterThan(3);
  expect(await library.decisions({ ...filters, countBy: 'month' })).toEqual(page);
  expect(JSON.parse((await cli(...flags, '--count-by', 'month', '--limit', '50', '--json')).stdout)).toEqual(page);
  const [count, ...rows] = await mcp.results('decisions', { ...filters, countBy: 'month' });
  const shortIds = idsOf(page.decisions).map(withShortIds);
  expect([count.total, count.counts, idsOf(rows)]).toEqual([page.total, page.counts, shortIds]);
  const csv = await (await ask(`decisions.csv?${query}`)).text();
  expect((await cli(...flags, '--format', 'csv')).stdout).toBe(csv);
  expect(parse(csv, { columns: true })).toMatchObject(
    page.decisions.map(({ id, citation, file }: Record<string, string>) => ({ id, citation, file })),
  );
  expect((await cli(...flags, '--limit', '1')).stdout).toContain(`${page.total} decisions. --cursor 1`);
});

it('keeps cells as text in both downloads', async () => {
  expect(await (await ask('decisions.csv?until=2020&locale=da')).text()).toContain(`;007;1/2;"'=HYPERLINK(`);
  const bytes = Buffer.from(await (await ask('decisions.xlsx?until=2020&locale=da')).arrayBuffer());
  const [headings = [], row = []] = await readSheet(bytes);
  expect(Object.fromEntries(headings.map((name, at) => [name, row[at]]))).toMatchObject({
    Punkt: '007',
    Titel: '1/2',
    Beslutning: formula,
    Side: 3,
  });
  expect(Buffer.from(unzipSync(bytes)['xl/worksheets/sheet1.xml'] ?? []).toString()).not.toContain('<f>');
});

it('gives a public key neither closed decisions nor their counts', async () => {
  const { facets } = await json('decisions?facets=true');
  const open = await json('decisions?facets=true', undefined, keys.visitor);
  expect(facets.closed).toBeGreaterThan(0);
  expect(open.facets.closed).toBe(0);
  expect(open.total).toBeLessThanOrEqual((await json('decisions?closed=false')).total);
  expect((await ask('decisions?public=false', undefined, keys.visitor)).status).toBe(400);
});

it.each(['outcome=won', 'minSum=many', 'divided=yes', 'from=soon', 'movedBy=Nobody', 'limit=5000'])(
  'refuses %s',
  async (query) => {
    expect((await ask(`decisions?${query}`)).status).toBe(400);
  },
);

it('refuses a sum that could be read in two ways', async () => {
  expect(await cli('--min-sum', '100.000')).toMatchObject({ code: 1, stderr: expect.stringContaining('digits only') });
});

it('runs SQL for a reader, within its limits', async () => {
  expect(await json('query', { sql: 'SELECT ? AS n, NULL AS n', parameters: [1] })).toEqual({
    columns: ['n', 'n'],
    rows: [[1, null]],
    truncated: false,
  });
  const endless = 'WITH RECURSIVE c(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c) SELECT n FROM c';
  const { rows, truncated } = await json('query', { sql: endless });
  expect([rows.length, truncated]).toEqual([1_000, true]);
  const csv = await (await ask(`query.csv?sql=${encodeURIComponent(`${endless} LIMIT 1500`)}`)).text();
  expect(csv.trim().split('\r\n')).toEqual(['n', ...Array.from({ length: 1_500 }, (_, index) => String(index + 1))]);
  for (const sql of ['DELETE FROM decisions', 'SELECT 1; SELECT 2', 'SELECT nothing FROM decisions'])
    expect([(await ask('query', { sql })).status, (await ask(`query.csv?sql=${sql}`)).status]).toEqual([400, 400]);
});

it('marks and breaks a download whose query fails midway', async () => {
  const sql = `WITH RECURSIVE c(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c) SELECT iif(n > 450, json('{' || n), n) FROM c`;
  const { body } = await ask(`query.csv?sql=${encodeURIComponent(sql)}`);
  let text = '';
  const download = async () => {
    for await (const chunk of body ?? []) text += Buffer.from(chunk).toString();
  };
  await expect(download()).rejects.toThrow('terminated');
  expect(text).toMatch(/\r\n400\r\n"INCOMPLETE[^"]*$/);
});

it('has ready questions about the largest body, and the columns of every view', async () => {
  const { questions, tables } = await json('query/guide');
  const rejected = questions.find(({ question }: { question: string }) => question.includes('reject'));
  expect(questions.length).toBeGreaterThan(10);
  expect((await json('query', { sql: rejected.sql })).rows.length).toBeGreaterThan(0);
  expect(tables[0]).toMatchObject({
    name: 'decisions_with_meeting',
    columns: expect.arrayContaining([{ name: 'uncertain', note: '' }]),
  });
});

it('lets no public key reach SQL', async () => {
  const responses = [
    ask('query', { sql: 'SELECT 1' }, keys.visitor),
    ...['query.csv?sql=SELECT+1', 'query/guide'].map((route) => ask(route, undefined, keys.visitor)),
  ];
  expect((await Promise.all(responses)).map(({ status }) => status)).toEqual([403, 403, 403]);
});
