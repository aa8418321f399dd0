// Loads what the first update of a process would: the word lists of a document's language, and the analysis of names.
import { sourcesOf } from '../changes.ts';
import { rowsOf } from '../document-source.ts';
import { fileMeetings } from '../links/edits/bodies.ts';
import { readSignatures } from '../links/signature.ts';
import { languageOf } from '../search/search-index.ts';
import { indexedWords } from '../search/variants.ts';
import type { UpdateOptions } from '../update.ts';
import { readSnapshot } from './snapshot.ts';

/** It writes nothing. */
export async function warmUp({ store, file }: Pick<UpdateOptions, 'store' | 'file'>, document: string): Promise<void> {
  const { inventory, edits } = await sourcesOf(store, [document]);
  const inputs = inventory.get(document);
  if (inputs === undefined) return;
  const { record, text } = await rowsOf(store, inputs);
  indexedWords(text ?? '', languageOf(record?.language));
  await readSnapshot(file, false, (db) => {
    fileMeetings(readSignatures(db), edits);
  });
}
