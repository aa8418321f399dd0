// Finds the meetings that lose their approval for publication when their files are extracted again.
import { isCleared } from '#pipeline/public/clearance.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, meetingsOf, readRecord } from '#pipeline/store/records/repository.ts';
import { baseVersion, inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export interface LostApproval {
  readonly id: string;
  /** Of its file. */
  readonly name: string;
  /** The pages with words that the approval does not cover, if they are known. */
  readonly pages: readonly number[];
}

/** Call it before the files are extracted again, and the function that it returns afterwards. */
export async function watchApprovals(
  store: Store,
  files: readonly { readonly id: string }[],
): Promise<(hasStopped: boolean) => Promise<LostApproval[]>> {
  const approved = new Map<string, ReadonlyMap<string, boolean>>();
  for (const { id } of files) {
    const meetings = await editedMeetings(store, id);
    if (meetings.some(isCleared)) approved.set(id, new Map(meetings.map((record) => [record.id, isCleared(record)])));
  }
  const list = async (): Promise<LostApproval[]> => {
    const lost: LostApproval[] = [];
    for (const [file, before] of approved)
      for (const record of await editedMeetings(store, file)) {
        // A file that is now divided differently has meetings with new ids.
        const wasApproved = before.get(record.id) ?? record.review?.clearance === 'lapsed';
        const pages = [...new Set(record.review?.newText?.map(({ page }) => page))];
        if (wasApproved && !isCleared(record)) lost.push({ id: record.id, name: record.file.name, pages });
      }
    return lost;
  };
  // What stopped the run may keep the store from being read, and is reported itself.
  return (hasStopped) => (hasStopped ? list().catch(() => []) : list());
}

/** The current records of a file that have inputs, as every approved one has. A damaged record is not public. */
async function editedMeetings(store: Store, fileId: string): Promise<MinutesRecord[]> {
  const file = await documentState(store, fileId);
  if (file.record === null) return [];
  const meetings = await orCorruption(meetingsOf(store, file, baseVersion(file.record.version)));
  const records: MinutesRecord[] = [];
  for (const { record: ref } of meetings instanceof Error ? [] : meetings) {
    const loaded = ref && inputsOfVersion(ref.version) !== null ? await orCorruption(readRecord(store, ref)) : null;
    if (loaded && !(loaded instanceof Error)) records.push(loaded.record);
  }
  return records;
}
