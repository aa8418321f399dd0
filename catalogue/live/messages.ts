// The messages between a server and its indexer process.
import type { ErrorCode } from '../../schemas/failure.ts';

export interface IndexerSettings {
  /** The store's address. */
  readonly address: string;
  readonly file: string;
  readonly isPublic: boolean;
}

export type IndexerCommand =
  /** Index these documents, and the other meetings of their files. */
  | { readonly kind: 'update'; readonly ids: readonly string[]; readonly sequence: number }
  /** Look for changes made by other processes, unless that was done recently. */
  | { readonly kind: 'poll' };

export type IndexerEvent =
  | { readonly kind: 'progress'; readonly done: number; readonly total: number }
  /** The catalogue has all updates up to `sequence`. */
  | { readonly kind: 'updated'; readonly sequence: number }
  | { readonly kind: 'failed'; readonly code: ErrorCode; readonly message: string };
