// Withholds a file that is imported again after it was removed, or leaves it out if nobody has asked for it.
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { LeftOut, type Skipped, type Source } from '#pipeline/readers/formats/source.ts';
import { isReturnHold, returnHold } from '#pipeline/stages/edits/added-corrections.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { hasRecord } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

/** The number of the correction that withholds the file. Null if it was never removed, or has been released. */
export async function holdIfRemoved(store: Store, id: string): Promise<number | null> {
  if ((await store.stat(keys.removed(id))) === null) return null;
  // A file that an earlier release took in again stays as it is. An interrupted removal may have left records.
  if (!(await hasRecord(store, id)) || (await store.stat(keys.pendingRemoval(id))))
    await appendInput(store, id, (inputs) => (correctionLog(inputs).some(isReturnHold) ? null : returnHold()));
  return (
    correctionLog(await readInputs(store, id)).find((entry) => isReturnHold(entry) && !entry.undone)?.number ?? null
  );
}

export const wasRemoved = async (store: Store, id: string): Promise<boolean> =>
  (await store.stat(keys.removed(id))) !== null && !(await hasRecord(store, id));

export class RemovedBefore extends LeftOut {
  override readonly skipped: Skipped;

  constructor(source: Pick<Source, 'path'>) {
    super(source, new MinutebookError('conflict', 'It was removed from the archive.'), false);
    this.skipped = { path: source.path, reason: 'removed before' };
  }
}
