// Conditional writes, checksummed reads and ordered listings of a bucket.

import { randomUUID } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { type Checksum, checkBytes, checkedPieces, checksumOfKey } from '../checked-pieces.ts';
import { inHand, type Spooled, spool } from '../spool.ts';
import type { Body, ByteRange, StoredObject } from '../store.ts';
import type { S3Address } from './address.ts';
import { listObjects, removeObject, unlessMissing } from './bucket.ts';
import { openObject, responseHeaders } from './download.ts';
import { s3Limits } from './limits.ts';
import type { S3Requests } from './requests.ts';

/** Objects as the bucket has them, before run logs are put together. */
export interface S3Objects {
  putIfAbsent(key: string, body: Body): Promise<'written' | 'present'>;
  /** Writes in the place of what is there. The last writer wins. */
  put(key: string, bytes: Uint8Array): Promise<void>;
  get(key: string): Promise<Uint8Array | null>;
  open(key: string, range?: ByteRange): Promise<AsyncIterable<Uint8Array> | null>;
  stat(key: string): Promise<StoredObject | null>;
  /** Identifies the write that made an object. A copy of the object has another stamp. Null if it is missing. */
  stamp(key: string): Promise<string | null>;
  list(prefix: string): AsyncIterable<StoredObject>;
  delete(key: string): Promise<void>;
}

/** The object on which conditional writes are tested. It is not a valid store key, and listings omit it. */
export const probeKey = '.conditional-write';

/** Header of an object with the SHA-256 of its bytes in hex. */
const digestHeader = 'x-amz-meta-sha256';

/**
 * The same in base64, which the server checks against what it gets. One that answers with it has counted the bytes itself,
 * so the object is there, whole; of others the object is asked for once more.
 */
const checksumHeader = 'x-amz-checksum-sha256';

/** Header that identifies one write, so that its retry knows its own object from a rival's with the same bytes. */
const writeHeader = 'x-amz-meta-write';

/** What servers answer when an object is there already. */
const presentStatus = new Set([304, 409, 412]);

/** AWS says this also when a rival gave up in the middle: then the object is not there, and another try may write it. */
const conflictStatus = 409;

/** XML is left out: a transcription is untrusted, and a browser would run the scripts in it. */
const contentTypes: Readonly<Record<string, string>> = {
  '.json': 'application/json',
  '.ndjson': 'application/x-ndjson',
  '.txt': 'text/plain; charset=utf-8',
  '.pdf': 'application/pdf',
  '.gz': 'application/gzip',
};

/** A numbered piece of a run log has the type of the log. */
const contentTypeOf = (key: string): string =>
  contentTypes[path.posix.extname(key.replace(/\/\d{5}$/, ''))] ?? 'application/octet-stream';

