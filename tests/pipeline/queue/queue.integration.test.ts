// What the queue promises while nothing breaks but documents: verdicts, quarantine, order, and a fit server.

import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { flateBomb } from '#fixtures/hostile/bombs.ts';
import { statusOfBatch } from '#pipeline/jobs/intake/batch-status.ts';
import { jobIdOf, pagesJobIdOf, prefixOf } from '#pipeline/jobs/queue/jobs.ts';
import { queueLimits } from '#pipeline/jobs/queue/limits.ts';
import { demandFitRedis } from '#pipeline/jobs/queue/redis.ts';
import { openWatch } from '#pipeline/jobs/queue/watch.ts';
import { end, fillFolder, makePdf, start } from '#tests/apps/command.ts';
import {
  type Cluster,
  descendantsOf,
  localPdf,
  openCluster,
  recordsIn,
  streamedPdf,
  until,
} from '#tests/servers/cluster.ts';
import { type RedisServer, startRedis } from '#tests/servers/redis.ts';
import { storedFailure } from '../stored-failure.ts';

const documents = 20;
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-queue-'));
const minutes = path.join(scratch, 'minutes');

describe('the queue', () => {
  let redis: RedisServer;
  let cluster: Cluster;

  beforeAll(async () => {
    await fillFolder(minutes, documents);
    redis = await startRedis();
  });
  afterEach(() => cluster?.close());
  afterAll(async () => {
    await redis.kill();
    fs.rmSync(scratch, { recursive: true, force: true });
  });

  const accept = (file: string, name: string, priority: 'bulk' | 'interactive' = 'bulk') =>
    cluster.intake.accept(localPdf(file, name), { priority });

  it('puts a poisonous document into quarantine with its reason, while all others get their records', async () => {
    cluster = await openCluster(redis, null);
    const poison = path.join(scratch, 'poison.pdf');
    const locked = path.join(scratch, 'cut-off.pdf');
    fs.writeFileSync(poison, flateBomb());
    fs.writeFileSync(locked, '%PDF-1.7 and nothing more');
    const bad = await Promise.all([accept(poison, 'poison.pdf'), accept(locked, 'cut-off.pdf')]);
    for (const name of fs.readdirSync(minutes)) await accept(path.join(minutes, name), name);
    const worker = await cluster.work();
    await until(async () => (await recordsIn(cluster.store)) === documents);
    const failures = await Promise.all(
      bad.map(async ({ id }) => {
        await until(async () => (await cluster.intake.status(id))?.status === 'failed');
        return storedFailure(cluster.store, id, cluster.intake.build.version);
      }),
    );
    expect(failures[0]).toMatchObject({ file: { name: 'poison.pdf' }, stage: 'read' });
    expect(['limit 1', 'reader_memory 2']).toContain(`${failures[0]?.code} ${failures[0]?.attempts}`);
    expect(failures[1]).toMatchObject({ code: 'not_pdf', attempts: 1 });
    expect(worker.process.exitCode).toBeNull();
    await until(async () => Object.values(await cluster.intake.queue.depth()).every(({ waiting }) => waiting === 0));
    expect(await cluster.intake.status(bad[0]?.id ?? '')).toMatchObject({ status: 'failed' });
    // Handed in again, it is known for what it is.
    expect((await accept(poison, 'poison.pdf')).status).toBe('failed');
  });

  it('takes what somebody waits for before what is one of many', async () => {
    cluster = await openCluster(redis, null);
    for (const name of fs.readdirSync(minutes).slice(1)) await accept(path.join(minutes, name), name);
    const urgent = await accept(path.join(minutes, '000.pdf'), '000.pdf', 'interactive');
    const worker = await cluster.work('--jobs', '1');
    const done = () =>
      worker
        .said()
        .split('\n')
        .filter((line) => line.includes('"done","queue":"emit"'));
    await until(() => done().length > 2);
    expect(done()[0]).toContain(urgent.id);
  });

  it('tries a document once more when the process that had it is killed, and then it is read', async () => {
    cluster = await openCluster(redis, null);
    const worker = await cluster.work('--jobs', '1');
    const { id } = await accept(path.join(minutes, '000.pdf'), '000.pdf');
    await until(async () => (await cluster.intake.status(id))?.status === 'working');
    await until(() => descendantsOf(worker.process.pid ?? 0).length > 0);
    process.kill(descendantsOf(worker.process.pid ?? 0)[0] ?? 0, 'SIGKILL');
    await until(async () => (await cluster.intake.status(id))?.status === 'read');
    expect(worker.process.exitCode).toBeNull();
  });

  it('gives a verdict on a document that took one worker after the other with it', async () => {
    cluster = await openCluster(redis, null);
    const { id } = await accept(path.join(minutes, '000.pdf'), '000.pdf');
    const { version } = cluster.intake.build;
    // What BullMQ notes on a job that has lost its worker too often.
    const job = `${prefixOf(cluster.store.place, version)}:read:${jobIdOf(id, version)}`;
    await redis.send('HSET', job, 'defa', 'job stalled more than allowable limit');
    await cluster.work();
    await until(async () => (await cluster.intake.status(id))?.status === 'failed');
    expect(await storedFailure(cluster.store, id, version)).toMatchObject({
      code: 'internal',
      message: expect.stringContaining('workers in a row'),
    });
  });

  it('leaves a document due when the store refuses its OCR for longer than the retries last', async () => {
    cluster = await openCluster(redis, null, 'auto');
    const [{ store, intake }, scan] = [cluster, path.join(scratch, 'scan.pdf')];
    const { version } = intake.build;
    fs.writeFileSync(scan, await makePdf([{ picture: true }]));
    const kinds: string[] = [];
    const watch = openWatch({ redis: redis.url, place: store.place, version }, ({ kind }) => kinds.push(kind));
    onTestFinished(watch.close);
    // A file in the place of the folder also stops root from writing.
    const obstacle = path.join(cluster.address, 'ocr');
    fs.writeFileSync(obstacle, '');
    const { id } = await accept(scan, 'scan.pdf');
    const worker = await cluster.work('--jobs', '1');
    await until(async () => (await intake.queue.depth()).ocr.delayed === 1);
    // Skips to the last attempt.
    const job = `${prefixOf(store.place, version)}:ocr:${pagesJobIdOf(id, version, [1])}`;
    await redis.send('HSET', job, 'atm', String(queueLimits.attempts - 1));
    await until(async () =>
      Object.values(await intake.queue.depth()).every(
        ({ waiting, active, delayed }) => waiting + active + delayed === 0,
      ),
    );
    expect(worker.said()).toContain('scan.pdf is left for the next sweep: store_unavailable');
    fs.rmSync(obstacle);
    expect(await cluster.run('sweep')).toMatchObject({ unfinished: 1, queued: 1 });
    await until(async () => (await recordsIn(store)) === 1);
    expect(await storedFailure(store, id, version)).toBeNull();
    expect([...new Set(kinds)]).toEqual(['done']);
  });

  it('knows a document that was read before, and one that is no PDF is refused at the door', async () => {
    cluster = await openCluster(redis, null);
    const file = path.join(minutes, '000.pdf');
    const { id } = await accept(file, '000.pdf');
    expect(await cluster.intake.status(id)).toEqual({ id, status: 'queued', queue: 'read' });
    await cluster.work();
    await until(async () => (await cluster.intake.status(id))?.status === 'read');
    expect(await accept(file, 'a copy.pdf')).toMatchObject({ id, status: 'known' });
    const upload = cluster.intake.accept(streamedPdf(import.meta.filename, 'x.pdf'), { priority: 'bulk' });
    await expect(upload).rejects.toMatchObject({ code: 'not_pdf' });
    expect(await cluster.intake.status('0'.repeat(64))).toBeNull();
    await expect(statusOfBatch(cluster.store, '20250101T000000Z-000000')).rejects.toMatchObject({ code: 'bad_args' });
  });

  it('is not served from a Redis that may throw jobs away, and says what to do', async () => {
    const evicting = await startRedis({ policy: 'allkeys-lru' });
    const refused = demandFitRedis(evicting.url);
    await expect(refused).rejects.toMatchObject({ code: 'queue_unavailable' });
    await expect(refused).rejects.toThrow(/maxmemory-policy noeviction/);
    const env = { MINUTEBOOK_REDIS_URL: evicting.url.href };
    const command = await end(start(['work', '--store', path.join(scratch, 'store')], scratch, env));
    expect(command).toMatchObject({ code: 10, stderr: expect.stringContaining('noeviction') });
    const doctor = await end(start(['doctor', '--store', scratch], scratch, env));
    expect(doctor).toMatchObject({ code: 10, stdout: expect.stringContaining('noeviction') });
    await evicting.kill();
  });

  it('tells those who watch what workers do, also after Redis was away, and lets go of a Redis that is gone', async () => {
    const own = await startRedis({ durable: true });
    cluster = await openCluster(own, null);
    const heard: string[] = [];
    cluster.intake.subscribe((event) => {
      heard.push(event.kind === 'done' ? `${event.queue} ${event.result.id}` : `${event.code} ${event.id}`);
    });
    await cluster.work('--jobs', '1');
    const first = await accept(path.join(minutes, '000.pdf'), '000.pdf');
    await until(() => heard.length === 1);
    await own.restart();
    const broken = path.join(scratch, 'broken.pdf');
    fs.writeFileSync(broken, '%PDF-1.7 and nothing more');
    const second = await accept(broken, 'broken.pdf');
    await until(() => heard.length === 2);
    expect(heard).toEqual([`emit ${first.id}`, `not_pdf ${second.id}`]);
    await own.kill();
  });

  it('says queue_unavailable at once when there is no Redis, and keeps what was handed in', async () => {
    const gone = await startRedis();
    cluster = await openCluster(gone, null);
    await gone.kill();
    const refused = accept(path.join(minutes, '000.pdf'), '000.pdf');
    await expect(refused).rejects.toMatchObject({ code: 'queue_unavailable' });
    expect(await Array.fromAsync(cluster.store.list('originals/'))).toHaveLength(1);
  });
});
