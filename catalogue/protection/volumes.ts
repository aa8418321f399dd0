// Ties the meetings of a volume together, since a mask in one may hide the name and the address that they share.
import type { CheckedDocument } from '#pipeline/public/protected-store.ts';
import { keyOf } from './meeting.ts';

export function addVolumeKeys(documents: Record<string, CheckedDocument>): void {
  for (const meetings of Map.groupBy(Object.entries(documents), ([, { file }]) => file).values()) {
    if (meetings.length < 2) continue;
    const volumeKey = keyOf(meetings.map(([id, { version }]) => `${id} ${version}`).sort());
    for (const [id, document] of meetings) documents[id] = { ...document, volumeKey };
  }
}
