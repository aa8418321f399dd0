// Finds the records that may lack something that a person has hidden, according to the history of their file.
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** Every meeting of a volume asks about the same long history, so a sound one is trusted for this many milliseconds. */
const volumeMilliseconds = 1_000;
const minCachedMeetings = 20;
const lastSound = new WeakMap<Store, { readonly key: string; readonly time: number }>();

/** `outdated` if a mask, closure or restriction is stored, but the record has not been made again since. */
export async function historyFault(
  store: Store,
  { file, supplied }: MinutesRecord,
  version: string,
): Promise<'damaged' | 'outdated' | null> {
  const key = `${file.sha256} ${baseVersion(version)}`;
  const last = lastSound.get(store);
  if (last?.key === key && performance.now() - last.time < volumeMilliseconds) return null;
  const { damage, history } = await documentState(store, file.sha256);
  if (damage.length > 0) return 'damaged';
  const applied = history.manifests.get(baseVersion(version))?.revision ?? 0;
  if (applied >= history.revision) {
    if (history.meetingIds.length >= minCachedMeetings) lastSound.set(store, { key, time: performance.now() });
    return null;
  }
  const inputs = await orCorruption(readInputs(store, file.sha256));
  if (inputs instanceof Error) return 'damaged';
  const changes = correctionLog(inputs).flatMap((entry) => (entry.number > applied ? entry.changes : []));
  const isRestricted = suppliedBy(metadataIn(inputs)).restricted && !supplied?.restricted;
  return isRestricted || changes.some(({ op }) => op === 'mask' || op === 'close' || op === 'undo') ? 'outdated' : null;
}
