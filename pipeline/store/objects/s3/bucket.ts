// Lists and looks up objects without any permission on the bucket as a whole, so that keys limited to a prefix work.
import type { BucketItem } from 'minio';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import type { StoredObject } from '../store.ts';
import type { S3Requests } from './requests.ts';

export interface ListedObject extends StoredObject {
  /** Changes with its content. */
  readonly etag: string | undefined;
}

/** Objects per retried step of a listing: one page of S3. */
const pageSize = 1_000;

/** All objects under a prefix, in key order. After a transient error the listing resumes at the last key. */
export async function* listObjects(
  { client, attempt }: S3Requests,
  bucket: string,
  prefix: string,
): AsyncGenerator<ListedObject> {
  let listing: AsyncIterator<BucketItem> | null = null;
  let after = '';
  const nextPage = async (): Promise<ListedObject[]> => {
    const items = listing ?? client.listObjectsV2(bucket, prefix, true, after)[Symbol.asyncIterator]();
    listing = null;
    const page: ListedObject[] = [];
    while (page.length < pageSize) {
      const { done, value } = await items.next();
      if (done) return page;
      page.push({ key: String(value.name), size: value.size, etag: value.etag });
    }
    listing = items;
    return page;
  };
  do {
    const page = await attempt(`Listing s3://${bucket}/${prefix}`, nextPage);
    after = page.at(-1)?.key ?? after;
    yield* page;
  } while (listing !== null);
}

/** Falls back to listing `prefix`, because HeadBucket needs permission for the whole bucket and its errors name no cause. */
export async function bucketExists(requests: S3Requests, bucket: string, prefix: string): Promise<boolean> {
  // A listing alone is not enough: older MinIO lists a missing bucket as empty.
  const exists = await requests.client.bucketExists(bucket).catch(() => null);
  if (exists !== null) return exists;
  try {
    await listObjects(requests, bucket, prefix).next();
    return true;
  } catch (error) {
    if (error instanceof MinutebookError && errnoOf(error.cause) === 'NoSuchBucket') return false;
    throw error;
  }
}

/** Deleting what is not there is fine, although Google Cloud Storage answers 404. */
export const removeObject = (requests: S3Requests, bucket: string, key: string, versionId?: string): Promise<void> =>
  requests.attempt(`Deleting ${key}`, () =>
    requests.client.removeObject(bucket, key, versionId ? { versionId } : {}).catch(async (error: unknown) => {
      const code = errnoOf(error);
      if (code === 'NoSuchKey' || code === 'NoSuchVersion') return;
      // A 404 without a code may be a proxy's.
      if (code !== 'NotFound' || (await listObjects(requests, bucket, key).next()).value?.key === key) throw error;
    }),
  );

/** The result of a request for an object, or null if S3 says that it is missing. A proxy's own 404 is an error. */
export async function unlessMissing<Result>(
  requests: S3Requests,
  bucket: string,
  key: string,
  request: Promise<Result>,
): Promise<Result | null> {
  try {
    return await request;
  } catch (error) {
    const code = errnoOf(error);
    if (code === 'NoSuchKey' || code === 'NoSuchVersion') return null;
    // Without permission to list the whole bucket, a missing object can give 403 instead of 404.
    if (code === 'AccessDenied' && (await listObjects(requests, bucket, key).next()).value?.key !== key) return null;
    throw error;
  }
}
