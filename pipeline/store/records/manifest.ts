// The manifest of a file: its meetings, for one version and one state of its inputs.
//
// It is written after the records that it lists, so all of them become current at once. A file with one meeting and no
// inputs needs none.
import * as z from 'zod';
import { meetingRange } from '#schemas/edits/input.ts';
import { parseStored } from '../objects/json.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import { padded } from './history.ts';
import { withInputs } from './versions.ts';

export const manifest = z.strictObject({
  /** The number of inputs that the file had. */
  revision: z.int().nonnegative(),
  /** In printed order. The first has the id of the file. */
  meetings: z
    .array(
      z.strictObject({
        id: z.string().regex(/^[0-9a-f]{64}$/),
        /** Null for the whole file. */
        range: meetingRange.nullable(),
        /** Of the range and the inputs, as in the record's version. Null if there is neither. */
        digest: z.string().nullable(),
      }),
    )
    .min(1),
});
export type Manifest = z.infer<typeof manifest>;
export type ListedMeeting = Manifest['meetings'][number];

export async function writeManifest(store: Store, fileId: string, base: string, content: Manifest): Promise<void> {
  const { revision, meetings } = content;
  if (revision === 0 && meetings.length === 1) return;
  const name = `manifest.${padded(revision)}.${meetings.length}.${withInputs(base, meetings[0]?.digest)}`;
  await store.putIfAbsent(keys.history(fileId, name), Buffer.from(`${JSON.stringify(manifest.parse(content))}\n`));
}

/** Empty if the manifest has been removed. Throws `store_corrupt` if it is damaged. */
export async function readMeetings(store: Store, key: string): Promise<ListedMeeting[]> {
  const bytes = await store.get(key);
  return bytes === null ? [] : parseStored(manifest, bytes, key).meetings;
}
