import http from 'node:http';
import { describe, expect, it } from 'vitest';
import { openStore } from '#pipeline/store/objects/address.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { testVendor } from './s3-vendor.ts';

describe('S3 on MinIO', () => testVendor('minio'));

describe('a server that takes a request and never answers', () => {
  it('is given up as store_unavailable', async () => {
    const silent = http.createServer(() => undefined).listen(0, '127.0.0.1');
    await new Promise((resolve) => silent.once('listening', resolve));
    const address = silent.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    const endpoint = new URL(`http://127.0.0.1:${port}`);
    const service = { endpoint, accessKey: 'key', secretKey: 'secret', region: 'us-east-1' };
    const { client, attempt } = openRequests(service, { idleTimeout: 200, retry: { retries: 2, minTimeout: 10 } });
    const asking = attempt('Asking', () => client.bucketExists('minutes'));
    await expect(asking).rejects.toMatchObject({ code: 'store_unavailable' });
    silent.closeAllConnections();
    silent.close();
  });
});

describe('the address of a store on S3', () => {
  it.each(['s3://', 's3://Bucket', 's3://minutes/../other', 's3://minutes//x', 's3://user:secret@host/minutes'])(
    'is not %s',
    async (address) => {
      const environment = { MINUTEBOOK_S3_ENDPOINT: 'http://127.0.0.1:1', MINUTEBOOK_S3_ACCESS_KEY: 'a' };
      Object.assign(process.env, environment, { MINUTEBOOK_S3_SECRET_KEY: 'b' });
      await expect(openStore(address, { create: false })).rejects.toMatchObject({ code: 'bad_args' });
    },
  );
});
