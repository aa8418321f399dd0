// Notices what a person hides while a site is being built, so that such a site is never written.
import { inventoryOf } from '#catalogue/inventory.ts';
import type { Entries } from '#exports/entries/entries.ts';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { editedSince } from '#pipeline/store/edits/recent.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export class HiddenMeanwhile extends MinutebookError {
  constructor() {
    super('conflict', 'Something was masked, closed or withdrawn during the build, so it was stopped. Build it again.');
  }
}

const hidingOps: ReadonlySet<string> = new Set(['mask', 'close', 'undo']);

/**
 * Absent entries count too, since their other versions inherit from them. New files and corrected facts wait for the
 * next build, or a busy archive could never be published. With `lastEdit`, the number of the store's last note of an
 * edit at the privacy check, only the files of later notes are looked at.
 */
export async function requireNothingHidden(store: ProtectedStore, entries: Entries, lastEdit?: number): Promise<void> {
  const edited = (lastEdit !== undefined && (await editedSince(store, lastEdit)).files) || undefined;
  const now = await inventoryOf(store, edited);
  for (const [id, { file, version, answer, fingerprint }] of Object.entries(store.checked)) {
    if (version === null || edited?.includes(file) === false) continue;
    const later = now.get(id);
    if (!later?.record || later.answer !== answer) throw new HiddenMeanwhile();
    // The first meeting of a file has the history of all.
    const revision = entries.all.get(file)?.revision ?? 0;
    if (later.fingerprint === fingerprint || (now.get(file)?.revision ?? 0) <= revision) continue;
    const inputs = await readInputs(store, file);
    const hides =
      inputs.some(({ number, kind }) => number > revision && kind === 'metadata') ||
      correctionLog(inputs).some(
        ({ number, changes }) => number > revision && changes.some(({ op }) => hidingOps.has(op)),
      );
    if (hides) throw new HiddenMeanwhile();
  }
}
