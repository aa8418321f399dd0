// Stores a run log as numbered objects, because S3 cannot append.
//
//   runs/20250101T000000Z-abcdef.ndjson/00001     full: never touched again
//   runs/20250101T000000Z-abcdef.ndjson/00002     written anew with every line until it is full
//
// A line is safe when `append` resolves, and what a killed process leaves behind is always whole.
import { blankLines } from '../redaction.ts';
import type { ByteRange, StoredObject } from '../store.ts';
import { s3Limits } from './limits.ts';
import type { S3Objects } from './objects.ts';

export interface S3Logs {
  append(key: string, bytes: Uint8Array): Promise<void>;
  redact(key: string, text: string): Promise<void>;
  /** All lines, or null if there is no such log. */
  get(key: string): Promise<Uint8Array | null>;
  open(key: string, range?: ByteRange): Promise<AsyncIterable<Uint8Array> | null>;
  stat(key: string): Promise<StoredObject | null>;
  list(prefix: string): AsyncIterable<StoredObject>;
  delete(key: string): Promise<void>;
}

/** Only run logs are added to. */
const logPrefix = 'runs/';

/** Digits of the number of a piece: a hundred thousand pieces are 6 GB. */
const digits = 5;

/** The part of a key that says which log a piece belongs to. */
const pieceKey = /^(runs\/[^/]{1,200})\/\d{5}$/;

export function isLogKey(key: string): boolean {
  return key.startsWith(logPrefix);
}

interface Tail {
  readonly number: number;
  readonly bytes: Uint8Array;
}

export function openLogs(objects: S3Objects): S3Logs {
  const tails = new Map<string, Tail>();
  let last: Promise<void> = Promise.resolve();
  const pieces = (key: string): AsyncIterable<StoredObject> => objects.list(`${key}/`);
  const tailOf = async (key: string): Promise<Tail> =>
    tails.get(key) ?? { number: 1 + (await Array.fromAsync(pieces(key))).length, bytes: new Uint8Array() };
  const add = async (key: string, bytes: Uint8Array): Promise<void> => {
    const { number, bytes: before } = await tailOf(key);
    const joined = Buffer.concat([before, bytes]);
    await objects.put(`${key}/${String(number).padStart(digits, '0')}`, joined);
    const isFull = joined.length >= s3Limits.logPiece;
    tails.set(key, isFull ? { number: number + 1, bytes: new Uint8Array() } : { number, bytes: joined });
  };
  const redact = async (key: string, text: string): Promise<void> => {
    // The next line starts a new piece, rather than writing the old lines again.
    tails.delete(key);
    const found = await Array.fromAsync(pieces(key), (piece) => piece.key);
    for (const piece of found.length === 0 ? [key] : found) {
      const blanked = blankLines((await objects.get(piece)) ?? new Uint8Array(), text);
      if (blanked) await objects.put(piece, blanked);
    }
  };
  /** One write at a time. A failed one is reported to its caller and does not block the next. */
  const inTurn = (write: () => Promise<void>): Promise<void> => {
    const written = last.then(write);
    last = written.catch(() => undefined);
    return written;
  };
  return {
    append: (key, bytes) => inTurn(() => add(key, bytes)),
    redact: (key, text) => inTurn(() => redact(key, text)),
    async get(key) {
      const found = await Array.fromAsync(pieces(key), (piece) => objects.get(piece.key));
      return found.length === 0 ? objects.get(key) : Buffer.concat(found.flatMap((bytes) => bytes ?? []));
    },
    async open(key, range) {
      const found = await Array.fromAsync(pieces(key));
      return found.length === 0 ? objects.open(key, range) : concatenated(objects, found, range);
    },
    async stat(key) {
      const [log] = await Array.fromAsync(joined(pieces(key)));
      return log ?? objects.stat(key);
    },
    list: (prefix) => joined(objects.list(prefix)),
    async delete(key) {
      for await (const piece of pieces(key)) await objects.delete(piece.key);
      await objects.delete(key);
    },
  };
}

async function* concatenated(
  objects: S3Objects,
  pieces: readonly StoredObject[],
  range?: ByteRange,
): AsyncIterable<Uint8Array> {
  const { start = 0, end = Number.POSITIVE_INFINITY } = range ?? {};
  let offset = 0;
  for (const { key, size } of pieces) {
    if (offset + size > start && offset <= end)
      yield ((await objects.get(key)) ?? new Uint8Array()).subarray(Math.max(0, start - offset), end + 1 - offset);
    offset += size;
  }
}

/** Pieces of a log follow each other in a listing; they are told as the one object they are. */
async function* joined(listed: AsyncIterable<StoredObject>): AsyncIterable<StoredObject> {
  const open: StoredObject[] = [];
  for await (const object of listed) {
    const key = pieceKey.exec(object.key)?.[1] ?? object.key;
    const before = open.pop();
    if (before !== undefined && before.key !== key) yield before;
    open.push({ key, size: object.size + (before?.key === key ? before.size : 0) });
  }
  yield* open;
}
