// Digests of all that an output is made from, which tell whether it has to be made again.

import fs from 'node:fs';
import type { Listing } from '#catalogue/inventory.ts';
import { readEdits } from '#catalogue/links/edits/repository.ts';
import { publishedSearches } from '#catalogue/news/published.ts';
import { readPublicEdits } from '#catalogue/protection/typed-text.ts';
import { choicesIn, readVersions } from '#catalogue/versions/repository.ts';
import { siteVersion } from '#exports/site/version.ts';
import type { Checked, ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readAnswers } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { intakeGaps } from '#pipeline/store/records/deliveries.ts';
import { listDocuments } from '#pipeline/store/records/repository.ts';
import type { Place } from '#schemas/updates.ts';
import { digestOf } from './places.ts';

/** `inputs` is the digest of those in the store. */
export function stampOf({ options, logo }: Pick<Place, 'options' | 'logo'>, inputs: string): string {
  const logoTime = typeof options.logo === 'string' && fs.statSync(options.logo, { throwIfNoEntry: false })?.mtimeMs;
  return digestOf(siteVersion, options, logo, logoTime, inputs);
}

/** The check lists each document with its record, its answer and its links, which decide its public document. */
export async function publicInputs(store: ProtectedStore): Promise<string> {
  const documents = Object.entries(store.checked).sort(([one], [other]) => (one < other ? -1 : 1));
  return digestOf(documents, await typedInputs(store), await intakeGaps(store));
}

/** Changes if an output that was made after the `earlier` check may show what is hidden now. A new document does not count. */
export async function hidingInputs(store: ProtectedStore, earlier: Checked): Promise<string> {
  const documents = Object.entries(earlier).map(([id, then]) => {
    const { version, hold, answer, awaits } = (then.version && store.checked[id]) || {};
    return [version, hold, answer, awaits];
  });
  return digestOf(documents, await typedInputs(store));
}

/** A mask that touches no document can still drop a former address. */
const typedInputs = async (store: ProtectedStore): Promise<unknown> => [
  (await readPublicEdits(store)).edits,
  await Array.fromAsync(store.list('masks/')),
  await publishedSearches(store),
];

/** For an output that has everything. Without `listing`, it lists the store. */
export async function internalInputs(store: Store, listing?: Listing): Promise<string> {
  const documents = listing ?? [
    await Array.fromAsync(listDocuments(store), ({ id, record, failure }) => (record ?? failure)?.key ?? id),
    [...(await readAnswers(store))],
  ];
  return digestOf(documents, await readEdits(store), choicesIn(await readVersions(store)), await intakeGaps(store));
}
