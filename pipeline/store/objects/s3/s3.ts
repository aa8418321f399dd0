// The store on any S3-compatible server.

import type { S3Service } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf, ignoreReadOnly, noConditionalWrites } from '#pipeline/system/system-errors.ts';
import { checkKey } from '../keys.ts';
import type { Store, StoredObject } from '../store.ts';
import { type S3Address, s3AddressOf, withoutBucket } from './address.ts';
import { bucketExists } from './bucket.ts';
import { withoutUnusedPath } from './endpoint.ts';
import { isLogKey, openLogs } from './log.ts';
import { openObjects, probeKey, type S3Objects } from './objects.ts';
import { openRequests, pathNote, type S3Requests } from './requests.ts';

/** Every upload writes these or asks for them, and nothing deletes them. */
const isMarker = (key: string): boolean => key.startsWith('format/') || key === 'arrivals/complete';
/** Milliseconds for which one is remembered, since a bucket may be emptied or restored. */
const markerLifetime = 10_000;

/**
 * Opens the store at `s3://bucket/prefix`, making the bucket if `create` says so.
 *
 * Throws `bad_args` when there is no such bucket, `store_unavailable` when the server cannot be reached or refuses.
 */
export async function openS3Store(address: string, given: S3Service, options: { create: boolean }): Promise<Store> {
  const { bucket, prefix } = s3AddressOf(address);
  const service = await withoutUnusedPath(withoutBucket(given, address), address);
  const requests = openRequests(service);
  await makeBucket(requests, { bucket, prefix }, service, options.create);
  const objects = openObjects(requests, { bucket, prefix });
  let probe: Promise<void> | null = null;
  /** Runs before the first write, so reading works on any server. */
  const probeOnce = (): Promise<void> => {
    probe ??= probeConditionalWrites(objects, service).catch((error: unknown) => {
      probe = null;
      throw error;
    });
    return probe;
  };
  if (options.create)
    await probeOnce().catch((error: unknown) => {
      // Read-only credentials may still open the store.
      if (causeOf(error) !== 'AccessDenied') throw error;
    });
  const logs = openLogs(objects);
  const markers = new Map<string, { readonly found: StoredObject; readonly expires: number }>();
  const stat = async (key: string): Promise<StoredObject | null> => {
    const known = markers.get(key);
    if (known && performance.now() < known.expires) return known.found;
    const found = await backendOf(key).stat(key);
    if (found && isMarker(key)) markers.set(key, { found, expires: performance.now() + markerLifetime });
    return found;
  };
  const backendOf = (key: string) => {
    checkKey(key, { strays: true });
    return isLogKey(key) ? logs : objects;
  };
  return {
    place: `s3://${bucket}/${prefix}`.replace(/\/$/, ''),
    instance: (await objects.stamp(probeKey).catch(() => null)) ?? service.endpoint.host,
    async identity() {
      if ((await objects.stamp(probeKey)) === null) await probeOnce().catch(ignoreReadOnly);
      return objects.stamp(probeKey);
    },
    async putIfAbsent(key, body) {
      checkKey(key);
      await probeOnce();
      return isMarker(key) && (await stat(key)) ? 'present' : objects.putIfAbsent(key, body);
    },
    async replace(key, bytes) {
      checkKey(key);
      await probeOnce();
      return objects.put(key, bytes);
    },
    get: async (key) => backendOf(key).get(key),
    open: async (key, range) => backendOf(key).open(key, range),
    stat,
    list: (start) => (isLogKey(start) || start === '' ? logs : objects).list(start),
    async delete(key) {
      markers.delete(key);
      return backendOf(key).delete(key);
    },
    async append(key, bytes) {
      checkKey(key);
      return logs.append(key, bytes);
    },
    redact: logs.redact,
    filePath: () => null,
  };
}

async function makeBucket(
  requests: S3Requests,
  { bucket, prefix }: S3Address,
  service: S3Service,
  create: boolean,
): Promise<void> {
  const exists = (): Promise<boolean> => bucketExists(requests, bucket, `${prefix}format/`);
  if (await exists()) return;
  if (!create)
    throw new MinutebookError(
      'bad_args',
      `There is no bucket ${bucket}${pathNote(service)}. \`minutebook import\` creates one.`,
    );
  try {
    await requests.attempt(`Creating the bucket ${bucket}`, () => requests.client.makeBucket(bucket, service.region));
  } catch (error) {
    // Another process may have created it first.
    if (!(await exists())) throw error;
  }
}

/** Some servers ignore `If-None-Match: *`. The probe object stays, so later probes take one request. */
async function probeConditionalWrites(objects: S3Objects, { endpoint }: S3Service): Promise<void> {
  const isRefused = async (): Promise<boolean> =>
    (await objects.putIfAbsent(probeKey, Buffer.from('probe'))) === 'present';
  try {
    if ((await isRefused()) || (await isRefused())) return;
  } catch (error) {
    if (causeOf(error) !== 'NotImplemented') throw error;
  }
  throw noConditionalWrites(endpoint.host);
}

function causeOf(error: unknown): string | null {
  return error instanceof MinutebookError ? errnoOf(error.cause) : null;
}
