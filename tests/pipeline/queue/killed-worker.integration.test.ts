// An import through Redis and MinIO loses nothing when a worker is killed.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { QueueName } from '#pipeline/jobs/queue/jobs.ts';
import type { QueueDepth } from '#pipeline/jobs/queue/queues.ts';
import { fillFolder, makePdf } from '#tests/apps/command.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { type Cluster, isGone, openCluster, until } from '#tests/servers/cluster.ts';
import { startRedis } from '#tests/servers/redis.ts';
import { startS3 } from '#tests/servers/s3.ts';
import { expectFinished, hand, importedAlone } from './batches.ts';

const documents = 12;
/** Two ranges of pages, and so two OCR jobs. */
const scannedPages = 12;

const isAtRest = ({ active, delayed }: QueueDepth): boolean => active + delayed === 0;

/** Brings a batch to a stage, kills the worker that is at it, and waits for another one to finish the batch. */
const killAt = async (stage: QueueName, some: Cluster, folder: string, expected: Record<string, string>) => {
  const batch = await hand(some, folder);
  const before = { read: [], ocr: ['read'], extract: ['read', 'ocr'], emit: ['read', 'ocr', 'extract'] }[stage];
  if (before.length > 0) {
    const earlier = await some.work('--stages', before.join(','));
    const waiting = async () => (await some.intake.queue.depth())[stage].waiting;
    await until(async () => (await waiting()) > 0 && Object.values(await some.intake.queue.depth()).every(isAtRest));
    earlier.signal('SIGTERM');
    expect(await earlier.ended()).toBe(0);
  }
  const killed = await some.work('--stages', stage);
  // A stage may be active only briefly.
  await vi.waitUntil(async () => (await some.intake.queue.depth())[stage].active > 0, {
    interval: 5,
    timeout: 180_000,
  });
  const family = killed.family();
  killed.signal('SIGKILL');
  await killed.ended();
  // An OCR process sees that its worker is gone when its page is done; four clusters share the machine meanwhile.
  await Promise.all([some.work(), until(() => family.every(isGone))]);
  await expectFinished(some, batch, expected);
};

it('goes on after kill -9 of a worker at every stage, with the same bytes and no process left behind', async () => {
  const [minutes, scans] = [path.join(scratchFolder(), 'minutes'), path.join(scratchFolder(), 'scans')];
  await fillFolder(minutes, documents);
  fs.mkdirSync(scans);
  fs.writeFileSync(path.join(scans, 'scan.pdf'), await makePdf(new Array(scannedPages).fill({ picture: true })));
  const undisturbed = await importedAlone(minutes, 'never');
  const undisturbedScans = await importedAlone(scans, 'auto');
  const [redis, s3] = await Promise.all([startRedis({ durable: true }), startS3('minio')]);
  const clusters = await Promise.all([
    openCluster(redis, s3, 'auto'),
    openCluster(redis, s3),
    openCluster(redis, s3),
    openCluster(redis, s3),
  ]);
  onTestFinished(async () => {
    await Promise.all(clusters.map((cluster) => cluster.close()));
    await Promise.all([redis.kill(), s3.kill()]);
    fs.rmSync(s3.folder, { recursive: true, force: true });
  });
  const [scanning, reading, extracting, emitting] = clusters;
  await Promise.all([
    killAt('ocr', scanning, scans, undisturbedScans),
    killAt('read', reading, minutes, undisturbed),
    killAt('extract', extracting, minutes, undisturbed),
    killAt('emit', emitting, minutes, undisturbed),
  ]);
});
