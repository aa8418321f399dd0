// The seam between the pipeline and what keeps its objects: a folder today, any object store tomorrow.
import type { KeyOptions } from './keys.ts';

/**
 * What an object is made of: bytes in hand; bytes that are only made when they are needed, for small objects that are
 * hardly ever there already; or a stream that is only started when it is needed, for large ones.
 */
export type Body = Uint8Array | (() => Promise<Uint8Array>) | AsyncIterable<Uint8Array>;

/** Both ends are included, as in HTTP, and must be inside the object. */
export interface ByteRange {
  readonly start: number;
  readonly end: number;
}

export interface StoredObject {
  readonly key: string;
  /** In bytes. */
  readonly size: number;
}

/**
 * Keeps objects under keys of `pipeline/store/objects/keys.ts`. Objects never change once they are there, unless they are derived.
 *
 * Every verb rejects with a MinutebookError: `store_unavailable` or `disk_full` when the world is at fault,
 * `bad_args` for a key that is none. A missing object is a normal outcome (`null`), not an error.
 */
export interface Store {
  /** Where it is, in words for people. */
  readonly place: string;
  /** Tells apart the stores that have the same `place` on different servers, whatever address leads to them. */
  identity?(): Promise<string | null>;
  /** That identity when it was opened, or else the server's host. */
  readonly instance?: string;
  /**
   * Writes the object whole and for good, or leaves the one that is there.
   * Of several writers at once, in one process or many, exactly one gets `written`.
   */
  putIfAbsent(key: string, body: Body): Promise<'written' | 'present'>;
  /** Puts a derived object in the place of what is there. A reader gets one of the two, whole. */
  replace(key: string, bytes: Uint8Array): Promise<void>;
  /** The whole object in memory. */
  get(key: string): Promise<Uint8Array | null>;
  /** The object in pieces, for large ones. A range is not verified against the checksum. */
  open(key: string, range?: ByteRange): Promise<AsyncIterable<Uint8Array> | null>;
  stat(key: string): Promise<StoredObject | null>;
  /** All objects whose key begins with `prefix`, in the order of their keys (by UTF-16 code unit). */
  list(prefix: string, options?: KeyOptions): AsyncIterable<StoredObject>;
  /** Deleting what is not there is fine. */
  delete(key: string): Promise<void>;
  /** Adds to the end of an object that one process alone writes: a run log. */
  append(key: string, bytes: Uint8Array): Promise<void>;
  /** Overwrites the lines of a run log that contain `text` with spaces. */
  redact(key: string, text: string): Promise<void>;
  /** The object as a file on this machine, or null when it must be fetched. */
  filePath(key: string): string | null;
}
