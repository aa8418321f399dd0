// Keeps incremental exports acceptable to an index whose strict mapping comes from a release before 0.3.0.

import type { Store } from '../../pipeline/store/objects/store.ts';
import { isNewer } from '../../pipeline/store/records/versions.ts';
import { entriesAfter } from '../changes/journal.ts';
import type { SearchDocument } from '../search/item-document.ts';

export const newFields: ReadonlySet<string> = new Set<keyof SearchDocument>([
  'keywords',
  'mentionedPeople',
  'mentionedOrganizations',
  'mentionedPlaces',
  'path',
  'shelfMark',
  'sourceUrl',
  'transcribedBy',
]);

/** Every export writes the journal, so its first record shows whether such a release can have filled an index. */
export async function mayHaveOlderIndex(store: Store, release = '0.3.0'): Promise<boolean> {
  for await (const { entry } of entriesAfter(store, 0)) return isNewer(release, entry.version ?? '');
  return false;
}
