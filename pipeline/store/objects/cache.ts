// Caches reproducible values in the store as compressed JSON. A damaged entry is a cache miss.
import { buffer, text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { constants, createGunzip, createGzip } from 'node:zlib';
import type * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Store } from './store.ts';

/**
 * A value as compressed JSON, the same bytes on every machine. Fastest level: page models shrink to a tenth at any
 * level, and they are written once per document. Compression is lazy, so with the null store it
 * costs nothing.
 */
export function gzipped(content: object): () => Promise<Uint8Array> {
  return async () => {
    const bytes = await pipeline(jsonPieces(content), createGzip({ level: constants.Z_BEST_SPEED }), buffer);
    bytes[gzipSystemByte] = gzipUnknownSystem;
    return bytes;
  };
}

/** Characters compressed at a time. Most documents are one piece; the JSON of a volume has 100 million. */
const pieceLength = 1_000_000;

/** `JSON.stringify` in pieces, which end between the elements of top-level arrays. */
function* jsonPieces(content: object): Iterable<string> {
  let piece = '{';
  const entries = Object.entries(content).filter(([, value]) => value !== undefined);
  for (const [index, [key, value]] of entries.entries()) {
    piece += `${index > 0 ? ',' : ''}${JSON.stringify(key)}:`;
    if (!Array.isArray(value)) {
      piece += JSON.stringify(value);
      continue;
    }
    piece += '[';
    for (const [at, element] of value.entries()) {
      piece += `${at > 0 ? ',' : ''}${JSON.stringify(element)}`;
      if (piece.length < pieceLength) continue;
      yield piece;
      piece = '';
    }
    piece += ']';
  }
  yield `${piece}}`;
}

/** RFC 1952: byte 9 names the operating system; 255 is "unknown", so that every machine writes the same bytes. */
const gzipSystemByte = 9;
const gzipUnknownSystem = 255;

/** Bytes inflated at a time. Each chunk is decoded and dropped, so a volume's JSON is never held as bytes too. */
const chunkSize = 65_536;

/**
 * The cached value, or null. An unusable entry is logged and deleted so that it can be written again.
 * Rejects only with a transient error.
 */
export async function readCache<Content>(
  key: string,
  schema: z.ZodType<Content>,
  { store, note }: { readonly store: Store; note(sentence: string): void },
): Promise<Content | null> {
  try {
    const bytes = await store.get(key);
    return bytes && schema.parse(JSON.parse(await pipeline([bytes], createGunzip({ chunkSize }), text)));
  } catch (error) {
    if (error instanceof MinutebookError && error.code !== 'store_corrupt') throw error;
    note(`${key.split('/')[0]}: a cache entry was unusable and was rebuilt (${briefly(error)}).`);
    await store.delete(key);
    return null;
  }
}

/** In characters: a schema error may list every page. */
const longestReason = 200;

function briefly(error: unknown): string {
  return String(error).slice(0, longestReason);
}
