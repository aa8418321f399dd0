// Keeps the kind of a document that a person has corrected or approved, when a new release would weigh it otherwise.

import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { DocumentKind, MinutesRecord } from '#schemas/record.ts';
import type { NewReading } from './changed-scans.ts';
import { nextInput } from './metadata/supply.ts';

/** Its kind stands as it is in the record. */
export function hasSettledKind({ supplied, review }: MinutesRecord): boolean {
  const isChecked = review !== undefined && (review.status !== 'unreviewed' || review.clearance !== undefined);
  return supplied?.documentKind !== undefined || isChecked;
}

/** Stores the kind as metadata, which applies to a whole file. */
async function pinKind(store: Store, fileId: string, documentKind: DocumentKind): Promise<void> {
  await appendInput(store, fileId, (inputs) => nextInput(inputs, { fromPath: {}, values: { documentKind } }, {}));
}

/** `earlier` is the current record of the file. The meetings of a volume are left alone. */
export async function keepKind(store: Store, earlier: MinutesRecord, reading: NewReading): Promise<void> {
  if (earlier.file.part || earlier.supplied?.documentKind || !hasSettledKind(earlier)) return;
  const [meeting, second] = reading.plan(await readInputs(store, earlier.id));
  if (meeting === undefined || second !== undefined) return;
  const now = await reading.recordOf(meeting, reading.layoutOf(meeting.range));
  // A scan that had no legible text is not judged to be a paper.
  if (earlier.extraction.coverage.characters === 0) return;
  if (isPaperKind(now.documentKind) !== isPaperKind(earlier.documentKind))
    await pinKind(store, earlier.id, earlier.documentKind);
}
