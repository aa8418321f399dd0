// One import has one OCR engine, also if only some workers have the models.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { scratchFolder } from '#tests/scratch.ts';
import { localPdf, openCluster, until } from '#tests/servers/cluster.ts';
import { startRedis } from '#tests/servers/redis.ts';
import { type Fault, faultyMinutes } from '../ocr/ink/faulty-minutes.ts';
import { meetingsIn } from '../volumes/samples.ts';

/** `read` imports a scan, and names the engine that has read it. */
async function openScanCluster() {
  const redis = await startRedis({ durable: true });
  const cluster = await openCluster(redis, null, 'auto');
  const { intake, store, close } = cluster;
  onTestFinished(async () => {
    await close();
    await redis.kill();
  });
  const read = async (fault: Fault, batch: string) => {
    const file = path.join(scratchFolder(), `${fault}.pdf`);
    fs.writeFileSync(file, faultyMinutes(fault));
    const { id } = await intake.accept(localPdf(file, `${fault}.pdf`), { priority: 'bulk', batch });
    await until(async () => (await intake.status(id))?.status === 'read');
    const record = (await meetingsIn(store)).find((each) => each.id === id);
    const engine = record?.extraction.coverage.secondEnginePages ? 'paddle' : 'tesseract.js';
    return record?.issues.some((issue) => issue.path.endsWith('/engine')) ? `${engine}, with a warning` : engine;
  };
  return { ...cluster, read };
}

it('keeps the engine with which an import began, and begins with the one that all workers have', async () => {
  const { intake, read, work, workWithModels } = await openScanCluster();
  const [first, second] = [await intake.openBatch(), await intake.openBatch()];
  const withModels = await workWithModels();
  expect(await read('none', first)).toBe('paddle');
  withModels.signal('SIGTERM');
  await withModels.ended();

  const without = await work();
  const waiting = read('logo', first);
  await until(() => without.said().includes('download-ocr-models'));
  await workWithModels();
  expect(await waiting).toBe('paddle');

  // Only the worker with the models can take these jobs now, while the other still counts as alive.
  without.signal('SIGKILL');
  await without.ended();
  expect(await read('stamp', second)).toBe('tesseract.js');
});

it('reads the rest of an import with Tesseract when no worker with the models comes back', async () => {
  const { intake, read, work, workWithModels } = await openScanCluster();
  const batch = await intake.openBatch();
  const withModels = await workWithModels();
  expect(await read('none', batch)).toBe('paddle');
  withModels.signal('SIGKILL');
  await withModels.ended();

  const without = await work();
  expect(await read('logo', batch)).toBe('tesseract.js, with a warning');
  expect(without.said()).toMatch(/wait for a worker with the OCR models.*are read with Tesseract/s);
});
