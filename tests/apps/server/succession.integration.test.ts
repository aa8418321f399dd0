// A revised file takes over also when it is uploaded, or put into a bucket.
import fs from 'node:fs';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { pdfOf } from '#tests/operations/revisions.ts';
import { startRedis } from '#tests/servers/redis.ts';
import { type S3Server, startS3 } from '#tests/servers/s3.ts';
import { end, minutebook, start } from '../command.ts';
import { form, openSite, type Site } from './site.ts';

const [old, revised, next] = await Promise.all([
  pdfOf(),
  pdfOf({ day: '9 December 2024', remark: 'Birds nest there.' }),
  pdfOf({ day: '14 January 2025', subject: 'pond', resident: 'A resident' }),
]);
const before = { ...process.env };
let s3: S3Server;
let client: ReturnType<typeof openRequests>['client'];

beforeAll(async () => {
  s3 = await startS3('minio');
  Object.assign(process.env, s3.environment);
  ({ client } = openRequests(s3.service));
  await client.makeBucket('clerk');
});
afterAll(async () => {
  await s3.kill();
  process.env = before;
  fs.rmSync(s3.folder, { recursive: true, force: true });
});

const ways: Record<string, (site: Site, bytes: Buffer<ArrayBuffer>) => Promise<unknown>> = {
  upload: (site, bytes) =>
    site.ask('/v1/documents', { key: site.key('write'), method: 'POST', body: form({ 'latest.pdf': bytes }) }),
  async bucket(site, bytes) {
    await client.putObject('clerk', 'new/latest.pdf', bytes);
    const object = { bucket: { name: 'clerk' }, object: { key: 'new/latest.pdf', size: bytes.length } };
    const body = { Records: [{ eventVersion: '2.0', eventName: 's3:ObjectCreated:Put', s3: object }] };
    return site.ask('/v1/events/s3', { key: site.key('events'), method: 'POST', body });
  },
};

it.each(Object.keys(ways))('lets the successor take over by %s', async (way) => {
  const site = await openSite({ redis: null, store: `s3://minutes/${way}`, takeFrom: 's3://clerk/new' });
  const get = async (url: string, scope: 'read' | 'public' = 'read') => site.ask(url, { key: site.key(scope) });
  const deliver = async ({ bytes, id }: typeof old) => {
    await ways[way]?.(site, bytes);
    const isRead = async () => expect((await get(`/v1/documents/${id}`)).json()).toMatchObject({ status: 'read' });
    await vi.waitFor(isRead, { timeout: 120_000, interval: 200 });
  };
  const correct = async (edit: object) => {
    const [url, key] = [`/v1/documents/${old.id}/corrections`, site.key('review')];
    const { revision } = (await site.ask(url, { key })).json() as { revision: string };
    expect((await site.ask(url, { key, method: 'POST', body: { revision, edits: [edit] } })).status).toBe(200);
  };
  try {
    await deliver(old);
    await correct({ op: 'mask', selection: { quote: 'Hester Quill' } });
    await correct({ op: 'set', fact: 'i2.d1.m1', values: { payee: 'Ashby and Daughters' } });
    for (const file of [revised, next, old]) await deliver(file);
    await vi.waitFor(
      async () =>
        expect((await get(`/v1/replacements?files=${revised.id},${next.id}`)).json()).toEqual({
          replacements: [{ name: 'latest.pdf', id: revised.id, replaces: [old.id], earlierNames: ['latest.pdf'] }],
          papers: [],
        }),
      { timeout: 60_000, interval: 200 },
    );
    const shown = async ({ id }: typeof old) => (await get(`/v1/documents/${id}/record`, 'public')).bytes.toString();
    expect(await shown(revised)).toMatch(/^(?!.*Quill).*Ashby and Daughters/s);
    expect(await shown(next)).toContain('newts');
    expect(await shown(old)).not.toContain('drains');
  } finally {
    await site.close();
  }
});

it('reports what is replaced, renamed and gone in a bucket that is queued again', async () => {
  const redis = await startRedis();
  const environment = { ...s3.environment, ...redis.environment };
  const options = ['--store', 's3://minutes/queued', '--ocr', 'never'];
  const worker = start(['work', ...options, '--jobs', '1'], undefined, environment);
  const enqueue = async () => {
    const ended = await minutebook(
      ['enqueue', 's3://clerk/all', '--wait', '--json', ...options],
      undefined,
      environment,
    );
    expect(ended.code, ended.stderr).toBe(0);
    return JSON.parse(ended.stdout);
  };
  try {
    const third = await pdfOf({ day: '5 March 2024', subject: 'clock' });
    for (const [name, { bytes }] of Object.entries({ a: old, b: next, c: third }))
      await client.putObject('clerk', `all/${name}.pdf`, bytes);
    await enqueue();
    await client.putObject('clerk', 'all/a.pdf', revised.bytes);
    await client.putObject('clerk', 'all/january.pdf', next.bytes);
    await client.removeObjects('clerk', ['all/b.pdf', 'all/c.pdf']);
    expect(await enqueue()).toMatchObject({
      replacements: [{ id: revised.id, replaces: [old.id] }],
      renamed: [{ id: next.id, from: 'b.pdf', to: 'january.pdf' }],
      gone: [{ id: third.id, path: 'c.pdf' }],
    });
  } finally {
    const ended = end(worker);
    worker.kill('SIGTERM');
    await ended;
    await redis.kill();
  }
});
