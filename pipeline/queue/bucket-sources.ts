// Lists the PDFs, scans and ZIP files below `s3://bucket/prefix` as streams.
import { buffer } from 'node:stream/consumers';
import * as z from 'zod';
import { demandS3 } from '../config/services.ts';
import { MinutebookError } from '../errors.ts';
import { headBytes, kindByName, kindOf } from '../sources/file-kind.ts';
import { pathSegments, type Skipped } from '../sources/source.ts';
import { openRequests, unlessMissing } from '../store/s3-requests.ts';
import type { Streamed } from './arrivals.ts';

type BucketFind = { readonly source: Streamed } | { readonly skipped: Skipped };

const scheme = 's3://';

const page = z.object({
  objects: z.array(z.object({ name: z.string(), size: z.coerce.number() })).default([]),
  isTruncated: z.boolean().default(false),
  nextContinuationToken: z.string().default(''),
});

/** In key order. Keys below `except` are left out, because a store holds PDFs of its own. */
export async function* eachInBucket(address: string, except: string): AsyncIterable<BucketFind> {
  const [bucket = '', ...rest] = address.slice(scheme.length).split('/');
  const prefix = rest.join('/');
  const requests = openRequests(await demandS3());
  const { client, attempt } = requests;
  if (!(await attempt(`Looking for the bucket ${bucket}`, () => client.bucketExists(bucket))))
    throw new MinutebookError('bad_args', `There is no bucket ${bucket}.`);
  let token = '';
  do {
    const from = token;
    const listed = page.parse(
      await attempt(`Listing ${address}`, () => client.listObjectsV2Query(bucket, prefix, from, '', 1_000, '')),
    );
    for (const object of listed.objects) {
      const isInStore = `${scheme}${bucket}/${object.name}`.startsWith(`${except}/`);
      if (!isInStore && !object.name.endsWith('/')) yield findOf(requests, bucket, prefix, object);
    }
    token = listed.isTruncated ? listed.nextContinuationToken : '';
  } while (token !== '');
}

async function findOf(
  { client, attempt }: ReturnType<typeof openRequests>,
  bucket: string,
  prefix: string,
  { name: key, size }: { name: string; size: number },
): Promise<BucketFind> {
  const path = `${scheme}${bucket}/${key}`;
  const readHead = (): Promise<Buffer | null> =>
    unlessMissing(client.getPartialObject(bucket, key, 0, Math.min(size, headBytes)).then(buffer));
  const head = kindByName(key) === null && size > 0 ? await attempt(`Reading ${path}`, readHead) : null;
  if (kindOf(key, head ?? Buffer.alloc(0)) === null) return { skipped: { path, reason: 'not a PDF by its name' } };
  const open = async (): Promise<AsyncIterable<Uint8Array>> => {
    const found = await attempt(`Reading ${path}`, () => unlessMissing(client.getObject(bucket, key)));
    if (found !== null) return found;
    throw new MinutebookError('bad_args', 'The server lists this object but does not return it.');
  };
  const folderLength = key[prefix.length] === '/' ? prefix.length : prefix.lastIndexOf('/') + 1;
  return { source: { path, relative: pathSegments(key.slice(folderLength)).join('/'), open } };
}
