// Copies the folder of a site to a prefix in an S3 bucket. The store remembers which objects there are the site's.
//
//   addresses/buckets/<digest of the address>/<revision>.json
import fs from 'node:fs';
import path from 'node:path';
import PQueue from 'p-queue';
import * as z from 'zod';
import { readRevision, revise } from '#pipeline/store/objects/revisions.ts';
import { s3AddressOf, withoutBucket } from '#pipeline/store/objects/s3/address.ts';
import { bucketExists, listObjects } from '#pipeline/store/objects/s3/bucket.ts';
import { withoutUnusedPath } from '#pipeline/store/objects/s3/endpoint.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { demandS3 } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { PublishReport } from '../options.ts';
import { isSitePath, paths } from '../paths.ts';
import { digestOf } from '../version.ts';
import { writtenFiles } from './site-folder.ts';

/** The digest of each file by its path. It is null while the file is being sent, and after an interruption. */
const sentFiles = z.object({ formatVersion: z.literal(1), files: z.record(z.string(), z.string().nullable()) });

/** Requests at a time. Most files are small, so waiting takes longer than sending. */
const concurrency = 16;

const contentTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.csv': 'text/csv; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.pdf': 'application/pdf',
  '.xml': 'application/xml',
};

const contentTypeOf = (name: string): string =>
  /^(?:feed\.|feeds\/|searches\/).*xml$/.test(name)
    ? 'application/atom+xml'
    : (contentTypes[path.posix.extname(name)] ?? 'application/octet-stream');

export interface SiteBucket {
  /** True if a site has been sent there, even an empty one. */
  readonly hasSite: boolean;
  /** Deletes what the site in this folder no longer has, and then sends what differs. */
  send(root: string, signal: AbortSignal): Promise<PublishReport['files']>;
}

/** Throws `bad_args` if there is no such bucket. */
export async function openSiteBucket(store: Store, address: string): Promise<SiteBucket> {
  const { bucket, prefix } = s3AddressOf(address);
  const requests = openRequests(await withoutUnusedPath(withoutBucket(await demandS3(), address), address));
  const { client, attempt } = requests;
  if (!(await bucketExists(requests, bucket, prefix)))
    throw new MinutebookError('bad_args', `There is no bucket ${bucket}. Create it, and let the public read it.`);
  const notes = `addresses/buckets/${digestOf(`${bucket}/${prefix}`)}/`;
  const readSent = async (): Promise<Map<string, string | null> | undefined> => {
    const { value } = await readRevision(store, notes, sentFiles);
    if (value instanceof Error) throw value;
    return value && new Map(Object.entries(value.files).filter(([name]) => isSitePath(name)));
  };
  const note = (files: Iterable<readonly [string, string | null]>): Promise<void> =>
    revise(store, notes, sentFiles, () => ({ formatVersion: 1 as const, files: Object.fromEntries(files) }));

  async function send(root: string, signal: AbortSignal): Promise<PublishReport['files']> {
    const [wanted, sent] = [writtenFiles(root), (await readSent()) ?? new Map<string, null>()];
    const sizes = new Map<string, number>();
    for await (const { key, size } of listObjects(requests, bucket, prefix)) sizes.set(key.slice(prefix.length), size);
    const current = new Map(wanted.map(([name, , digest]) => [name, digest]));
    const changed = wanted
      .filter(([name, size, digest]) => sent.get(name) !== digest || sizes.get(name) !== size)
      .map(([name]) => name);
    const stale = [...sent.keys()].filter((name) => !current.has(name));
    const foreign = changed.find((name) => sizes.has(name) && !sent.has(name));
    // What is withdrawn goes even then.
    const sendable = foreign === undefined ? changed : changed.filter((name) => sent.has(name) || !sizes.has(name));
    if (foreign !== undefined && sent.size === 0) throw inTheWay(address, foreign);
    if (changed.length + stale.length > 0)
      await note([...sent, ...[...stale, ...sendable].map((name) => [name, null] as const)]);
    await each(stale, signal, (name) => attempt(`Deleting ${name}`, () => client.removeObject(bucket, prefix + name)));
    // No page links to a file that is not there yet.
    const rankOf = (name: string): number => (name === paths.home ? 2 : Number(sizes.has(name)));
    for (const rank of [0, 1, 2])
      await each(
        sendable.filter((name) => rankOf(name) === rank),
        signal,
        async (name) => {
          const bytes = await fs.promises.readFile(path.join(root, name));
          // A cache must ask again, or it would go on showing what was withdrawn.
          const headers = { 'Content-Type': contentTypeOf(name), 'Cache-Control': 'no-cache' };
          await attempt(`Sending ${name}`, () => client.putObject(bucket, prefix + name, bytes, bytes.length, headers));
        },
      );
    if (foreign !== undefined) throw inTheWay(address, foreign);
    if (changed.length + stale.length > 0) await note(current);
    return { written: changed.length, unchanged: current.size - changed.length, deleted: stale.length };
  }
  return { hasSite: (await readSent()) !== undefined, send };
}

const inTheWay = (address: string, name: string): MinutebookError =>
  new MinutebookError(
    'bad_args',
    `${address}/${name} is in the way, and this store did not send it. Delete it, or choose another --out.`,
  );

/** After a failure it starts no more, and waits for those under way. */
async function each(
  names: readonly string[],
  signal: AbortSignal,
  work: (name: string) => Promise<void>,
): Promise<void> {
  const queue = new PQueue({ concurrency });
  try {
    await queue.addAll(
      names.map((name) => async () => {
        signal.throwIfAborted();
        await work(name);
      }),
    );
  } finally {
    queue.clear();
    await queue.onIdle();
  }
}
