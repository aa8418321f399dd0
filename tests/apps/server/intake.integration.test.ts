// Uploads and notifications lose nothing, whatever the client sends and whichever request to S3 fails.
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { presigned } from '#apps/server/schemas.ts';
import { metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { openIntake } from '#pipeline/jobs/intake/intake.ts';
import { demandFitRedis } from '#pipeline/jobs/queue/redis.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openObject } from '#pipeline/store/objects/s3/download.ts';
import { openRequests, type S3Requests } from '#pipeline/store/objects/s3/requests.ts';
import { openS3Store } from '#pipeline/store/objects/s3/s3.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { configuredServices } from '#pipeline/system/config/services.ts';
import { sha256 } from '#tests/pipeline/samples.ts';
import { until } from '#tests/servers/cluster.ts';
import { startProxy } from '#tests/servers/proxy.ts';
import { type RedisServer, startRedis } from '#tests/servers/redis.ts';
import { type S3Server, startS3 } from '#tests/servers/s3.ts';
import { openSite, type Site } from './site.ts';

let redis: RedisServer;
let s3: S3Server;
let proxy: Awaited<ReturnType<typeof startProxy>>;
let client: S3Requests['client'];
let store: Store;
let site: Site;

const open = (limits = {}, address = 's3://minutes') =>
  openSite({ redis, store: address, takeFrom: 's3://scans', limits: { depthSeconds: 0, ...limits } });

beforeAll(async () => {
  [redis, s3] = await Promise.all([startRedis(), startS3('minio')]);
  proxy = await startProxy(s3.port);
  for (const [name, value] of Object.entries({ ...s3.environment, MINUTEBOOK_S3_ENDPOINT: proxy.url }))
    vi.stubEnv(name, value);
  ({ client } = openRequests(s3.service));
  await client.makeBucket('scans');
  await client.setBucketVersioning('scans', { Status: 'Enabled' });
  site = await open({ notificationSeconds: 600 });
  store = await openS3Store('s3://minutes', s3.service, { create: false });
});
afterAll(async () => {
  await site.close();
  proxy.close();
  vi.unstubAllEnvs();
  await Promise.all([redis.kill(), s3.kill()]);
  fs.rmSync(s3.folder, { recursive: true, force: true });
});

const newPdf = () => `%PDF-1.7 ${randomUUID()}`;
const isStored = async (pdf: string) => (await store.stat(keys.original(sha256(pdf)))) !== null;
const post = (route: string, body: object) => site.ask(route, { key: site.key('write'), method: 'POST', body });

describe('an upload', () => {
  /** A name alone stands for a new PDF. */
  type Part = string | [string, string | File];
  const values = (given: object): Part => ['metadata', JSON.stringify(given)];
  const file = (content: string, name = 'list.csv'): Part => ['metadata', new File([content], name)];
  const closed = { access: 'closed', restricted: true };
  const [march, april] = [{ date: '2024-03-04' }, { date: '2024-04-08' }];

  async function upload(parts: readonly Part[], query = '') {
    const body = new FormData();
    const pdfs: string[] = [];
    for (const part of parts) {
      if (typeof part === 'string') {
        pdfs.push(newPdf());
        body.append('files', new File(pdfs.slice(-1), part));
      } else body.append(...part);
    }
    const answer = await post(`/v1/documents${query}`, body);
    const supplied = await Array.fromAsync(pdfs, async (pdf) =>
      (await isStored(pdf)) ? suppliedBy(metadataIn(await readInputs(store, sha256(pdf)))) : 'not stored',
    );
    return { status: answer.status, body: answer.json(), supplied };
  }

  it.each<[string, Part[], number, unknown[]]>([
    [
      'two sheets',
      [file('file,access\na.pdf,closed'), file('file,shelf mark\nx/a.pdf,PC/7'), 'x/a.pdf'],
      202,
      [{ ...closed, shelfMark: 'PC/7' }],
    ],
    [
      'a sheet for each file',
      [file('file,date\na.pdf,2024-03-04'), 'a.pdf', 'b.pdf', file('file,access\nb.pdf,closed')],
      202,
      [march, closed],
    ],
    ['two objects of values', [values({ access: 'closed' }), values(march), 'a.pdf'], 202, [{ ...closed, ...march }]],
    ['values before and after', [values(march), 'a.pdf', values({ access: 'closed' })], 202, [{ ...closed, ...march }]],
    ['the same values for each file', [values(march), 'a.pdf', values(march), 'b.pdf'], 202, [march, march]],
    ['a JSON file', [file('\ufeff{"access": "closed"}\r\n', 'blob'), 'a.pdf'], 202, [closed]],
    ['a restriction as a field', ['a.pdf', ['access', 'closed']], 202, [closed]],
    ['a date before each file', [values(march), 'a.pdf', values(april), 'b.pdf'], 400, [march, 'not stored']],
    ['a date after each file', ['a.pdf', values(march), 'b.pdf', values(april)], 400, [{}, {}]],
    [
      'other values before each file',
      [values(march), 'a.pdf', values({ body: 'Board' }), 'b.pdf'],
      400,
      [march, 'not stored'],
    ],
    [
      'a restriction that contradicts',
      [values({ access: 'open' }), 'a.pdf', values({ access: 'closed' })],
      400,
      [closed],
    ],
    [
      'a restriction, and then an invalid sheet',
      ['a.pdf', file('file,access\na.pdf,closed'), file('x')],
      400,
      [closed],
    ],
    ['two patterns', [['pathPattern', '{body}/*'], ['pathPattern', '{year}/*'], 'x/a.pdf'], 400, ['not stored']],
  ])('with %s', async (_, parts, status, supplied) => {
    const result = await upload(parts);
    expect([result.status, result.supplied]).toEqual([status, supplied]);
  });

  it('names the fields and parameters that it does not use', async () => {
    const { body, supplied } = await upload([['date', '2024-03-04'], ['access_token', 'x'], 'a.pdf'], '?body=Board');
    expect(body).toMatchObject({ ignored: [{ name: 'date' }, { name: 'access_token' }, { name: 'body' }] });
    expect(supplied).toEqual([{}]);
  });

  it('does not count metadata among its files, and says which were stored before an error', async () => {
    const junk = Array<Part>(999).fill(['files', new File(['junk'], 'junk.xml')]);
    const { status, body } = await upload([values(march), file('file,body\na.pdf,Board'), ...junk, 'a.pdf', 'b.pdf']);
    expect(status).toBe(413);
    expect(body).toMatchObject({ detail: expect.stringMatching(/more than 1000 files.*: 1, up to a\.pdf/) });
  });

  const part = (disposition: string) => `--b\r\nContent-Disposition: ${disposition}\r\n\r\n${newPdf()}\r\n`;
  const named = part('form-data; name="files"; filename="a.pdf"');
  const malformed = { status: 400, detail: expect.stringContaining('multipart') };
  it.each([
    [
      'a file without a name',
      '; boundary=b',
      `${part('form-data; name="files"')}--b--`,
      { documents: [{ result: 'taken', name: 'unnamed.pdf' }] },
    ],
    [
      'a part that is not form data',
      '; boundary="b"',
      `${part('attachment')}${named}--b--`,
      { ignored: [{ name: '' }] },
    ],
    ['no boundary', '', named, malformed],
    ['another boundary', '; boundary=c', `${named}--b--`, malformed],
    ['no end', '; boundary=b', named, malformed],
    ['no end of its sheet', '; boundary=b', part('form-data; name="metadata"; filename="a.csv"'), malformed],
  ])('written by hand, with %s', async (_, parameter, body, expected) => {
    const headers = { authorization: `Bearer ${site.key('write')}`, 'content-type': `multipart/form-data${parameter}` };
    const response = await fetch(`${site.url}/v1/documents`, { method: 'POST', headers, body });
    expect(await response.json()).toMatchObject(expected);
  });
});

describe('an object in the bucket', () => {
  const bucket = { name: 'scans' };
  const records = (object: object) => ({ Records: [{ eventName: 'ObjectCreated:Put', s3: { bucket, object } }] });
  const eventBridge = (object: object) => ({ 'detail-type': 'Object Created', detail: { bucket, object } });
  const notify = (body: object, to = site) => to.ask('/v1/events/s3', { key: to.key('events'), method: 'POST', body });

  it('is kept for another attempt after a broken read', async () => {
    const pdf = newPdf();
    const { upload, url } = presigned.parse((await post('/v1/uploads', {})).json());
    await fetch(url, { method: 'PUT', body: pdf });
    await client.putObject('scans', 'cut.pdf', pdf);
    const complete = () => post(`/v1/uploads/${upload}/complete`, { name: 'a.pdf' });
    using _always = proxy.disturb('cut', /^GET \/scans/);
    expect([await complete(), await notify(records({ key: 'cut.pdf' }))]).toMatchObject([
      { status: 503 },
      { status: 503 },
    ]);
    using _once = proxy.disturb('cut', /^GET \/scans/, 1);
    expect((await complete()).json()).toMatchObject({ result: 'taken', id: sha256(pdf) });
  });

  it("is not taken for missing after a proxy's 404, and the server is not ready", async () => {
    using _fault = proxy.disturb('empty 404', /./);
    const answers = await Promise.all([notify(records({ key: 'a.pdf' })), site.ask('/readyz')]);
    expect(answers.map(({ status }) => status)).toEqual([503, 503]);
  });

  it('is imported in the version that was announced', async () => {
    const pdf = newPdf();
    const key = 'replaced.pdf';
    const { versionId } = await client.putObject('scans', key, pdf);
    await client.putObject('scans', key, newPdf());
    for (const body of [records({ key, versionId }), eventBridge({ key, 'version-id': versionId })])
      expect((await notify(body)).json()).toMatchObject({ documents: [{ id: sha256(pdf) }] });
    expect((await notify(records({ key, versionId: randomUUID() }))).json()).toMatchObject({
      documents: [{ result: 'passed-over' }],
    });
  });

  it('is imported by another server if EventBridge had to be answered first', async () => {
    const pdf = newPdf();
    await client.putObject('scans', 'slow.pdf', pdf);
    const first = await open({ notificationSeconds: 0.2 });
    using _fault = proxy.disturb('stall', /slow\.pdf/, 1);
    expect((await notify(eventBridge({ key: 'slow.pdf' }), first)).status).toBe(202);
    await first.close();
    onTestFinished((await open()).close);
    await until(async () => (await Array.fromAsync(store.list('notifications/'))).length === 0);
    expect(await isStored(pdf)).toBe(true);
  });

  it.each([undefined, { start: 7, end: 11_000_000 }])(
    'is read whole by a reader that pauses (range %o)',
    async (range) => {
      const bytes = Buffer.alloc(12_000_000, 'thirteen byte');
      await client.putObject('scans', 'large.pdf', bytes);
      const requests = openRequests(s3.service, { idleTimeout: 1_000, retry: { retries: 5 } });
      const pieces = [];
      for await (const piece of (await openObject(requests, 'scans', 'large.pdf', { range })) ?? [])
        if (pieces.push(piece) === 1) await sleep(1_500);
      expect(Buffer.concat(pieces).equals(bytes.subarray(range?.start, range && range.end + 1))).toBe(true);
    },
  );

  it('is not joined from two versions', async () => {
    await client.putObject('scans', 'changing.pdf', newPdf());
    using _fault = proxy.disturb('cut', /changing/, 1);
    const download = await openObject(
      openRequests({ ...s3.service, endpoint: new URL(proxy.url) }),
      'scans',
      'changing.pdf',
    );
    await client.putObject('scans', 'changing.pdf', newPdf());
    await expect(download && buffer(download)).rejects.toMatchObject({ code: 'store_unavailable' });
  });
});

it('is not ready when its bucket is gone', async () => {
  const own = await open({}, 's3://doomed');
  onTestFinished(own.close);
  expect((await own.ask('/readyz')).status).toBe(200);
  for await (const { name } of client.listObjectsV2('doomed', '', true)) await client.removeObject('doomed', name);
  await client.removeBucket('doomed');
  expect((await own.ask('/readyz')).status).toBe(503);
});

it('shares its queue with the same store at another address, but not with one of its name on another server', async () => {
  const other = await startS3('minio');
  onTestFinished(() => other.kill().then(() => fs.rmSync(other.folder, { recursive: true })));
  const [pdf, body] = [newPdf(), new FormData()];
  body.append('files', new File([pdf], 'a.pdf'));
  await post('/v1/documents', body);
  const stores = [store, await openS3Store('s3://minutes', other.service, { create: true })];
  const statuses = await Array.fromAsync(stores, async (each) => {
    const intake = await openIntake({
      store: each,
      queue: redis.url,
      configuration: { ocr: 'never', limits: {} },
      command: 'test',
    });
    return intake.status(sha256(pdf)).finally(intake.close);
  });
  expect(statuses).toMatchObject([{ status: 'queued' }, null]);
});

it.each(['tin%kettle', '12/a+b==', '12#b', 'a?b@c:d', '%41/', 'rød%ff'])(
  'takes the Redis password %s, encoded or not',
  async (password) => {
    await redis.send('ACL', 'SETUSER', 'clerk', 'reset', 'on', `>${password}`, '~*', '+@all');
    const host = `127.0.0.1:${redis.port}/0`;
    const encoded = encodeURIComponent(password);
    for (const address of [`clerk:${password}@${host}`, `clerk:${encoded}@${host}`]) {
      const { redis: url } = await configuredServices({ MINUTEBOOK_REDIS_URL: `redis://${address}` });
      expect(url?.host).toBe(redis.url.host);
      await expect(url && demandFitRedis(url)).resolves.toBeUndefined();
    }
  },
);
