// Tells whether a place still holds the public export that a store wrote there.
import fs from 'node:fs';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { feedName } from '../changes/journal.ts';
import { isPublicWorkbook, isUnchangedWorkbook } from '../office/workbook-file.ts';
import { readEarlierExport } from './earlier-export.ts';

/** A workbook that another program has saved is the user's own file. */
export async function holdsPublicExport(store: Store, place: string, format: string): Promise<boolean> {
  if (isS3Address(place)) {
    const isObject = format === 'xlsx' && /\.xlsx$/iu.test(place);
    const bucket = await (await import('./bucket.ts')).openBucket(store, place, { isObject });
    const notes = await bucket.readNotes();
    return !!notes?.public && (await bucket.list()).keys().some((name) => name in notes.files);
  }
  if (fs.statSync(place, { throwIfNoEntry: false })?.isFile()) {
    const bytes = fs.readFileSync(place);
    return isUnchangedWorkbook(bytes) && isPublicWorkbook(bytes);
  }
  const earlier = readEarlierExport(place);
  return !!earlier?.public && earlier.format === format && earlier.cursor.startsWith(await feedName(store));
}
