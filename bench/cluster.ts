// Sends small minutes through HTTP, Redis and S3 into Meilisearch and a dataset, and kills a worker and the server on the way.
// Fails unless every accepted upload has exactly one record and is in the index. Needs Linux and `.ci/servers`.
//
//   node bench/cluster.ts [SIZE…] [--checkout FOLDER]      default: 300 3000, with this checkout
//     --uploads N      uploads only so many, after storing the others as invented records, which is quicker

import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Meilisearch } from 'meilisearch';
import { Client } from 'minio';
import pRetry from 'p-retry';
import { newKey } from '#apps/server/access-keys.ts';
import { uploadResponse } from '#apps/server/schemas.ts';
import type { DatasetState } from '#exports/dataset/package.ts';
import { searchId } from '#exports/search/item-document.ts';
import { openS3Store } from '#pipeline/store/objects/s3/s3.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import { meilisearchKey, startMeilisearch } from '#tests/servers/meilisearch.ts';
import { freePort } from '#tests/servers/program.ts';
import { startRedis } from '#tests/servers/redis.ts';
import { startS3 } from '#tests/servers/s3.ts';
import { Commands } from './cluster/commands.ts';
import { smallMinutes, storeInvented } from './cluster/minutes.ts';
import { countRequests } from './cluster/request-counter.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    checkout: { type: 'string', default: path.join(import.meta.dirname, '..') },
    uploads: { type: 'string', default: 'Infinity' },
  },
});
const address = 's3://minutes';
const datasetBucket = 'dataset';
type DataPackage = { minutebook: DatasetState };
const filesPerUpload = 10;
const { key, line: keyLine } = newKey(['write', 'metrics'], 'bench');
const port = await freePort();

/** Repeats the request while the server is down, as a client would. */
function request(route: string, init: RequestInit = {}): Promise<string> {
  const send = async (): Promise<string> => {
    const headers = { authorization: `Bearer ${key}` };
    const response = await fetch(`http://127.0.0.1:${port}${route}`, { ...init, headers });
    assert(response.ok, `${route} answered ${response.status}.`);
    return response.text();
  };
  return pRetry(send, { retries: 120, minTimeout: 500, factor: 1 });
}

/** Returns the ids of the accepted files. */
async function upload(files: readonly File[]): Promise<string[]> {
  const body = new FormData();
  for (const file of files) body.append('files', file);
  const { documents } = uploadResponse.parse(JSON.parse(await request('/v1/documents', { method: 'POST', body })));
  return documents.flatMap((file) => (file.result === 'taken' ? file.id : []));
}

async function untilQueueIsEmpty(): Promise<void> {
  do await sleep(1_000);
  while (/^minutebook_queue_jobs\S+ [1-9]/m.test(await request('/metrics')));
}

/** A worker is killed after a third of the uploads, and the server in the middle of one after two thirds. */
async function uploadWithCrashes(commands: Commands, files: readonly File[]): Promise<string[]> {
  const serve = ['serve', '--store', address, '--port', String(port)] as const;
  const work = ['work', '--store', address] as const;
  const [server, worker] = [commands.start(...serve), commands.start(...work), commands.start(...work)];
  const uploads = Math.ceil(files.length / filesPerUpload);
  const accepted: string[] = [];
  for (let number = 0; number < uploads; number++) {
    const sending = upload(files.slice(number * filesPerUpload, (number + 1) * filesPerUpload));
    if (number === Math.floor(uploads / 3)) await commands.kill(worker).then(() => commands.start(...work));
    if (number === Math.floor((2 * uploads) / 3)) {
      await sleep(100);
      await commands.kill(server).then(() => commands.start(...serve));
    }
    accepted.push(...(await sending));
  }
  await untilQueueIsEmpty();
  return accepted;
}

async function checkNothingLost(accepted: readonly string[], store: Store, host: string): Promise<void> {
  const ids = accepted.toSorted();
  assert.deepEqual(await Array.fromAsync(currentRecords(store), ({ id }) => id), ids);
  assert.equal((await Array.fromAsync(store.list('records/'))).length, ids.length);
  const index = new Meilisearch({ host, apiKey: meilisearchKey }).index('minutebook-items');
  const { results } = await index.getDocuments({ fields: ['id'], limit: 10 * ids.length });
  const indexed = new Set(results.map(({ id }) => id));
  assert.deepEqual(new Set(ids.map((id) => searchId(id, 'i1'))).difference(indexed), new Set());
}

const fileOf = async (number: number): Promise<File> =>
  new File([new Uint8Array(await smallMinutes(number))], `minutes-${number}.pdf`);

const sum = (counts: Record<string, number>): number => Object.values(counts).reduce((all, count) => all + count, 0);

function report(step: string, figures: object): void {
  const rounded = (_: string, value: unknown): unknown => (typeof value === 'number' ? +value.toFixed(2) : value);
  process.stdout.write(`${step}: ${JSON.stringify(figures, rounded)}\n`);
}

