// The routes of the Publish page: who may use them, and where they write.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { unzipSync } from 'fflate';
import readExcelFile from 'read-excel-file/node';
import { afterAll, expect, it, vi } from 'vitest';
import { temporaryKey } from '#apps/server/access-keys.ts';
import { serve } from '#apps/server/serve.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { upload } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-'));
const site = path.join(folder, '.www', 'minutes');
const keys = {
  owner: temporaryKey(['review', 'write', 'admin'], 'Edith'),
  reader: temporaryKey(['read', 'write'], 'Reader'),
  visitor: temporaryKey(['public'], 'Visitor'),
};
const { address, close } = await serve({
  store: path.join(folder, 'store'),
  site,
  keys: Object.values(keys).map(({ accessKey }) => accessKey),
  configuration: defaultConfiguration,
  redis: null,
  jobs: 1,
  host: '127.0.0.1',
  port: 0,
  takeFrom: null,
  publicEndpoint: null,
  logLevel: 'silent',
});
afterAll(() => close().then(() => fs.rmSync(folder, { recursive: true })));

const ask = (url: string, method = 'GET', body?: object, key = keys.owner.key) =>
  fetch(address + url, {
    method,
    headers: { authorization: `Bearer ${key}`, ...(body && { 'content-type': 'application/json' }) },
    body: body ? JSON.stringify(body) : null,
  });
const json = async (...args: Parameters<typeof ask>) => (await ask(...args)).json();
const lines = [
  '!Minutes of the Board',
  'Date: 14 May 2024',
  '',
  '!1. Jetty',
  'The board resolved to repair the jetty for £900.',
];
const id = await upload({ address, key: keys.owner.key }, await textPdf([lines]));
// Lists answer 503 during the first build of the catalogue.
await vi.waitUntil(async () => (await ask('/v1/documents')).ok, { timeout: 300_000, interval: 250 });
const built = () =>
  vi.waitUntil(async () => (await json('/v1/builds')).builds[0].state !== 'running', {
    timeout: 300_000,
    interval: 250,
  });
const siteBuild = { kind: 'site', settings: { pdf: false } };

it.each([
  ['GET', '/v1/publication', 200],
  ['GET', `/v1/documents/${id}/public-pdf`, 200],
  ['GET', '/v1/site-settings', 403],
  ['GET', '/v1/builds', 403],
  ['POST', '/v1/builds', 403],
  ['DELETE', '/v1/builds/any', 403],
  ['GET', '/v1/builds/any/download', 403],
  ['GET', '/v1/builds/any/site/index.html', 403],
])('%s %s needs a key with its scope', async (method, url, forReader) => {
  const users = ['unknown', keys.visitor.key, keys.reader.key];
  const statuses = await Array.fromAsync(users, async (key) => (await ask(url, method, undefined, key)).status);
  expect(statuses).toEqual([401, 403, forReader]);
});

it.each([
  { ...siteBuild, out: path.join(folder, 'elsewhere') },
  { kind: 'export', format: 'csv', out: path.join(folder, 'elsewhere') },
  { kind: 'export', format: '../csv' },
  { kind: 'export', format: 'csv', passages: true },
  { kind: 'export', format: 'csv', siteUrl: 'https://example.org/' },
  { kind: 'export', format: 'meilisearch', siteUrl: 'minutes' },
  { kind: 'site', settings: { logo: path.join(folder, 'logo.png') } },
  { kind: 'site', settings: { logo: btoa('not an image') } },
  { kind: 'site', settings: { unreviewed: true } },
  { kind: 'site', settings: { baseUrl: 'minutes' } },
])('refuses the build %#', async (body) => {
  expect(await json('/v1/builds', 'POST', body)).toMatchObject({ code: 'bad_args' });
  expect(await json('/v1/site-settings')).toEqual({});
});

it('serves the amounts in a workbook and in the CSV file of a search', async () => {
  const build = await json('/v1/builds', 'POST', { kind: 'export', format: 'xlsx', all: true });
  await built();
  const response = await ask(`/v1/builds/${build.id}/download`);
  expect(response.headers.get('content-disposition')).toContain('minutebook-internal.xlsx');
  expect(response.headers.get('content-type')).toContain('spreadsheetml');
  const sheets = await readExcelFile(Buffer.from(await response.arrayBuffer()));
  expect(sheets.find(({ sheet }) => sheet === 'Amounts')?.data[1]).toContain(900);
  const csv = await (await ask('/v1/search.csv?q=jetty')).text();
  expect(csv).toMatch(/,operative,tally,opponents,amounts,uncertain_outcomes\r\n.*,Expenditure: 900 GBP,""\r\n/);
  expect(await (await ask('/v1/search.csv?q=jetty&locale=da')).text()).toContain(';operative;tally;');
  const headers = { authorization: `Bearer ${keys.owner.key}`, 'accept-language': 'da-DK,en;q=0.8' };
  const spending = async (query: string) => (await fetch(`${address}/v1/spending.csv${query}`, { headers })).text();
  expect(await spending('')).toContain(';900;GBP;');
  expect(await spending('?locale=en')).toContain(',900,GBP,');
});

