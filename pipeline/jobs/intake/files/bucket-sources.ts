// Lists the PDFs, scans, Word files and ZIP files below `s3://bucket/prefix` as streams.

import { buffer } from 'node:stream/consumers';
import { headBytes, isWordName, kindByName, kindOf } from '#pipeline/readers/formats/file-kind.ts';
import { pathSegments, type Skipped } from '#pipeline/readers/formats/source.ts';
import { withoutBucket } from '#pipeline/store/objects/s3/address.ts';
import { bucketExists, type ListedObject, listObjects, unlessMissing } from '#pipeline/store/objects/s3/bucket.ts';
import { openObject } from '#pipeline/store/objects/s3/download.ts';
import { withoutUnusedPath } from '#pipeline/store/objects/s3/endpoint.ts';
import { openRequests, type S3Requests } from '#pipeline/store/objects/s3/requests.ts';
import { demandS3 } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { StreamedFile } from './input-files.ts';

type BucketFind = ({ readonly source: StreamedFile } & Omit<ListedObject, 'key'>) | { readonly skipped: Skipped };

const scheme = 's3://';

/** In key order. Keys below `except` are left out, because a store holds PDFs of its own. */
export async function* eachInBucket(address: string, except: string): AsyncIterable<BucketFind> {
  const [bucket = '', ...rest] = address.slice(scheme.length).split('/');
  const prefix = rest.join('/');
  const requests = openRequests(await withoutUnusedPath(withoutBucket(await demandS3(), address, except), address));
  if (!(await bucketExists(requests, bucket, prefix)))
    throw new MinutebookError('bad_args', `There is no bucket ${bucket}.`);
  for await (const object of listObjects(requests, bucket, prefix)) {
    const isInStore = `${scheme}${bucket}/${object.key}`.startsWith(`${except}/`);
    if (!isInStore && !object.key.endsWith('/')) yield findOf(requests, bucket, prefix, object);
  }
}

async function findOf(
  requests: S3Requests,
  bucket: string,
  prefix: string,
  { key, size, etag }: ListedObject,
): Promise<BucketFind> {
  const path = `${scheme}${bucket}/${key}`;
  const readHead = (): Promise<Buffer | null> =>
    unlessMissing(
      requests,
      bucket,
      key,
      requests.client.getPartialObject(bucket, key, 0, Math.min(size, headBytes)).then(buffer),
    );
  // Word keeps a file named `~$…` beside one that is open.
  const word =
    isWordName(key) && !/(?:^|\/)(?:~\$|\.)[^/]{0,1024}$/.test(key) && ({ mayBeText: true, isOptional: true } as const);
  const head =
    !word && kindByName(key) === null && size > 0 ? await requests.attempt(`Reading ${path}`, readHead) : null;
  if (!word && kindOf(key, head ?? Buffer.alloc(0)) === null)
    return { skipped: { path, reason: 'not a PDF by its name' } };
  const open = async (): Promise<AsyncIterable<Uint8Array>> => {
    const found = await openObject(requests, bucket, key);
    if (found !== null) return found;
    throw new MinutebookError('bad_args', 'The server lists this object but does not return it.');
  };
  const folderLength = key[prefix.length] === '/' ? prefix.length : prefix.lastIndexOf('/') + 1;
  return { source: { path, relative: pathSegments(key.slice(folderLength)).join('/'), open, ...word }, size, etag };
}
