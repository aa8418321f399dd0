// Keeps an endpoint working whose path the server does not use. Earlier releases ignored the path.
import type { S3Service } from '#pipeline/system/config/services.ts';
import { listObjects } from './bucket.ts';
import { s3Limits } from './limits.ts';
import { openRequests } from './requests.ts';

/** Drops the path if the server has objects in the bucket without it. `address` is an `s3://` address. */
export async function withoutUnusedPath(service: S3Service, address: string): Promise<S3Service> {
  if (service.endpoint.pathname === '/') return service;
  const [bucket = '', ...prefix] = address.split('/').slice(2);
  const plain = { ...service, endpoint: new URL('/', service.endpoint) };
  const requests = openRequests(plain, { ...s3Limits, retry: { retries: 0 } });
  const first = await listObjects(requests, bucket, prefix.join('/'))
    .next()
    .catch(() => undefined);
  return first?.value ? plain : service;
}
