// Finds the other versions of the meetings in some files, for a warning.

import { readSnapshot } from '../../../catalogue/live/snapshot.ts';
import { catalogueFileOf } from '../../../catalogue/location.ts';
import type { OtherVersion } from '../../../catalogue/versions/other-versions.ts';
import { otherVersions } from '../../../catalogue/versions/other-versions.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';

/** Reads the catalogue as it is. A missing or unreadable one must not delay or prevent the command. */
export async function cataloguedVersions(store: Store, fileIds: string[], catalogue?: string): Promise<OtherVersion[]> {
  if (fileIds.length === 0) return [];
  try {
    const file = catalogueFileOf(store, catalogue ?? null, { update: false });
    return (await readSnapshot(file, false, (db) => otherVersions(db, fileIds)))?.result ?? [];
  } catch (error) {
    if (error instanceof MinutebookError) return [];
    throw error;
  }
}
