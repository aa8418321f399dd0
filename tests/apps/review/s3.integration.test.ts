// The review app's routes on an S3 store, from the upload of a volume to its removal.
import fs from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openStore } from '#pipeline/store/objects/address.ts';
import { startS3 } from '#tests/servers/s3.ts';
import { makePdf, minutesLines } from '../command.ts';
import { form, openSite } from '../server/site.ts';

const eventually = { timeout: 120_000, interval: 500 };

it('corrects a meeting of a volume, hides closed text from every public route, and erases it', async () => {
  const s3 = await startS3('minio');
  for (const [name, value] of Object.entries({ ...s3.environment, XDG_CACHE_HOME: `${s3.folder}-cache` }))
    vi.stubEnv(name, value);
  const site = await openSite({ redis: null, store: 's3://minutes/review' });
  onTestFinished(async () => {
    await site.close();
    await s3.kill();
    for (const folder of [s3.folder, `${s3.folder}-cache`]) fs.rmSync(folder, { recursive: true, force: true });
  });
  const text = async (url: string, scope: 'review' | 'public') =>
    String((await site.ask(url, { key: site.key(scope) })).bytes);
  const get = async (url: string) => JSON.parse(await text(url, 'review'));
  const queue = async () => {
    const answer = await get('/v1/review-queue');
    return answer.indexing === null ? JSON.stringify(answer) : Promise.reject(new Error('still indexing'));
  };

  const second = [...minutesLines(2), '4. Zinnia lease', 'RESOLVED: that the Zinnia lease be ended.'];
  const pdf = await makePdf([{ lines: minutesLines(1) }, { lines: second }]);
  await site.ask('/v1/documents', {
    method: 'POST',
    key: site.key('write'),
    body: form({ 'zinc.pdf': new Uint8Array(pdf) }),
  });
  await expect.poll(async () => (await get('/v1/documents')).documents?.length, eventually).toBe(2);
  const { id } = (await get('/v1/documents')).documents[0];
  const document = `/v1/documents/${id}`;

  const { paths } = await get('/openapi.json');
  const urls = Object.keys(paths)
    .filter((url) => url.startsWith('/v1/') && paths[url].get)
    .map((url) => url.replace('{id}', id).replace('{page}', '2'));
  const showing = async (scope: 'review' | 'public') => {
    const texts = await Array.fromAsync(urls, (url) => text(url, scope));
    return urls.filter((_, at) => /zinnia/i.test(texts[at] ?? ''));
  };
  expect(await showing('public')).toEqual(expect.arrayContaining([`${document}/record`, '/v1/search']));

  const { revision } = await get(`${document}/corrections`);
  const body = { revision, edits: [{ op: 'close', fact: 'i4' }] };
  expect((await site.ask(`${document}/corrections`, { method: 'POST', key: site.key('review'), body })).status).toBe(
    200,
  );
  expect(await showing('public')).toEqual([]);
  expect(await showing('review')).toEqual(expect.arrayContaining([`${document}/pages/2`, '/v1/search']));
  await site.ask(`${document}/metadata`, { method: 'PATCH', key: site.key('review'), body: { access: 'closed' } });
  expect(JSON.parse(await text('/v1/documents', 'public')).documents).toEqual([]);
  expect(await vi.waitFor(queue, eventually)).toContain(id);

  expect((await site.ask(`${document}?wholeFile=true`, { method: 'DELETE', key: site.key('admin') })).status).toBe(200);
  expect(await showing('review')).toEqual([]);
  expect(await vi.waitFor(queue, eventually)).not.toContain(id);
  const store = await openStore(site.store, { create: false });
  const left = async () => {
    const objects = await Array.fromAsync(
      store.list(''),
      async ({ key }) => `${key} ${Buffer.from((await store.get(key)) ?? [])}`,
    );
    return objects.filter(
      (object) => !/^(arrivals\/complete |(changes|format|removals|runs)\/)/.test(object) || /zin[nc]/i.test(object),
    );
  };
  await expect.poll(left, eventually).toEqual([]);
});
