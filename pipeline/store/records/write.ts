// Stores a record with its text and checksum. A second run that produces different bytes is an error, not an overwrite.
import { hash } from 'node:crypto';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type MinutesRecord, minutesRecord } from '#schemas/record.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import { canonicalJson } from './canonical-json.ts';
import { appendChecksum } from './history.ts';
import { storedRecord } from './repository.ts';

/** Returns the record's JSON. The record is written last, so it never exists without its text and checksum. */
export async function writeRecord(store: Store, version: string, record: MinutesRecord, text: string): Promise<string> {
  const { id } = record;
  const json = canonicalJson(minutesRecord, record);
  const bytes = Buffer.from(json);
  await writeText(store, keys.text(id, version), Buffer.from(text));
  await appendChecksum(store, id, version, hash('sha256', bytes));
  if ((await store.putIfAbsent(keys.record(id, version), bytes)) === 'written') return json;
  const present = await storedRecord(store, id, version);
  // A copy of the PDF may have been imported under another name or path. Nothing else may differ.
  const renamed = present && { ...present, file: { ...present.file, name: record.file.name, path: record.file.path } };
  if (renamed !== null && canonicalJson(minutesRecord, renamed) !== json) throw nondeterministic('record');
  return json;
}

async function writeText(store: Store, key: string, text: Buffer): Promise<void> {
  if ((await store.putIfAbsent(key, text)) === 'written') return;
  const present = await store.get(key);
  if (present !== null && !text.equals(present)) throw nondeterministic('text');
}

function nondeterministic(what: string): MinutebookError {
  return new MinutebookError('nondeterministic', `This run produced a different ${what} from the one in the store.`);
}
