// Finds the documents that their publisher has taken down, and that nobody has approved since.
import { isCleared } from '#pipeline/public/clearance.ts';
import type { CheckedDocument } from '#pipeline/public/protected-store.ts';
import { readTakeDowns } from '#pipeline/store/edits/take-downs.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { approvalsIn } from '../versions/taking-over/corrections.ts';
import { readProtected } from './meeting.ts';

export async function takenDownIds(
  store: Store,
  documents: Readonly<Record<string, Pick<CheckedDocument, 'file' | 'version'>>>,
): Promise<string[]> {
  const marks = Map.groupBy(await readTakeDowns(store), ({ file }) => file);
  const ids: string[] = [];
  for (const [id, { file, version }] of Object.entries(documents)) {
    const own = marks.get(file);
    if (own === undefined) continue;
    const meeting = inputsOfVersion(version ?? '') ? await readProtected(store, id) : null;
    const approvals = meeting && isCleared(meeting.record) ? approvalsIn(meeting.ownLog) : [];
    if (!approvals.some(({ undone, time }) => !undone && own.every((mark) => mark.time < time))) ids.push(id);
  }
  return ids;
}
