// Digests of all that an output is made from, which tell whether it has to be made again.
import { readEdits } from '../../catalogue/links/edits/repository.ts';
import { publishedSearches } from '../../catalogue/news/published.ts';
import { readPublicEdits } from '../../catalogue/protection/typed-text.ts';
import type { ProtectedStore } from '../../pipeline/public/protected-store.ts';
import { readAnswers } from '../../pipeline/store/edits/publication-answers.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import { currentRecords } from '../../pipeline/store/records/repository.ts';
import { digestOf } from './places.ts';

/** Other objects that public output depends on. A change to one gives it another key or size. */
const changeablePrefixes = ['links/', 'masks/'];

/** The check lists each document with its record, its answer and its links, which decide its public document. */
export async function publicInputs(store: ProtectedStore): Promise<string> {
  const documents = Object.entries(store.checked).sort(([one], [other]) => (one < other ? -1 : 1));
  const objects = await Array.fromAsync(changeablePrefixes, (prefix) => Array.fromAsync(store.list(prefix)));
  return digestOf(documents, (await readPublicEdits(store)).edits, objects, await publishedSearches(store));
}

/** For an output that has everything. */
export async function internalInputs(store: Store): Promise<string> {
  const records = await Array.fromAsync(currentRecords(store), ({ key }) => key);
  return digestOf(records, await readEdits(store), [...(await readAnswers(store))]);
}
