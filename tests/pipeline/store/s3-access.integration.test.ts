// Temporary keys, prefix policies and KMS encryption on MinIO.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import { text } from 'node:stream/consumers';
import { AssumeRoleProvider } from 'minio/dist/esm/AssumeRoleProvider.mjs';
import { beforeAll, expect, it } from 'vitest';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { openS3Store } from '#pipeline/store/objects/s3/s3.ts';
import { fillFolder, minutebook } from '#tests/apps/command.ts';
import { emptyFolder, removeFolders } from '#tests/exports/exporting.ts';
import { type S3Server, startS3 } from '#tests/servers/s3.ts';

let server: S3Server;
beforeAll(async () => {
  server = await startS3('minio');
  await openRequests(server.service).client.makeBucket('shared');
  return async () => {
    await server.kill();
    fs.rmSync(server.folder, { recursive: true, force: true });
    removeFolders();
  };
});

/** The policy in docs/operating.md. */
const policy = JSON.stringify({
  Version: '2012-10-17',
  Statement: [
    {
      Effect: 'Allow',
      Action: ['s3:GetObject', 's3:PutObject', 's3:DeleteObject'],
      Resource: 'arn:aws:s3:::shared/minutes/*',
    },
    {
      Effect: 'Allow',
      Action: 's3:ListBucket',
      Resource: 'arn:aws:s3:::shared',
      Condition: { StringLike: { 's3:prefix': 'minutes/*' } },
    },
  ],
});

it('imports with a session token that is limited to a prefix', async () => {
  const sts = new AssumeRoleProvider({ ...server.service, stsEndpoint: server.service.endpoint.href, policy });
  const { accessKey, secretKey, sessionToken = '' } = await sts.getCredentials();
  const environment = {
    ...server.environment,
    MINUTEBOOK_S3_ACCESS_KEY: accessKey,
    MINUTEBOOK_S3_SECRET_KEY: secretKey,
    MINUTEBOOK_S3_SESSION_TOKEN: sessionToken,
  };
  const folder = emptyFolder();
  await fillFolder(folder, 1);
  const run = (...args: string[]) => minutebook([...args, '--store', 's3://shared/minutes'], folder, environment);
  expect(await run('import', '.')).toMatchObject({ code: 0 });
  expect((await run('doctor')).stdout).toMatch(/good +store .* enforces conditional writes/);
  const keys = { ...server.service, accessKey, secretKey };
  await expect(openS3Store('s3://shared/other', { ...keys, sessionToken }, { create: true })).rejects.toThrow(
    /does not allow/,
  );
  await expect(openS3Store('s3://shared/minutes', keys, { create: true })).rejects.toThrow(/session token/);
});

it('reads a KMS-encrypted copy, whose ETag is not an MD5', async () => {
  const { client } = openRequests(server.service);
  await client.putObject('shared', 'kms/text/a', 'copy', 4, { 'x-amz-server-side-encryption': 'aws:kms' });
  const { etag } = await client.statObject('shared', 'kms/text/a');
  expect(etag).toMatch(/^[0-9a-f]{32}$/);
  expect(etag).not.toBe(hash('md5', 'copy'));
  const store = await openS3Store('s3://shared/kms', server.service, { create: false });
  expect(Buffer.from((await store.get('text/a')) ?? []).toString()).toBe('copy');
  const stream = await store.open('text/a');
  expect(stream && (await text(stream))).toBe('copy');
});
