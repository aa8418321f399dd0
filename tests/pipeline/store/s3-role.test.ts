// Role credentials. Every source is pointed at a loopback mock, so no test reaches a real metadata service.
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import type { S3Role } from '#pipeline/system/config/services.ts';
import { emptyFolder, removeFolders } from '#tests/exports/exporting.ts';
import { startMock } from '#tests/servers/mock.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.useRealTimers();
  removeFolders();
});

const minute = 60_000;

async function withRole(role: S3Role) {
  const source = { issued: 0, isDown: false };
  const { url } = await startMock(({ url: { pathname }, method }) => {
    if (source.isDown) return { status: 500 };
    if (method === 'PUT' || pathname.endsWith('security-credentials/')) return { body: 'name' };
    source.issued += 1;
    const Expiration = new Date(Date.now() + 60 * minute).toISOString();
    const keys = { AccessKeyId: `key${source.issued}`, SecretAccessKey: 'secret', Expiration };
    if (method === 'GET') return { body: { ...keys, Token: 'token' } };
    const fields = Object.entries({ ...keys, SessionToken: 'token' }).map(([tag, text]) => `<${tag}>${text}</${tag}>`);
    const call = 'AssumeRoleWithWebIdentity';
    return {
      body: `<${call}Response><${call}Result><Credentials>${fields.join('')}</Credentials></${call}Result></${call}Response>`,
    };
  });
  const file = path.join(emptyFolder(), 'token');
  fs.writeFileSync(file, 'identity');
  for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined);
  for (const name of ['EC2_METADATA_SERVICE_ENDPOINT', 'CONTAINER_CREDENTIALS_FULL_URI', 'ENDPOINT_URL_STS']) {
    vi.stubEnv(`AWS_${name}`, url);
    expect(process.env[`AWS_${name}`]).toBe(url);
  }
  for (const name of ['WEB_IDENTITY_TOKEN', 'CONFIG', 'SHARED_CREDENTIALS']) vi.stubEnv(`AWS_${name}_FILE`, file);
  vi.stubEnv('AWS_ROLE_ARN', 'arn:aws:iam::000000000000:role/minutes');
  const s3 = await startMock(() => ({}));
  const service = { endpoint: new URL(s3.url), region: 'us-east-1', role };
  const { client, attempt } = openRequests(service, { idleTimeout: minute, retry: { retries: 0 } });
  const signedWith = async () => {
    await attempt('Looking up', () => client.statObject('minutes', 'a'));
    const { authorization = '', 'x-amz-security-token': token } = s3.requests.at(-1)?.headers ?? {};
    return `${/Credential=(\w+)/.exec(authorization)?.[1]} ${token}`;
  };
  return { source, signedWith };
}

it.each(['instance', 'container', 'web-identity'] as const)('signs with the %s role and renews it', async (role) => {
  const { source, signedWith } = await withRole(role);
  await Promise.all([signedWith(), signedWith()]);
  expect([await signedWith(), source.issued]).toEqual(['key1 token', 1]);
  vi.setSystemTime(Date.now() + 40 * minute);
  expect(await signedWith()).toBe('key2 token');
});

it('keeps valid credentials while their source is down, and names the source once they expire', async () => {
  const { source, signedWith } = await withRole('container');
  await signedWith();
  source.isDown = true;
  vi.setSystemTime(Date.now() + 40 * minute);
  expect(await signedWith()).toBe('key1 token');
  vi.setSystemTime(Date.now() + 40 * minute);
  await expect(signedWith()).rejects.toThrow(/container role's credentials failed/);
});
