// A query with its arguments, in a form that a server can send to another process.
import type { DatabaseSync } from 'node:sqlite';

export type Query = (db: DatabaseSync, ...input: never[]) => unknown;

/** It can be given to any `ReadCatalogue`. */
export interface Portable<Result> {
  (db: DatabaseSync): Result;
  readonly query: Query;
  readonly input: readonly unknown[];
}

/** The result must depend only on the catalogue and the input. `live/slow-queries.ts` lists those that are sent. */
export function portable<Input extends unknown[], Result>(
  query: (db: DatabaseSync, ...input: Input) => Result,
  ...input: Input
): Portable<Result> {
  return Object.assign((db: DatabaseSync) => query(db, ...input), { query: query as unknown as Query, input });
}

export function isPortable<Result>(use: (db: DatabaseSync) => Result): use is Portable<Result> {
  return 'query' in use;
}
