// Runs the library calls that read an archive. A host process serves a single archive.

import type { DatabaseSync } from 'node:sqlite';
import PQueue from 'p-queue';
import { openForReading } from '../../../catalogue/database.ts';
import { catalogueFault } from '../../../catalogue/faults.ts';
import { catalogueFileOf, publicCatalogueFile } from '../../../catalogue/location.ts';
import { localBoundary } from '../../../catalogue/protection/local.ts';
import { updateCatalogue } from '../../../catalogue/update.ts';
import { type ChangeFeed, openChangeFeed } from '../../../exports/changes/feed.ts';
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

async function updatedCatalogue(archive: ArchiveInput, isPublic = false): Promise<string> {
  const store = await storeOf(archive);
  const publicStore = isPublic ? await localBoundary(store, archive)() : undefined;
  const full = catalogueFileOf(store, archive.catalogue ?? null);
  const file = isPublic ? publicCatalogueFile(full) : full;
  await updateCatalogue({ store, file, public: publicStore?.checked });
  return file;
}
