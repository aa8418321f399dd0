// A prefix in an S3 bucket as the destination of an output. The store keeps its notes:
//
//   addresses/buckets/<digest of the address>/<revision>.json
import path from 'node:path';
import { readRevision, revise } from '#pipeline/store/objects/revisions.ts';
import { s3AddressOf, withoutBucket } from '#pipeline/store/objects/s3/address.ts';
import { bucketExists, listObjects, removeObject } from '#pipeline/store/objects/s3/bucket.ts';
import { withoutUnusedPath } from '#pipeline/store/objects/s3/endpoint.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { demandS3 } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { digestOf } from '../site/version.ts';
import { type Destination, type OutputNotes, outputNotes } from './destination.ts';
import { refuseWider } from './earlier-export.ts';
import { cacheControl, deleteOldVersions } from './old-versions.ts';

const contentTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.csv': 'text/csv; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.jpg': 'image/jpeg',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.ndjson': 'application/x-ndjson',
  '.parquet': 'application/vnd.apache.parquet',
  '.pdf': 'application/pdf',
  '.xml': 'application/xml',
};

const contentTypeOf = (name: string): string =>
  /^(?:feed\.|feeds\/|searches\/).*xml$/.test(name)
    ? 'application/atom+xml'
    : (contentTypes[path.posix.extname(name)] ?? 'application/octet-stream');

const notesOf = (address: string): string => {
  const { bucket, prefix } = s3AddressOf(address);
  return `addresses/buckets/${digestOf(`${bucket}/${prefix}`)}/`;
};

async function readNotes(store: Store, address: string): Promise<OutputNotes | undefined> {
  const { value } = await readRevision(store, notesOf(address), outputNotes);
  if (value instanceof Error) throw value;
  return value;
}

interface BucketOptions {
  /** Makes the bucket if there is none. */
  readonly create?: boolean;
  /** The address names the output's only object, and not a prefix. */
  readonly isObject?: boolean;
}

/** Throws `bad_args` if there is no such bucket. */
export async function openBucket(store: Store, address: string, options: BucketOptions = {}): Promise<Destination> {
  const { bucket, prefix } = s3AddressOf(options.isObject ? path.posix.dirname(address) : address);
  const service = await withoutUnusedPath(withoutBucket(await demandS3(), address), address);
  const requests = openRequests(service);
  const { client, attempt } = requests;
  if (!(await bucketExists(requests, bucket, prefix))) {
    if (!options.create) throw new MinutebookError('bad_args', `There is no bucket ${bucket}. Create it first.`);
    await attempt(`Creating the bucket ${bucket}`, () => client.makeBucket(bucket, service.region));
  }
  return {
    address: `s3://${bucket}/${prefix}`.slice(0, -1),
    async list(start = options.isObject ? path.posix.basename(address) : '') {
      const objects = await Array.fromAsync(listObjects(requests, bucket, prefix + start));
      return new Map(objects.map(({ key, size }) => [key.slice(prefix.length), size]));
    },
    async put(name, content) {
      const headers = { 'Content-Type': contentTypeOf(name), 'Cache-Control': cacheControl };
      await attempt(`Sending ${name}`, () =>
        typeof content === 'string'
          ? client.fPutObject(bucket, prefix + name, content, headers)
          : client.putObject(bucket, prefix + name, Buffer.from(content), content.length, headers),
      );
    },
    remove: (name) => removeObject(requests, bucket, prefix + name),
    deleteOldVersions: (order) => deleteOldVersions(requests, { bucket, prefix }, order),
    readNotes: () => readNotes(store, address),
    saveNotes: (notes) => revise(store, notesOf(address), outputNotes, () => notes),
    async requireAudience(audience) {
      for (let place = address; !audience.onlyCleared && place.startsWith('s3://'); place = path.posix.dirname(place)) {
        const earlier = await readNotes(store, place);
        if (earlier) refuseWider(place, earlier, audience);
      }
    },
  };
}
