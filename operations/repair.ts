// Repairs what sync programs and incomplete restores have done to archive masks and histories.
import type { Archive } from '#pipeline/jobs/review/corrections/save.ts';
import { repairHistory } from '#pipeline/jobs/review/repair-history.ts';
import { repairArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { listDocuments } from '#pipeline/store/records/repository.ts';
import { type Checked, historyFolder } from '#pipeline/store/records/verification.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';

/** Reports what it has repaired. What it cannot repair is left for `verifyStore` to find. */
export async function* repairHistories(archive: Archive): AsyncIterable<Checked> {
  for (const key of await repairArchiveMasks(archive.store))
    yield { key, fault: 'This archive mask was renamed or a conflict copy.', advice: 'It has been taken in.' };
  for (const file of await Array.fromAsync(listDocuments(archive.store))) {
    if (file.id !== file.fileId || file.damage.length === 0) continue;
    const result = await orCorruption(repairHistory(archive, file));
    if (result === 'waiting' || result instanceof Error) continue;
    const advice =
      result === 'repaired'
        ? 'All its corrections are in force again.'
        : `Something that was hidden may be lost, so the document stays withheld. Check it in \`minutebook review\`, or see \`minutebook corrections list ${file.id.slice(0, 12)}\`.`;
    yield { key: historyFolder(file.id), fault: 'The history was damaged, and has been repaired.', advice };
  }
}
