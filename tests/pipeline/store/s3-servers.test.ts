// S3 behaviour that MinIO and SeaweedFS do not show, against a mock.
import { describe, expect, it } from 'vitest';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { probeConcurrentWrites } from '#pipeline/store/objects/probe.ts';
import { s3Limits } from '#pipeline/store/objects/s3/limits.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { openS3Store } from '#pipeline/store/objects/s3/s3.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';
import { type MockRequest, type MockResponse, startMock } from '#tests/servers/mock.ts';

const failure = (status: number, code: string) => ({ status, body: `<Error><Code>${code}</Code></Error>` });
const accepted = ({ headers }: MockRequest) => ({
  headers: { 'x-amz-checksum-sha256': headers['x-amz-checksum-sha256'] ?? '' },
});

function listing(keys: readonly string[], more = false) {
  const contents = keys.map((key) => `<Contents><Key>${key}</Key><Size>1</Size></Contents>`).join('');
  const next = `<IsTruncated>${more}</IsTruncated><NextContinuationToken>next</NextContinuationToken>`;
  return { body: `<ListBucketResult>${next}${contents}</ListBucketResult>` };
}

async function open(respond: (request: MockRequest) => MockResponse, create = false) {
  const { url } = await startMock((request) =>
    request.url.searchParams.get('prefix') === 'format/' ? listing([]) : respond(request),
  );
  const service = { endpoint: new URL(url), accessKey: 'key', secretKey: 'secret', region: 'us-east-1' };
  return openS3Store('s3://minutes', service, { create });
}

describe.each([
  ['ignores', accepted],
  ['rejects', () => failure(501, 'NotImplemented')],
])('a server that %s If-None-Match', (_, respond) => {
  it('is refused when an import or worker starts', async () => {
    await expect(open(respond, true)).rejects.toThrow(/does not enforce conditional writes/);
  });

  it('is read-only for other commands', async () => {
    const store = await open(respond);
    await expect(store.putIfAbsent('text/a', Buffer.from('a'))).rejects.toSatisfy(isReadOnly);
  });
});

it('finds a server whose condition is not atomic', async () => {
  const store = openMemoryStore();
  await probeConcurrentWrites(store);
  expect(await Array.fromAsync(store.list(''))).toEqual([]);
  await expect(probeConcurrentWrites({ ...store, putIfAbsent: async () => 'written' })).rejects.toThrow(/conditional/);
});

it('distinguishes a missing object from a forbidden one when both give 403', async () => {
  const store = await open(
    ({ url }) => (url.searchParams.has('prefix') ? listing(['text/ab']) : failure(403, 'AccessDenied')),
    true,
  );
  expect([await store.get('text/a'), await store.stat('text/a')]).toEqual([null, null]);
  await expect(store.get('text/ab')).rejects.toThrow(/does not allow/);
});

it('finds that a bucket is missing although it can be listed', async () => {
  await expect(open(() => ({ status: 404 }))).rejects.toThrow(/There is no bucket/);
});

it('checks the ETag of an unencrypted copy', async () => {
  const store = await open(() => ({ headers: { etag: `"${'0'.repeat(32)}"` }, body: 'damaged' }));
  await expect(store.get('text/a')).rejects.toMatchObject({ code: 'store_corrupt' });
});

it('names a request to slow down, and frees its connection', async () => {
  let isBusy = true;
  const { url } = await startMock(() => (isBusy ? failure(503, 'SlowDown') : {}));
  const service = { endpoint: new URL(url), accessKey: 'key', secretKey: 'secret', region: 'us-east-1' };
  const { client, attempt } = openRequests(service, { idleTimeout: 600_000, retry: { retries: 0 } });
  const remove = () => attempt('Deleting', () => client.removeObject('minutes', 'text/a'));
  for (let count = 0; count <= s3Limits.connections; count += 1)
    await expect(remove()).rejects.toThrow(/fewer requests.*503 SlowDown/);
  isBusy = false;
  await remove();
});

it('resumes a listing after an error without gaps or repeats', async () => {
  const keys = Array.from({ length: 1_200 }, (_, number) => `text/${1_000 + number}`);
  let failures = 0;
  const store = await open(({ url: { searchParams } }) => {
    if (searchParams.has('continuation-token'))
      return failures++ ? listing(keys.slice(1_000)) : failure(503, 'SlowDown');
    const rest = keys.filter((key) => key > (searchParams.get('start-after') ?? ''));
    return listing(rest.slice(0, 1_000), rest.length > 1_000);
  });
  expect(await Array.fromAsync(store.list('text/'), ({ key }) => key)).toEqual(keys);
  expect(failures).toBeGreaterThan(0);
});

it.each([
  ['/storage/s3/', '/storage/s3/minutes/text/a'],
  ['/minutes', '/minutes/text/a'],
])('sends the requests for an endpoint with the path %s to %s', async (path, expected) => {
  const { url, requests } = await startMock(() => ({}));
  const service = { endpoint: new URL(url + path), accessKey: 'key', secretKey: 'secret', region: 'us-east-1' };
  await (await openS3Store('s3://minutes', service, { create: false })).get('text/a');
  expect(requests.at(-1)?.url.pathname).toBe(expected);
});
