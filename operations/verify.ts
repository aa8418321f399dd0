// Checks every original, record, text and active profile of a store, and optionally quarantines the damaged ones.

import { storedSearches } from '#catalogue/news/followed.ts';
import { damagedObjects } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { lastRevision, readRevision, readStoredProfile } from '#pipeline/stages/profiles/repository.ts';
import { readArchiveMasks } from '#pipeline/store/edits/archive-masks.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isIntact } from '#pipeline/store/originals/original.ts';
import { damageTexts } from '#pipeline/store/records/damage.ts';
import { readMeetings } from '#pipeline/store/records/manifest.ts';
import { quarantine, quarantineRecord } from '#pipeline/store/records/quarantine.ts';
import { type DocumentState, listDocuments } from '#pipeline/store/records/repository.ts';
import {
  type Checked,
  checkRecord,
  historyFolder,
  strayFiles,
  type VerifyOptions,
} from '#pipeline/store/records/verification.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { unfinishedRemovals } from './remove/plan.ts';

const importAgain = 'import the PDF again';
const retry = 'run `minutebook retry` with the options of the import';

/** Checks each document's original and all its records, current or not, and then looks for stray files. */
export async function* verifyStore(store: Store, options: VerifyOptions = {}): AsyncIterable<Checked> {
  for await (const document of listDocuments(store)) {
    const { id, fileId, allRecords } = document;
    if (id === fileId) yield* checkFile(store, document, options);
    for (const record of allRecords) {
      const checked = await orCorruption(checkRecord(store, record, options));
      if (checked instanceof Error) {
        if (options.repair) await quarantineRecord(store, record);
        yield {
          key: record.key,
          fault: checked.message.replace(record.key, 'The record'),
          advice: advise(retry, options),
        };
      } else if (checked !== null) yield checked;
    }
  }
  for (const { file } of await unfinishedRemovals(store))
    yield {
      key: keys.pendingRemoval(file),
      fault: 'A removal was interrupted.',
      advice: `Run \`minutebook remove ${file}\` again.`,
    };
  yield* checkProfiles(store);
  const masks = await orCorruption(readArchiveMasks(store));
  if (masks instanceof Error)
    yield { key: 'masks/', fault: masks.message, advice: 'Imports and public output fail until it is repaired.' };
  for (const [key, search] of await storedSearches(store))
    if (search instanceof Error)
      yield { key, fault: 'A followed search is damaged.', advice: 'Delete this file, and follow the search again.' };
  yield* strayFiles(store);
}

function advise(step: string, { repair }: VerifyOptions): string {
  return repair
    ? `Moved to quarantine/. Now ${step}.`
    : `Restore it from a backup, or run \`minutebook verify --repair\` and then ${step}.`;
}

async function* checkFile(store: Store, file: DocumentState, options: VerifyOptions): AsyncIterable<Checked> {
  const { id, originalSize, allRecords, history, damage } = file;
  const key = keys.original(id);
  if (originalSize === null) {
    if (allRecords.length > 0) yield { key, fault: 'The original is missing.', advice: 'Import the PDF again.' };
  } else if (await isIntact(store, id)) yield { key, fault: null };
  else {
    if (options.repair) await quarantine(store, key);
    yield { key, fault: 'The PDF does not match the hash in its name.', advice: advise(importAgain, options) };
  }
  for (const { key } of history.manifests.values()) {
    if (!((await orCorruption(readMeetings(store, key))) instanceof Error)) continue;
    if (options.repair) await quarantine(store, key);
    yield { key, fault: 'The list of meetings is damaged.', advice: advise(retry, options) };
  }
  for (const { key, kind } of damage) yield { key, ...damageTexts[kind] };
  const inputs = history.revision > 0 && damage.length === 0 && (await orCorruption(readInputs(store, id)));
  const advice = 'Restore it from a backup: corrections and metadata cannot be recreated.';
  if (inputs instanceof Error) yield { key: historyFolder(id), fault: inputs.message, advice };
  else if (inputs)
    for await (const key of damagedObjects(store, id, inputs)) {
      if (options.repair) await quarantine(store, key);
      yield { key, fault: 'The transcription is missing or damaged.', advice: advise('import it again', options) };
    }
}

async function* checkProfiles(store: Store): AsyncIterable<Checked> {
  const revision = await lastRevision(store);
  const refs = await orCorruption(readRevision(store, revision));
  if (refs instanceof Error) {
    const advice = 'Restore it from a backup, or repeat the last `minutebook profiles add` or `remove`.';
    yield { key: keys.profileRevision(revision), fault: 'The list of profiles is damaged.', advice };
    return;
  }
  for (const ref of refs) {
    const key = keys.profile(ref.hash);
    const found = await orCorruption(readStoredProfile(store, ref));
    const advice = 'Add its file again with `minutebook profiles add`, or remove the profile.';
    yield found instanceof Error ? { key, fault: found.message, advice } : { key, fault: null };
  }
}