async function importLocally(commands: Commands, files: readonly File[], folder: string): Promise<number> {
  const input = fs.mkdtempSync(path.join(folder, 'input-'));
  for (const file of files) fs.writeFileSync(path.join(input, file.name), await file.bytes());
  return commands.run('import', input, '--store', path.join(folder, 'store'));
}

async function measure(size: number): Promise<void> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'cluster-bench-'));
  const [redis, s3, search] = await Promise.all([startRedis(), startS3('minio'), startMeilisearch()]);
  await using servers = new AsyncDisposableStack();
  servers.defer(async () => {
    await Promise.all([redis.kill(), s3.kill(), search.close()]);
    for (const each of [folder, s3.folder]) fs.rmSync(each, { recursive: true, maxRetries: 10 });
  });
  const counter = await countRequests(s3.port);
  await using commands = new Commands(path.join(values.checkout, 'bin', 'minutebook.mjs'), {
    PATH: process.env.PATH,
    XDG_CACHE_HOME: folder,
    MINUTEBOOK_PUBLICATION: 'by-wording',
    ...redis.environment,
    ...s3.environment,
    MINUTEBOOK_S3_ENDPOINT: counter.url,
    MINUTEBOOK_API_KEYS: keyLine,
    MINUTEBOOK_MEILISEARCH_KEY: meilisearchKey,
  });
  const cpu = (): Record<string, number> => ({
    serve: commands.cpuSeconds('serve'),
    work: commands.cpuSeconds('work'),
  });
  const outputs = {
    push: ['--to', 'meilisearch', '--url', search.url],
    export: ['--to', 'json', '--out', `s3://${datasetBucket}`],
  };
  const client = new Client({ ...s3.service, endPoint: '127.0.0.1', port: s3.port, useSSL: false });
  await client.makeBucket(datasetBucket);
  /** The server leaves the outputs alone unless they are remembered. */
  async function write(step: string, ...options: string[]): Promise<void> {
    for (const [command, args] of Object.entries(outputs)) {
      const cpuSeconds = await commands.run(command, '--store', address, ...args, ...options);
      const requests = counter.take();
      report(`${step} ${command}`, { cpuSeconds, allRequests: sum(requests), requests });
    }
  }
  /** Uploads one more, and waits until the server has written it to both outputs. Returns all requests meanwhile. */
  async function uploadToOutputs(number: number): Promise<Record<string, number>> {
    counter.take();
    const [id = ''] = await upload([await fileOf(number)]);
    accepted.push(id);
    const index = new Meilisearch({ host: search.url, apiKey: meilisearchKey }).index('minutebook-items');
    async function check(): Promise<void> {
      await index.getDocument(searchId(id, 'i1'));
      const { minutebook } = (await json(await client.getObject(datasetBucket, 'datapackage.json'))) as DataPackage;
      assert.equal(minutebook.counts.meetings, number + 1);
    }
    await pRetry(check, { retries: 300, minTimeout: 1_000, factor: 1 });
    // Each output then saves its result.
    await sleep(5_000);
    return counter.take();
  }

  const files = await Array.fromAsync({ length: Math.min(size, Number(values.uploads)) }, (_, at) => fileOf(at));
  const openStore = (): Promise<Store> => openS3Store(address, s3.service, { create: true });
  const invented = files.length < size ? await storeInvented(await openStore(), size - files.length) : [];
  const start = performance.now();
  const accepted = await uploadWithCrashes(commands, files);
  const [cpuSeconds, requests, seconds] = [cpu(), counter.take(), (performance.now() - start) / 1000];
  report(`${size} documents`, { seconds, cpuSeconds, requestsPerUpload: sum(requests) / files.length, requests });
  await write('first', '--no-remember');

  const before = sum(cpu());
  accepted.push(...(await upload([await fileOf(size)])));
  await untilQueueIsEmpty();
  report('one more document', { cpuSeconds: sum(cpu()) - before, allRequests: sum(counter.take()) });
  await write('one more', '--no-remember');

  await write('unchanged');
  // The server's first run lists everything.
  await uploadToOutputs(size + 1);
  await sleep(10_000);
  const followed = await uploadToOutputs(size + 2);
  report('one more document, with the outputs of the server', { allRequests: sum(followed), requests: followed });

  assert.equal(accepted.length, files.length + 3);
  await checkNothingLost([...accepted, ...invented], await openStore(), search.url);
  report('nothing was lost', { peakMegabytes: commands.peakMegabytes, loadAverage: os.loadavg() });
  if (invented.length > 0) return;
  const local = await importLocally(commands, files, folder);
  const peakMegabytes = commands.peakMegabytes.import;
  report('local import', { cpuSeconds: local, peakMegabytes, clusterRatio: sum(cpuSeconds) / local });
}

for (const size of positionals.length > 0 ? positionals.map(Number) : [300, 3_000]) await measure(size);
