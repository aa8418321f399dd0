// Runs the library calls that read an archive. A host process serves a single archive.

import type { DatabaseSync } from 'node:sqlite';
import PQueue from 'p-queue';
import { openForReading } from '../../../catalogue/database.ts';
import { catalogueFault } from '../../../catalogue/faults.ts';
import { catalogueFileOf, publicCatalogueFile } from '../../../catalogue/location.ts';
import { localBoundary } from '../../../catalogue/protection/local.ts';
import { ask } from '../../../catalogue/query/query.ts';
import { search } from '../../../catalogue/search/search.ts';
import { updateCatalogue } from '../../../catalogue/update.ts';
import { type ChangeFeed, openChangeFeed } from '../../../exports/changes/feed.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { CallContext } from '../../../pipeline/processes/protocol.ts';
import { openStore } from '../../../pipeline/store/objects/address.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { findDocument, readRecord } from '../../../pipeline/store/records/repository.ts';
import type { Results } from '../methods.ts';
import { type ArchiveInput, inputs, parseInput } from './inputs.ts';

let opened: Store | null = null;
let feed: ChangeFeed | null = null;

/** SQLite waits for its lock synchronously, so two updates in one process would block each other. */
const catalogueAccess = new PQueue({ concurrency: 1 });

export async function storeOf(archive: ArchiveInput): Promise<Store> {
  opened ??= await openStore(archive.store, { create: false });
  return opened;
}

/** An existing store is opened without writing, because it may be read-only. */
export async function open(input: unknown): Promise<null> {
  const { archive } = parseInput(inputs.open, input);
  try {
    await storeOf(archive);
  } catch (error) {
    if (!(archive.create && error instanceof MinutebookError && error.code === 'bad_args')) throw error;
    await openStore(archive.store, { create: true });
  }
  return null;
}

export async function getRecord(input: unknown): Promise<Results['get']> {
  const { archive, id } = parseInput(inputs.get, input);
  const store = await storeOf(archive);
  const document = await findDocument(store, id);
  return (await readRecord(store, document?.record ?? null))?.record ?? null;
}

export async function listChanges(input: unknown): Promise<Results['changes']> {
  const { archive, options } = parseInput(inputs.changes, input);
  const store = await storeOf(archive);
  feed ??= openChangeFeed(store);
  return feed.since(options.since, options.limit);
}

export async function searchCatalogue(input: unknown): Promise<Results['search']> {
  const { archive, query, options } = parseInput(inputs.search, input);
  const { limit, public: publicOnly, ...filters } = options;
  return readCatalogue(archive, publicOnly === true, (db) => search(db, query, { ...filters, publicOnly }, limit));
}

export function readCatalogue<Result>(
  archive: ArchiveInput,
  isPublic: boolean,
  use: (db: DatabaseSync) => Result,
): Promise<Result> {
  return catalogueAccess.add(async () => {
    const file = await updatedCatalogue(archive, isPublic);
    try {
      using db = openForReading(file);
      return use(db);
    } catch (error) {
      throw catalogueFault(error, file);
    }
  });
}

export async function queryCatalogue(input: unknown, { signal }: CallContext): Promise<Results['query']> {
  const { archive, sql, options } = parseInput(inputs.query, input);
  const { parameters, timeoutSeconds: seconds } = options;
  const file = await catalogueAccess.add(() => updatedCatalogue(archive));
  signal.throwIfAborted();
  const rows: Results['query'] = [];
  let columns: readonly string[] = [];
  for await (const part of ask({ file, sql, parameters, signal, ...(seconds && { seconds }) })) {
    if ('columns' in part) columns = uniqueColumns(part.columns);
    else rows.push(...part.rows.map((row) => Object.fromEntries(columns.map((name, at) => [name, row[at] ?? null]))));
  }
  return rows;
}

function uniqueColumns(columns: readonly string[]): readonly string[] {
  const repeated = columns.find((name, at) => columns.indexOf(name) !== at);
  if (repeated === undefined) return columns;
  throw new MinutebookError(
    'bad_args',
    `The query has two columns named ${JSON.stringify(repeated)}. Rename one with AS.`,
  );
}

async function updatedCatalogue(archive: ArchiveInput, isPublic = false): Promise<string> {
  const store = await storeOf(archive);
  const publicStore = isPublic ? await localBoundary(store, archive)() : undefined;
  const full = catalogueFileOf(store, archive.catalogue ?? null);
  const file = isPublic ? publicCatalogueFile(full) : full;
  await updateCatalogue({ store, file, public: publicStore?.checked });
  return file;
}
