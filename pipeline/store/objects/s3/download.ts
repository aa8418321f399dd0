// Streams an object, and continues where a connection broke off, as it does when the reader pauses for too long.
import { type IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import type { ByteRange } from '../store.ts';
import { unlessMissing } from './bucket.ts';
import type { S3Requests } from './requests.ts';

interface Download extends AsyncIterable<Uint8Array> {
  readonly headers: IncomingHttpHeaders;
}

interface Selection {
  readonly range?: ByteRange | undefined;
  readonly versionId?: string | undefined;
}

/** The key may not read versions, or the server has none. Then the current object is the best there is. */
const withoutVersions = new Set(['AccessDenied', 'InvalidArgument', 'NotImplemented']);

/** Null if the object is missing. The stream rejects with `store_unavailable` if it cannot be continued. */
export async function openObject(
  requests: S3Requests,
  bucket: string,
  key: string,
  { range, versionId }: Selection = {},
): Promise<Download | null> {
  const what = `Reading s3://${bucket}/${key}`;
  const get = (start: number, version?: { versionId: string }): Promise<Readable> =>
    requests.client.getPartialObject(bucket, key, start, range ? range.end - start + 1 : 0, version).catch((error) => {
      if (version && withoutVersions.has(errnoOf(error) ?? '')) return get(start);
      throw error;
    });
  const openAt = (offset: number): Promise<Readable | null> =>
    requests.attempt(what, () =>
      unlessMissing(requests, bucket, key, get((range?.start ?? 0) + offset, versionId ? { versionId } : undefined)),
    );
  const first = await openAt(0);
  return first && { headers: responseHeaders(first), [Symbol.asyncIterator]: () => resumed(first, openAt, what) };
}

async function* resumed(
  first: Readable,
  openAt: (offset: number) => Promise<Readable | null>,
  what: string,
): AsyncGenerator<Uint8Array> {
  const { etag, 'content-length': size } = responseHeaders(first);
  let offset = 0;
  let lastBreak = -1;
  for (let response: Readable | null = first; response !== null; response = await openAt(offset)) {
    const headers = responseHeaders(response);
    try {
      // The object has been replaced, or the server ignores ranges.
      if (headers.etag !== etag || (offset > 0 && !headers['content-range'])) break;
      const pieces = response[Symbol.asyncIterator]();
      for (;;) {
        const next = await pieces.next().catch(() => null);
        if (next === null) break;
        if (next.done) return;
        offset += next.value.length;
        yield next.value;
      }
    } finally {
      response.destroy();
    }
    if (offset === Number(size)) return;
    if (offset === lastBreak) break;
    lastBreak = offset;
  }
  throw new MinutebookError('store_unavailable', `${what} broke off.`);
}

export function responseHeaders(response: Readable): IncomingHttpHeaders {
  if (!(response instanceof IncomingMessage)) throw new TypeError('The S3 client returned no response headers.');
  return response.headers;
}
