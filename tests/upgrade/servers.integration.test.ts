// The frozen store with every command and route on S3, and with workers; and stores with mixed options.
import fs from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { presigned } from '#apps/server/schemas.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { end, hashesBelow } from '../apps/command.ts';
import { form, openSite, type Site } from '../apps/server/site.ts';
import { type RedisServer, startRedis } from '../servers/redis.ts';
import { type S3Server, startS3 } from '../servers/s3.ts';
import {
  expectCursor,
  expectOtherCommands,
  expectReadCommands,
  expectReadRoutes,
  newVersion,
  reextractAll,
  versionOf,
} from './expectations.ts';
import { type Cli, cliFor, copyFrozen, frozen, ids, newFolder, oldVersions, pdfOf } from './frozen-store.ts';

let redis: RedisServer;
let s3: S3Server;
const patiently = { timeout: 120_000, interval: 1_000 };
const pdf = fs.readFileSync(pdfOf(ids.late));

beforeAll(async () => {
  [redis, s3] = await Promise.all([startRedis(), startS3('minio')]);
  for (const [name, value] of Object.entries(s3.environment)) vi.stubEnv(name, value);
  const { client } = openRequests(s3.service);
  for (const bucket of ['archive', 'inbox']) await client.makeBucket(bucket);
  await client.putObject('inbox', 'late.pdf', pdf);
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await Promise.all([redis.kill(), s3.kill()]);
  fs.rmSync(s3.folder, { recursive: true, force: true });
});

const newPrefix = () => `s3://archive/${path.basename(newFolder())}`;

/** As a sync tool would copy it: without minutebook's metadata. */
async function uploadFrozen() {
  const store = newPrefix();
  const { client } = openRequests(s3.service);
  for (const key of Object.keys(hashesBelow(frozen)))
    await client.putObject('archive', `${path.basename(store)}/${key}`, fs.readFileSync(path.join(frozen, key)));
  return store;
}

const cliAt = (store: string) => cliFor(store, { ...redis.environment, ...s3.environment });

function startWorker(cli: Cli, ...flags: string[]) {
  const worker = cli.begin('work', '--jobs', '1', ...flags);
  const ended = end(worker);
  onTestFinished(async () => {
    worker.kill('SIGTERM');
    await ended;
  });
}

async function watched(cli: Cli) {
  const watching = cli.begin('status', '--watch', '--json');
  try {
    for await (const line of createInterface(watching.stdout)) return JSON.parse(line);
  } finally {
    watching.kill('SIGINT');
  }
}

async function expectWriteRoutes(site: Site) {
  const post = async (url: string, body: object, key = site.key('write')) =>
    (await site.ask(url, { key, method: 'POST', body })).json();
  const taken = { result: 'taken', id: ids.late };
  expect(await post('/v1/documents', form({ 'late.pdf': pdf }))).toMatchObject({ documents: [taken] });
  const { upload, url } = presigned.parse(await post('/v1/uploads', {}));
  await fetch(url, { method: 'PUT', body: pdf });
  expect(await post(`/v1/uploads/${upload}/complete`, { name: 'late.pdf' })).toMatchObject(taken);
  const event = { eventName: 's3:ObjectCreated:Put', s3: { bucket: { name: 'inbox' }, object: { key: 'late.pdf' } } };
  expect(await post('/v1/events/s3', { Records: [event] }, site.key('events'))).toMatchObject({ documents: [taken] });
  expect((await site.ask('/admin/queues', { key: site.key('admin') })).status).toBe(200);
}