/** The objects of one bucket below one prefix. */
export function openObjects(requests: S3Requests, { bucket, prefix }: S3Address): S3Objects {
  const { client, attempt } = requests;
  const lookUp = <Result>(key: string, request: (name: string) => Promise<Result>): Promise<Result | null> =>
    unlessMissing(requests, bucket, prefix + key, request(prefix + key));
  const head = async (key: string): Promise<IncomingHead | null> => {
    const found = await lookUp(key, (name) => client.statObject(bucket, name).catch(nullIfNotFound));
    if (found === null) return null;
    const { sha256 = null, write = null } = found.metaData;
    return { size: found.size, sha256, write, time: found.lastModified.getTime() };
  };
  // The one internal method of minio in use. `putObject` buffers up to 64 MB, and above that starts a multipart upload,
  // whose completion carries no condition.
  const send = async (key: string, body: Spooled, condition: Record<string, string>): Promise<Sent> => {
    const headers = { ...condition, ...headersOf(body), 'Content-Type': contentTypeOf(key) };
    const signed = client.enableSHA256 ? body.sha256 : '';
    const accepted = [200, ...presentStatus];
    const request = { method: 'PUT', bucketName: bucket, objectName: prefix + key, headers };
    const response = await client.makeRequestStreamAsync(request, body.content(), signed, accepted, '');
    response.resume();
    return { status: response.statusCode ?? 0, digest: response.headers[checksumHeader] };
  };
  const putOnce = async (
    key: string,
    body: Spooled,
    write: string,
    isRetry: boolean,
  ): Promise<'written' | 'present'> => {
    const { status, digest } = await send(key, body, { 'If-None-Match': '*', [writeHeader]: write });
    if (status === conflictStatus && (await head(key)) === null) throw new Error('A concurrent write was aborted.');
    if (presentStatus.has(status)) return isRetry && (await head(key))?.write === write ? 'written' : 'present';
    if (digest !== base64Of(body)) await demandArrived(await head(key), body, key);
    return 'written';
  };
  const fetch = (key: string): Promise<Readable | null> => lookUp(key, (name) => client.getObject(bucket, name));
  return {
    async putIfAbsent(key, body) {
      const what = `Writing ${key}`;
      const spooled = await spooledOf(body, async () => (await attempt(what, () => head(key))) !== null);
      if (spooled === null) return 'present';
      const write = randomUUID();
      let attempts = 0;
      return attempt(what, () => putOnce(key, spooled, write, attempts++ > 0)).finally(spooled.release);
    },
    async put(key, bytes) {
      await attempt(`Writing ${key}`, () => send(key, inHand([bytes]), {}));
    },
    get: (key) => attempt(`Reading ${key}`, async () => gathered(await fetch(key), key)),
    async open(key, range) {
      const download = await openObject(requests, bucket, prefix + key, { range });
      const checksum = download && !range && checksumOf(download.headers, key);
      return checksum ? checkedPieces(download, checksum, key) : download;
    },
    async stat(key) {
      const found = await attempt(`Looking up ${key}`, () => head(key));
      return found && { key, size: found.size };
    },
    async stamp(key) {
      const found = await attempt(`Looking up ${key}`, () => head(key));
      return found && `${found.write} ${found.time}`;
    },
    async *list(wanted) {
      for await (const { key, size } of listObjects(requests, bucket, prefix + wanted))
        if (key !== prefix + probeKey) yield { key: key.slice(prefix.length), size };
    },
    delete: (key) => removeObject(requests, bucket, prefix + key),
  };
}

/** A stream is only begun when the object is not there; to bytes the server's answer says the same without a question. */
async function spooledOf(body: Body, isThere: () => Promise<boolean>): Promise<Spooled | null> {
  if (body instanceof Uint8Array) return inHand([body]);
  if (typeof body === 'function') return inHand([await body()]);
  return (await isThere()) ? null : spool(body, s3Limits.inMemory);
}

interface Sent {
  readonly status: number;
  /** What the server made of the bytes, if it says so. */
  readonly digest: string | string[] | undefined;
}

interface IncomingHead {
  readonly size: number;
  readonly sha256: string | null;
  readonly write: string | null;
  readonly time: number;
}

/** The server compares the bytes it gets with both digests, so half an object can never get its name. */
function headersOf(body: Spooled): Record<string, string | number> {
  return { 'Content-Length': body.size, [checksumHeader]: base64Of(body), [digestHeader]: body.sha256 };
}

function base64Of({ sha256 }: Spooled): string {
  return Buffer.from(sha256, 'hex').toString('base64');
}

/** A written object only counts when the server shows it whole. */
async function demandArrived(head: IncomingHead | null, body: Spooled, key: string): Promise<void> {
  if (head?.size === body.size && head.sha256 === body.sha256) return;
  throw new MinutebookError(
    'store_unavailable',
    `The server accepted ${key}, but reports a different size or checksum.`,
  );
}

/** From the key, the object's metadata or its ETag. Null for a copy by another program whose ETag is not an MD5. */
function checksumOf(headers: IncomingHttpHeaders, key: string): Checksum | null {
  const { [digestHeader]: digest, 'x-amz-server-side-encryption': encryption, etag = '' } = headers;
  const own = checksumOfKey(key) ?? (typeof digest === 'string' ? { algorithm: 'sha256', digest } : null);
  // With KMS encryption, the ETag looks like an MD5 but is not one.
  if (own !== null || String(encryption).startsWith('aws:kms')) return own;
  const md5 = /^"([0-9a-f]{32})"$/.exec(etag)?.[1];
  return md5 === undefined ? null : { algorithm: 'md5', digest: md5 };
}

async function gathered(response: Readable | null, key: string): Promise<Uint8Array | null> {
  if (response === null) return null;
  const checksum = checksumOf(responseHeaders(response), key);
  const pieces: Uint8Array[] = [];
  for await (const piece of response) pieces.push(piece);
  const bytes = new Uint8Array(Buffer.concat(pieces));
  return checksum === null ? bytes : checkBytes(bytes, checksum, key);
}

/** The response to HEAD has no body that could name the error. */
function nullIfNotFound(error: unknown): null {
  if (errnoOf(error) === 'NotFound') return null;
  throw error;
}
