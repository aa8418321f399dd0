// Runs the library calls that read an archive. A host process serves a single archive.

import { type ChangeFeed, openChangeFeed } from '../../../exports/changes/feed.ts';
import { openStore } from '../../../pipeline/store/objects/address.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { findDocument, readRecord } from '../../../pipeline/store/records/repository.ts';
import type { Results } from '../methods.ts';
import { type ArchiveInput, inputs, parseInput } from './inputs.ts';

let opened: Store | null = null;
let feed: ChangeFeed | null = null;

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
