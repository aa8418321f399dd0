// Identifies a file by the hash of its bytes, and keeps exactly those bytes in the store.

import { createHash } from 'node:crypto';
import { open } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';

/** A PDF whose bytes are known. The identity is the hash; the name is a label, without folders. */
export interface Original {
  /** Where its bytes can be read on this machine. */
  readonly path: string;
  readonly name: string;
  /** Its path within the imported folder or ZIP file, if that is more than the name. */
  readonly relative?: string;
  readonly sha256: string;
  /** In bytes. */
  readonly size: number;
  /** True if the bytes are only in the store. They are downloaded to `path` when a stage needs them. */
  readonly stored?: boolean;
}

/** The hash and size of a file, streamed. Throws `bad_args` when it cannot be opened, `limit` above `maxBytes`. */
export async function identify(path: string, name: string, maxBytes: number): Promise<Original> {
  const hash = createHash('sha256');
  let size = 0;
  for await (const piece of piecesOf(path)) {
    size += piece.length;
    if (size > maxBytes)
      throw new MinutebookError('limit', `The file is larger than fileBytes = ${maxBytes.toLocaleString('en')}.`);
    hash.update(piece);
  }
  return { path, name, sha256: hash.digest('hex'), size };
}

export function storedOriginal(store: Store, id: string): Pick<Original, 'path' | 'sha256' | 'stored'> {
  const key = keys.original(id);
  return { path: store.filePath(key) ?? `${store.place}/${key}`, sha256: id, stored: true };
}

/** Up to this size, sending a file to a bucket is cheaper than first asking whether it is there. */
const smallBytes = 2 ** 19;

/** Puts the bytes of a file in the store under the hash they were identified by, unless they are there. */
export function keepOriginal(store: Store, original: Original): Promise<'written' | 'present'> {
  const pieces = unchangedPieces(original);
  return store.putIfAbsent(keys.original(original.sha256), original.size > smallBytes ? pieces : () => buffer(pieces));
}

/** Reads a stored original to its end: are its bytes there, and those of its name? */
export async function isIntact(store: Store, id: string): Promise<boolean> {
  const hash = createHash('sha256');
  try {
    const pieces = await store.open(keys.original(id));
    if (pieces === null) return false;
    for await (const piece of pieces) hash.update(piece);
  } catch (error) {
    if (error instanceof MinutebookError && error.code === 'store_corrupt') return false;
    throw error;
  }
  return hash.digest('hex') === id;
}

/** The bytes of a file, which must still be those that it was hashed with when the last of them is written. */
async function* unchangedPieces({ path, sha256 }: Original): AsyncIterable<Uint8Array> {
  const hash = createHash('sha256');
  for await (const piece of piecesOf(path)) {
    hash.update(piece);
    yield Buffer.from(piece);
  }
  if (hash.digest('hex') !== sha256) throw new MinutebookError('bad_args', 'The file changed while it was being read.');
}

const pieceBytes = 2 ** 18;

/** Each piece overwrites the one before. The discarded buffers of a stream would take 40 MB. */
async function* piecesOf(path: string): AsyncIterable<Uint8Array> {
  try {
    await using file = await open(path);
    const buffer = Buffer.allocUnsafe(pieceBytes);
    for (let read = await file.read(buffer); read.bytesRead > 0; read = await file.read(buffer))
      yield buffer.subarray(0, read.bytesRead);
  } catch (error) {
    const errno = errnoOf(error);
    if (errno === null) throw error;
    throw new MinutebookError('bad_args', `The file cannot be read (${errno}).`, { cause: error });
  }
}
