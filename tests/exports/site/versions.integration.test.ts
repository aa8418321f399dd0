// Outputs in buckets with versioning on MinIO, and a server that answers 404 when a missing object is deleted.
import fs from 'node:fs';
import { text } from 'node:stream/consumers';
import { AssumeRoleProvider } from 'minio/dist/esm/AssumeRoleProvider.mjs';
import { afterAll, expect, it } from 'vitest';
import { deleteOldVersions } from '#exports/output/old-versions.ts';
import { paths } from '#exports/site/paths.ts';
import { removeObject } from '#pipeline/store/objects/s3/bucket.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { clerkIn, meetings } from '#tests/operations/updates/clerk.ts';
import { startMock } from '#tests/servers/mock.ts';
import { startS3 } from '#tests/servers/s3.ts';

const s3 = await startS3('minio');
afterAll(async () => {
  await s3.kill();
  fs.rmSync(s3.folder, { recursive: true, force: true });
});
const requests = openRequests(s3.service);
const { client } = requests;
const ours = { 'Cache-Control': 'no-cache' };

async function makeBucket(name: string) {
  await client.makeBucket(name);
  await client.setBucketVersioning(name, { Status: 'Enabled' });
}

const versionsIn = (bucket: string, prefix = '') =>
  client.listObjects(bucket, prefix, true, { IncludeVersion: true }).toArray() as Promise<
    { name: string; versionId: string; isLatest: boolean; isDeleteMarker: boolean }[]
  >;

/** The keys of all versions that have these words. */
async function holding(bucket: string, words: RegExp) {
  const found = await Array.fromAsync(await versionsIn(bucket), async ({ name, versionId, isDeleteMarker }) =>
    words.test(name + (isDeleteMarker ? '' : await text(await client.getObject(bucket, name, { versionId }))))
      ? name
      : [],
  );
  return found.flat();
}

/** Keys that may write below a prefix, and know nothing of versions. */
async function limitedKeys() {
  const Statement = [
    { Effect: 'Allow', Action: ['s3:GetObject', 's3:PutObject', 's3:DeleteObject'], Resource: 'arn:aws:s3:::*/site/*' },
    { Effect: 'Allow', Action: 's3:ListBucket', Resource: 'arn:aws:s3:::*' },
    { Effect: 'Deny', Action: 's3:DeleteObjectVersion', Resource: 'arn:aws:s3:::*/*' },
  ];
  const policy = JSON.stringify({ Version: '2012-10-17', Statement });
  const sts = new AssumeRoleProvider({ ...s3.service, stsEndpoint: s3.service.endpoint.href, policy });
  const { accessKey, secretKey, sessionToken = '' } = await sts.getCredentials();
  return {
    ...s3.environment,
    MINUTEBOOK_S3_ACCESS_KEY: accessKey,
    MINUTEBOOK_S3_SECRET_KEY: secretKey,
    MINUTEBOOK_S3_SESSION_TOKEN: sessionToken,
  };
}

it('leaves a masked name in no version, or fails with advice until it may delete them', async () => {
  await makeBucket('web');
  const withdrawn = `site/${paths.meeting('a'.repeat(64))}`;
  await client.putObject('web', 'site/index.html', 'Their old page');
  await client.removeObject('web', 'site/index.html');
  await client.putObject('web', withdrawn, 'Ivo Marsh', 9, ours);
  await client.removeObject('web', withdrawn);
  const { must, save, update, root } = clerkIn(s3.environment);
  await save('in/january.pdf', meetings.january);
  await save('in/february.pdf', meetings.february);
  await must('import', 'in', '--already-public');
  await must('publish', '--out', 's3://web/site', '--no-pdf');
  await must('export', '--to', 'json', '--public', '--out', 's3://web/data');
  const folders = async (words: RegExp) => [
    ...new Set((await holding('web', words)).map((name) => name.split('/')[0])),
  ];
  expect(await folders(/Ivo Marsh/)).toEqual(['data', 'site']);
  await must('masks', 'add', 'Ivo Marsh');
  expect((await update()).code).toBe(0);
  expect(await holding('web', /Ivo.Marsh/i)).toEqual([]);

  await must('masks', 'add', 'Una Birch');
  const refused = await clerkIn(await limitedKeys(), root).run('publish', '--out', 's3://web/site', '--no-pdf');
  expect([refused.code, refused.stderr]).toEqual([
    10,
    expect.stringMatching(/old\s+versions.*s3:DeleteObjectVersion/s),
  ]);
  expect(await folders(/Una Birch/)).toContain('site');
  expect((await update()).code).toBe(0);
  expect(await holding('web', /Una.Birch/i)).toEqual([]);
  const old = (await versionsIn('web')).filter((each) => !each.isLatest && !each.isDeleteMarker);
  expect([old.length, await holding('web', /Their old page/)]).toEqual([1, ['site/index.html']]);

  await client.makeBucket('plain');
  await clerkIn(await limitedKeys(), root).must('publish', '--out', 's3://plain/site', '--no-pdf');
}, 180_000);

it('finds old versions on the second page of a listing, and leaves those of other files', async () => {
  await makeBucket('many');
  const names = [...Array.from({ length: 1_000 }, (_, at) => `a b+ø/${at}`), 'other', 'other', 'z', 'z'];
  for (let at = 0; at < names.length; at += 50)
    await Promise.all(names.slice(at, at + 50).map((name) => client.putObject('many', name, 'x', 1, ours)));
  const order = { current: 'z', touched: undefined, isOwn: (name: string) => name !== 'other' };
  await deleteOldVersions(requests, { bucket: 'many', prefix: '' }, { ...order, signal: new AbortController().signal });
  expect([(await versionsIn('many', 'other')).length, (await versionsIn('many', 'z')).length]).toEqual([2, 1]);
}, 120_000);

it.each(['<Error><Code>NoSuchKey</Code></Error>', ''])('takes the 404 "%s" for a finished deletion', async (body) => {
  const { url } = await startMock(({ method }) =>
    method === 'DELETE' ? { status: 404, body } : { body: '<ListBucketResult><Name>web</Name></ListBucketResult>' },
  );
  await expect(
    removeObject(openRequests({ ...s3.service, endpoint: new URL(url) }), 'web', 'a'),
  ).resolves.toBeUndefined();
});
