// Keeps exports acceptable to an index whose strict mapping comes from an earlier release.

import type { Store } from '../../pipeline/store/objects/store.ts';
import { isNewer } from '../../pipeline/store/records/versions.ts';
import { entriesAfter } from '../changes/journal.ts';
import type { SearchDocument } from '../search/item-document.ts';

type Field = keyof SearchDocument;

/** Only incremental exports of items leave these out. */
const addedIn03: readonly Field[] = [
  'keywords',
  'mentionedPeople',
  'mentionedOrganizations',
  'mentionedPlaces',
  'path',
  'shelfMark',
  'sourceUrl',
  'transcribedBy',
];

/** Complete exports leave these out too, because a new template does not change an index that exists. */
const addedIn015: readonly Field[] = ['meetings', 'meetingItems', 'uncertainOutcomes'];

const addedIn016: readonly Field[] = [
  'decisionKinds',
  'organizationName',
  'bodyName',
  'bodyId',
  'bodyIds',
  'superseded',
  'dateNumber',
];

const addedIn017: readonly Field[] = [
  'kindOutcomes',
  'topics',
  'topicOutcomes',
  'payees',
  'payeeIds',
  'sums',
  'currencies',
  'expenditure',
];

/** Every export writes the journal, so its first record shows which releases can have filled an index. */
export async function fieldsThatMayBeRefused(store: Store, isItemUpdate: boolean): Promise<Field[]> {
  for await (const { entry } of entriesAfter(store, 0)) {
    const isBefore = (release: string): boolean => isNewer(release, entry.version ?? '');
    return [
      ...(isItemUpdate && isBefore('0.3.0') ? addedIn03 : []),
      ...(isBefore('0.15.0') ? addedIn015 : []),
      ...(isBefore('0.16.0') ? addedIn016 : []),
      ...(isBefore('0.17.0') ? addedIn017 : []),
    ];
  }
  return [];
}