it('exports passages, with links to the website', async () => {
  const links = { siteUrl: 'https://example.org/minutes', sitePdf: false };
  const build = await json('/v1/builds', 'POST', {
    kind: 'export',
    format: 'ndjson',
    passages: true,
    all: true,
    ...links,
  });
  await built();
  const files = unzipSync(new Uint8Array(await (await ask(`/v1/builds/${build.id}/download`)).arrayBuffer()));
  const passages = Object.entries(files).find(([name]) => name.endsWith('passages.ndjson'))?.[1] ?? [];
  expect(Buffer.from(passages).toString()).toContain('jetty');
  const itemUrl = `https://example.org/minutes/meetings/${id.slice(0, 16)}.html#item-1`;
  expect(Buffer.from(passages).toString()).toContain(`"itemUrl":"${itemUrl}","pageUrl":null`);
});

it('calls an export of everything outdated after a body is renamed', async () => {
  await json('/v1/builds', 'POST', { kind: 'export', format: 'csv', all: true });
  await built();
  expect((await json('/v1/builds')).builds).toMatchObject([{ state: 'done', outdated: false }]);
  expect((await ask('/v1/links/body', 'POST', { action: 'rename', targets: ['Board'], name: 'Trustees' })).ok).toBe(
    true,
  );
  expect((await json('/v1/builds')).builds).toMatchObject([{ outdated: true }]);
});

it('says which files of an upload are not public', async () => {
  const body = new FormData();
  body.append('file', new Blob([new Uint8Array(await textPdf([lines.with(1, 'Date: 11 June 2024')]))]), 'june.pdf');
  const headers = { authorization: `Bearer ${keys.owner.key}` };
  const sent = await fetch(`${address}/v1/documents?needsApproval=true`, { method: 'POST', headers, body });
  const { batch } = await sent.json();
  await (await ask(`/v1/batches/${batch}/events`)).text();
  const { unpublished } = await json(`/v1/batches/${batch}`);
  expect(unpublished).toMatchObject([{ name: 'june.pdf', reason: 'needs-approval' }]);
  await ask(`/v1/documents/${unpublished[0].id}`, 'DELETE');
});

it('stops a build', async () => {
  const build = await json('/v1/builds', 'POST', { kind: 'export', format: 'csv' });
  expect((await ask(`/v1/builds/${build.id}`, 'DELETE')).status).toBe(204);
  expect(await json('/v1/builds')).toEqual({ builds: [], siteFolder: site, dataset: null });
});

it("builds in the operator's folder, serves only the site's files until a mask, and forgets the build at a removal", async () => {
  const { revision } = await json(`/v1/documents/${id}/corrections`);
  await ask(`/v1/documents/${id}/corrections`, 'POST', { revision, edits: [{ op: 'review', clear: true }] });
  const build = await json('/v1/builds', 'POST', siteBuild);
  await built();
  expect((await json('/v1/builds')).builds).toMatchObject([{ state: 'done', documents: 1, outdated: false }]);
  fs.writeFileSync(path.join(site, 'notes.txt'), 'private');
  const file = (name: string) => ask(`/v1/builds/${build.id}/site/${name}`);
  expect(await (await file('index.html')).text()).toBe(fs.readFileSync(path.join(site, 'index.html'), 'utf8'));
  for (const name of ['notes.txt', '.minutebook/manifest.ndjson', '..%2Fminutes%2Fnotes.txt'])
    expect((await file(name)).status).toBe(404);
  expect(await (await ask(`/v1/builds/${build.id}/download`)).text()).not.toContain('notes.txt');
  await ask('/v1/masks', 'POST', { quote: 'jetty' });
  for (const url of ['download', 'site/index.html'])
    expect(await json(`/v1/builds/${build.id}/${url}`)).toMatchObject({ code: 'conflict' });
  await ask(`/v1/documents/${id}`, 'DELETE');
  expect((await file('index.html')).status).toBe(404);
});
