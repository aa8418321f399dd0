// Digests of all that an output is made from, which tell whether it has to be made again.

import type { Listing } from '#catalogue/inventory.ts';
import { readEdits } from '#catalogue/links/edits/repository.ts';
import { publishedSearches } from '#catalogue/news/published.ts';
import { readPublicEdits } from '#catalogue/protection/typed-text.ts';
import { choicesIn, readVersions } from '#catalogue/versions/repository.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readAnswers } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import { digestOf } from './places.ts';

/** The check lists each document with its record, its answer and its links, which decide its public document. */
export async function publicInputs(store: ProtectedStore): Promise<string> {
  const documents = Object.entries(store.checked).sort(([one], [other]) => (one < other ? -1 : 1));
  // A mask that touches no document can still drop a former address.
  const masks = await Array.fromAsync(store.list('masks/'));
  return digestOf(documents, (await readPublicEdits(store)).edits, masks, await publishedSearches(store));
}

/** For an output that has everything. Without `listing`, it lists the store. */
export async function internalInputs(store: Store, listing?: Listing): Promise<string> {
  const documents = listing ?? [
    await Array.fromAsync(currentRecords(store), ({ key }) => key),
    [...(await readAnswers(store))],
  ];
  return digestOf(documents, await readEdits(store), choicesIn(await readVersions(store)));
}
