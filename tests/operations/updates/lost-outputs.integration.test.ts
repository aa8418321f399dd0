// Outputs in a bucket or an index: they are remembered before they are written, and filled again when they are emptied.
import fs from 'node:fs';
import { Meilisearch } from 'meilisearch';
import { Client } from 'minio';
import { afterAll, expect, it } from 'vitest';
import { lockOutput } from '#operations/updates/lock.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { inBucket } from '../../exports/dataset/reader.ts';
import { meilisearchKey, startMeilisearch } from '../../servers/meilisearch.ts';
import { startS3 } from '../../servers/s3.ts';
import { clerkIn, meetings } from './clerk.ts';

const [s3, search] = await Promise.all([startS3('minio'), startMeilisearch()]);
afterAll(async () => {
  await Promise.all([s3.kill(), search.close()]);
  fs.rmSync(s3.folder, { recursive: true, force: true });
});
const client = new Client({ ...s3.service, endPoint: '127.0.0.1', port: s3.port, useSSL: false });
const engine = new Meilisearch({ host: search.url, apiKey: meilisearchKey });
const namesIn = async (bucket: string): Promise<string[]> =>
  (await Array.fromAsync(client.listObjectsV2(bucket, '', true), ({ name }) => name)).sort();

async function town(bucket: string, store?: string) {
  await client.makeBucket(bucket);
  const environment: Record<string, string> = { ...s3.environment, MINUTEBOOK_MEILISEARCH_KEY: meilisearchKey };
  const clerk = clerkIn(environment);
  Object.assign(environment, { XDG_CACHE_HOME: clerk.at('cache') }, store && { MINUTEBOOK_STORE: store });
  await clerk.save('in/december.pdf', meetings.december);
  await clerk.must('import', 'in', '--already-public', '--ocr', 'never');
  return clerk;
}

it('fills an emptied bucket and an emptied or deleted index again', async () => {
  const { must, update } = await town('emptied');
  await must('publish', '--no-pdf', '--out', 's3://emptied/site');
  await must('export', '--to', 'json', '--out', 's3://emptied/data');
  await must('push', '--to', 'meilisearch', '--url', search.url, '--index', 'emptied');
  await update();
  expect(await update()).toMatchObject({ code: 0, states: 'unchanged unchanged unchanged unchanged' });
  const [names, index] = [await namesIn('emptied'), engine.index('emptied')];

  await client.removeObjects('emptied', names);
  await index.deleteAllDocuments().waitTask();
  expect(await update()).toMatchObject({ code: 0, states: 'unchanged updated updated updated' });
  expect(await namesIn('emptied')).toEqual(names.map((name) => name.replace('/changes/1', '/changes/2')));
  expect((await index.getDocuments()).total).toBe(3);

  await index.delete().waitTask();
  expect(await update()).toMatchObject({ code: 0, states: 'unchanged unchanged unchanged updated' });
  expect((await index.getDocuments()).total).toBe(3);
});

it('fails each push for as long as the index lacks a damaged document', async () => {
  const { run, must, at } = await town('damaged');
  const push = ['push', '--to', 'meilisearch', '--url', search.url, '--index', 'damaged', '--quiet'];
  await must(...push);
  fs.rmSync(at('minutes-store/records'), { recursive: true });
  const failure = { code: 8, stderr: expect.stringContaining('minutebook verify') };
  expect([await run(...push), await run(...push)]).toMatchObject([failure, failure]);
  await run('verify', '--repair');
  await must('retry');
  await must(...push);
  expect((await engine.index('damaged').getDocuments()).total).toBe(3);
});

it('remembers no place that it has refused, and lets one run write at a time', async () => {
  const { run, must, at } = await town('refused');
  await client.putObject('refused', 'index.html', 'Ours');
  expect((await run('publish', '--no-pdf', '--out', 's3://refused')).stderr).toContain('is in the way');
  expect(await must('sources')).not.toContain('s3://refused');

  const store = await openFolderStore(at('minutes-store'), { create: false });
  const take = (signal: AbortSignal) => lockOutput(store, { kind: 'dataset', place: 's3://refused/data' }, signal);
  const lock = await take(AbortSignal.timeout(1_000));
  const exporting = must('export', '--to', 'json', '--out', 's3://refused/data');
  await expect(take(AbortSignal.timeout(1_000))).rejects.toThrow('timeout');
  expect(await namesIn('refused')).toEqual(['index.html']);
  await lock?.[Symbol.asyncDispose]();
  await exporting;
  expect((await run('publish', '--no-pdf', '--out', 's3://refused/data')).stderr).toContain('holds an earlier dataset');
});

it('sends every export to a bucket as the public view, unless --all is given', async () => {
  const { must, run } = await town('exports');
  await must('masks', 'add', 'Hester Quill');
  const text = async (name: string) => String(await inBucket(client, 'exports')(name));
  await must('export', '--to', 'ndjson', '--out', 's3://exports/public');
  expect(await text('public/items.ndjson')).toMatch(/█+ █+ asked|█+ asked/);
  expect((await run('export', '--to', 'csv', '--all', '--out', 's3://exports/public/all')).stderr).toContain(
    'holds a public export',
  );
  await must('export', '--to', 'csv', '--out', 's3://exports/public');
  await must('export', '--to', 'ndjson', '--all', '--out', 's3://exports/all');
  expect(await text('all/items.ndjson')).toContain('Hester Quill');
  await must('export', '--to', 'bagit', '--all', '--out', 's3://exports/bag');
  await must('export', '--to', 'xlsx', '--out', 's3://exports/minutes.xlsx');
  const names = await namesIn('exports');
  expect(names).toEqual(expect.arrayContaining(['public/items.csv', 'bag/bagit.txt', 'minutes.xlsx']));
  expect(names).not.toContain('public/items.ndjson');
});

it('pushes what the logs of a store on S3 tell: an import, a mask and a removal', async () => {
  const { must, save } = await town('logged', 's3://logged/store');
  async function pushed(): Promise<string> {
    await must('push', '--to', 'meilisearch', '--url', search.url, '--index', 'logged');
    return JSON.stringify(await engine.index('logged').getDocuments());
  }
  expect(await pushed()).toContain('Hester Quill');
  const january = await save('in/january.pdf', meetings.january);
  await must('import', 'in', '--ocr', 'never');
  expect(await pushed()).toContain('Ivo Marsh');
  await must('masks', 'add', 'Hester Quill');
  expect(await pushed()).not.toContain('Quill');
  await must('remove', january, '--yes');
  expect(await pushed()).not.toContain('Ivo Marsh');
});
