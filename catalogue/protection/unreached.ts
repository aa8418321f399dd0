// Refuses a public catalogue that is read without an update, if it shows what a person has hidden since.

import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { listDocuments, readRecord, storedRecord } from '#pipeline/store/records/repository.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** `fingerprints` are those of the catalogue's documents, each with the version of its record. Throws `conflict`. */
export async function requireMasksIn(store: Store, fingerprints: ReadonlyMap<string, string>): Promise<void> {
  const advice = 'Repeat the command without --no-update.';
  const refusal = new MinutebookError(
    'conflict',
    `A mask or closure may not have reached the public catalogue. ${advice}`,
  );
  if ((await readArchiveMasks(store)).some(({ applied }) => !applied)) throw refusal;
  for await (const { id, record, unapplied } of listDocuments(store)) {
    if (record === null || (unapplied === 0 && inputsOfVersion(record.version) === null)) continue;
    const [, version] = /^\[\d+,"([^"]+)"/.exec(fingerprints.get(id) ?? '') ?? [];
    if (unapplied === 0 && version === record.version) continue;
    // A document that the catalogue lacks may be a version of one that it has, and pass its masks on.
    const known = new Set(hiddenIn(version ? await storedRecord(store, id, version) : null));
    if (unapplied > 0 || hiddenIn((await readRecord(store, record))?.record).some((each) => !known.has(each)))
      throw refusal;
  }
}

function hiddenIn(record?: MinutesRecord | null): string[] {
  const { masks, maskedQuotes, lostMasks, closedText } = record?.review ?? {};
  const hidden = [masks, maskedQuotes, lostMasks, closedText, record?.supplied?.restricted].flat();
  return hidden.flatMap((each) => (each ? JSON.stringify(each) : []));
}
