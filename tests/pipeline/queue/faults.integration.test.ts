// Breaks every part of a cluster while it works, and looks whether anything is lost, doubled or other than it should be.

import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { verifyStore } from '#operations/verify.ts';
import { statusOfBatch } from '#pipeline/jobs/intake/batch-status.ts';
import { listOtherNames, readOtherNames } from '#pipeline/store/originals/other-names.ts';
import { fillFolder } from '#tests/apps/command.ts';
import { type Cluster, isGone, objectsIn, openCluster, recordsIn, streamedPdf, until } from '#tests/servers/cluster.ts';
import { type RedisServer, startRedis } from '#tests/servers/redis.ts';
import { type S3Server, startS3 } from '#tests/servers/s3.ts';
import { expectFinished, hand, importedAlone } from './batches.ts';

const documents = 12;
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-faults-'));
const minutes = path.join(scratch, 'minutes');

describe('a cluster of which a part breaks', () => {
  let redis: RedisServer;
  let s3: S3Server;
  let undisturbed: Record<string, string>;
  let cluster: Cluster;

  beforeAll(async () => {
    await fillFolder(minutes, documents);
    undisturbed = await importedAlone(minutes, 'never');
    [redis, s3] = await Promise.all([startRedis({ durable: true }), startS3('minio')]);
  });
  afterEach(() => cluster.close());
  afterAll(async () => {
    await Promise.all([redis.kill(), s3.kill()]);
    for (const folder of [scratch, s3.folder]) fs.rmSync(folder, { recursive: true, force: true });
  });

  const begin = async (): Promise<string> => {
    cluster = await openCluster(redis, s3);
    return hand(cluster, minutes);
  };
  const expectAll = (batch: string): Promise<void> => expectFinished(cluster, batch, undisturbed);

  it('is not confused by a worker that was frozen past its locks', async () => {
    const batch = await begin();
    const frozen = await cluster.work();
    await until(async () => (await recordsIn(cluster.store)) > 3);
    const family = frozen.family();
    for (const pid of family) process.kill(pid, 'SIGSTOP');
    await cluster.work();
    await until(async () => (await statusOfBatch(cluster.store, batch)).left === 0);
    for (const pid of family) if (!isGone(pid)) process.kill(pid, 'SIGCONT');
    await sleep(3_000);
    expect(frozen.process.exitCode).toBeNull();
    frozen.signal('SIGTERM');
    expect(await frozen.ended()).toBe(0);
    // It may have staged a result just before it noticed the lost lock.
    expect(await cluster.run('sweep')).toMatchObject({ queued: 0 });
    await expectAll(batch);
    expect(frozen.said()).not.toContain('nondeterministic');
  });

  it('loses nothing when Redis is killed and started again', async () => {
    const batch = await begin();
    await cluster.work();
    await until(async () => (await recordsIn(cluster.store)) > 3);
    await redis.restart();
    await until(async () => (await recordsIn(cluster.store)) > documents - 5);
    // Redis writes to disk once a second: what it forgot in that second the sweep finds.
    await cluster.run('sweep');
    await expectAll(batch);
  });

  it('loses nothing when Redis forgets everything, once it is swept', async () => {
    const batch = await begin();
    await cluster.work();
    await until(async () => (await recordsIn(cluster.store)) > 3);
    await redis.send('FLUSHALL');
    const swept = await cluster.run('sweep');
    expect(swept).toMatchObject({ originals: documents });
    await expectAll(batch);
  });

  it('has no half object when the S3 server is killed in the middle, and goes on when it is back', async () => {
    const batch = await begin();
    const worker = await cluster.work();
    await until(async () => (await recordsIn(cluster.store)) > 3);
    await s3.kill();
    await until(() => worker.said().includes('"away"'), 30);
    await s3.restart();
    await until(async () => (await statusOfBatch(cluster.store, batch).catch(() => ({ left: 1 }))).left === 0, 60);
    const checked = await Array.fromAsync(verifyStore(cluster.store));
    expect(checked.filter(({ fault }) => fault !== null)).toEqual([]);
    await expectAll(batch);
  });

  it('makes one record of a document that is handed in a hundred times at once', async () => {
    cluster = await openCluster(redis, s3);
    const file = path.join(minutes, '000.pdf');
    const uploads = Array.from({ length: 100 }, () =>
      cluster.intake.accept(streamedPdf(file, '000.pdf'), { priority: 'interactive' }),
    );
    const receipts = await Promise.all(uploads);
    expect(new Set(receipts.map((receipt) => JSON.stringify({ ...receipt, duplicate: null }))).size).toBe(1);
    expect(receipts.filter(({ duplicate }) => !duplicate)).toHaveLength(1);
    expect((await cluster.intake.queue.depth()).read.waiting).toBe(1);
    await cluster.work();
    await until(async () => (await recordsIn(cluster.store)) === 1);
    await until(async () => (await cluster.intake.queue.depth()).emit.active === 0);
    const [receipt] = receipts;
    expect(await cluster.intake.status(receipt?.id ?? '')).toMatchObject({ status: 'read', name: '000.pdf' });
    // The worker writes the key in current/ after the record.
    const stored = async () => Object.keys(await objectsIn(cluster.store)).sort();
    await expect
      .poll(stored, { timeout: 60_000 })
      .toEqual(
        Object.keys(undisturbed).filter((key) => key.startsWith('format/') || key.includes(receipt?.id ?? 'none')),
      );
  });

  it('keeps the other name of a document that is handed in twice before it is read', async () => {
    cluster = await openCluster(redis, s3);
    const accept = (name: string) =>
      cluster.intake.accept(streamedPdf(path.join(minutes, '000.pdf'), name), { priority: 'interactive' });
    const { id } = await accept('0042.pdf');
    await accept('Rent arrears.pdf');
    const names = await listOtherNames(cluster.store);
    expect(await readOtherNames(cluster.store, names.get(id))).toEqual(['Rent arrears.pdf']);
  });

  it('loses nothing when workers are told to stop again and again', async () => {
    const batch = await begin();
    for (let round = 0; round < 3; round += 1) {
      const worker = await cluster.work();
      const before = await recordsIn(cluster.store);
      await until(async () => (await recordsIn(cluster.store)) > before || before === documents);
      worker.signal('SIGTERM');
      expect(await worker.ended()).toBe(0);
      expect(worker.said()).not.toMatch(/"failed"/);
    }
    await cluster.work();
    await expectAll(batch);
  });
});