describe('a store', () => {
  it('of 0.1.0 on S3 works with every command and route, before and after re-extraction', async () => {
    const cli = cliAt(await uploadFrozen());
    const site = await openSite({ redis, store: cli.store, takeFrom: 's3://inbox' });
    onTestFinished(site.close);
    for (const phase of ['before', 'after'] as const) {
      await reextractAll(cli, ...(phase === 'after' ? ['--apply'] : []));
      await expectWriteRoutes(site);
      await expectReadRoutes(site, phase);
      await expectReadCommands(cli, phase);
      await expectOtherCommands(cli);
      if (phase === 'before') expect((await cli.run('doctor')).stdout).toMatch(/good +store/);
      await expectCursor(cli, phase);
    }
    expect(await cli.json('import', pdfOf(ids.late))).toMatchObject({ known: 1 });
    expect(await cli.json('enqueue', pdfOf(ids.scan))).toMatchObject({ known: 1 });
    expect(await cli.exiting(2, 'retry')).toMatchObject({ read: 0, failed: 1 });
    expect(await cli.json('sweep')).toEqual({ originals: 5, unfinished: 0, queued: 0 });
    startWorker(cli, '--ocr', 'never');
    await expect.poll(() => watched(cli), patiently).toMatchObject({ left: 0, workers: 1 });
    // The server has other options, which an upload of a stored file does not get.
    expect((await cli.json('status')).versions).toEqual({ [newVersion]: 4 });
  });

  it('of 0.1.0 is updated by import, workers and retry, and each file keeps its options', async () => {
    const cli = cliAt(copyFrozen());
    expect(await cli.json('import', pdfOf(ids.late))).toMatchObject({ read: 1 });
    expect(await cli.json('enqueue', pdfOf(ids.council))).toMatchObject({ queued: 1 });
    expect(await cli.json('sweep')).toEqual({ originals: 5, unfinished: 3, queued: 2 });
    startWorker(cli);
    await expect.poll(() => watched(cli), patiently).toMatchObject({ left: 0 });
    expect((await cli.json('status')).versions).toEqual({ [newVersion]: 3, [oldVersions.force]: 1 });
    expect(await cli.exiting(2, 'retry')).toMatchObject({ read: 1 });
    expect(await cli.json('status')).toMatchObject({ outdated: 0, versions: { [newVersion]: 3 } });
  });

  it('on S3 with mixed options reports and serves the last import of each document', async () => {
    const cli = cliAt(newPrefix());
    const { json, exiting } = cli;
    await exiting(2, 'import', pdfOf(ids.forced), pdfOf(ids.broken), '--ocr', 'never');
    expect(await json('status')).toMatchObject({ read: 1, failed: 1, unfinished: 0, outdated: 0 });
    for (const ocr of ['auto', 'force', 'auto']) {
      await json('import', pdfOf(ids.late), '--ocr', ocr);
      const record = await json('show', ids.late);
      const version = versionOf(record);
      expect(record.extraction.coverage.ocrPages).toBe(ocr === 'force' ? 1 : 0);
      expect(await json('query', `SELECT version FROM documents WHERE id = '${ids.late}'`, ...cli.catalogue)).toEqual([
        { version },
      ]);
      expect((await json('changes')).changes.at(-1)).toMatchObject({ document: ids.late, version });
    }
    await exiting(6, 'import', pdfOf(ids.council), '--limit', 'pageCharacters=5');
    expect(await json('failures')).toMatchObject([{ code: 'not_pdf' }, { code: 'limit' }]);
    expect(await exiting(8, 'retry', '--code', 'limit', '--limit', 'pages=1')).toMatchObject({ partlyRead: 1 });
    expect(await exiting(2, 'retry')).toMatchObject({ read: 0, partlyRead: 0 });
    expect(await exiting(2, 'retry', '--limit', 'pages=50')).toMatchObject({ read: 1, failed: 1 });
    expect(await json('failures')).toMatchObject([{ code: 'not_pdf' }]);
    const { batch } = await json('enqueue', pdfOf(ids.late), '--ocr', 'never');
    expect(await watched(cli)).toMatchObject({ left: 1, workers: 0 });
    expect(await json('status', '--batch', batch)).toMatchObject({ done: 0, left: 1 });
    startWorker(cli, '--ocr', 'never');
    await expect.poll(() => json('status', '--batch', batch), patiently).toMatchObject({ done: 1 });
    expect(await json('status')).toMatchObject({ read: 3, failed: 1, unfinished: 0, pending: 0 });
  });
});

it('repairs an overwritten record and original on S3', async () => {
  const { store, json, exiting } = cliAt(newPrefix());
  await json('import', pdfOf(ids.late));
  const damaged = [keys.original(ids.late), keys.record(ids.late, newVersion)];
  for (const key of damaged)
    await openRequests(s3.service).client.putObject('archive', `${path.basename(store)}/${key}`, '{}');
  expect(await exiting(10, 'verify', '--repair')).toMatchObject({ faults: damaged.map((key) => ({ key })) });
  await json('import', pdfOf(ids.late));
  expect(await json('verify')).toEqual({ checked: 2, faults: [], unverified: [] });
});

it('imports the object of a notification that was pending in 0.11.0-confirmed', async () => {
  const store = copyFrozen('0.11.0-confirmed');
  const pending = () => fs.globSync('notifications/*/*.json', { cwd: store });
  expect(pending()).toHaveLength(1);
  const site = await openSite({ redis, store, takeFrom: 's3://inbox' });
  onTestFinished(site.close);
  await expect.poll(pending, { ...patiently, interval: 100 }).toEqual([]);
  expect(fs.readFileSync(path.join(store, keys.original(ids.late)))).toEqual(pdf);
  const answer = await site.ask(`/v1/documents/${ids.late}`, { key: site.key('read') });
  expect(answer.json()).toMatchObject({ status: 'queued' });
});

it('warns in `enqueue` that the weights of an old profile are ignored', async () => {
  const cli = cliAt(newFolder());
  fs.cpSync(path.join(frozen, '..', '..', '0.2.0', 'store'), cli.store, { recursive: true });
  expect(await cli.run('enqueue', pdfOf(ids.council))).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/"parish".*weights are ignored.*minutebook retry/),
  });
});
