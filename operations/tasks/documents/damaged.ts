// Lets a task over many documents go on after a damaged one, and report it.

import { MinutebookError } from '../../../pipeline/errors.ts';
import type { CorrectedMeeting } from '../../../pipeline/review/corrections/state.ts';
import { readCorrections } from '../../../pipeline/review/corrections/state.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { currentRecords } from '../../../pipeline/store/records/repository.ts';
import { inputsOfVersion } from '../../../pipeline/store/records/versions.ts';
import { orCorruption } from '../../../pipeline/system-errors.ts';
import type { ErrorCode } from '../../../schemas/failure.ts';

export interface DamagedDocument {
  readonly id: string;
  readonly code: ErrorCode;
  readonly message: string;
  readonly advice: string;
}

/** Null if the document is damaged, which is then added to `damaged`. */
export async function unlessDamaged<Result>(
  id: string,
  reading: Promise<Result>,
  damaged: DamagedDocument[],
): Promise<Result | null> {
  const result = await orCorruption(reading);
  if (!(result instanceof MinutebookError)) return result;
  damaged.push({ id, code: result.code, message: result.message, advice: result.advice });
  return null;
}

export async function* meetingsWithInputs(store: Store, damaged: DamagedDocument[]): AsyncIterable<CorrectedMeeting> {
  for await (const { id, version } of currentRecords(store)) {
    const meeting = inputsOfVersion(version) !== null && (await unlessDamaged(id, readCorrections(store, id), damaged));
    if (meeting) yield meeting;
  }
}
