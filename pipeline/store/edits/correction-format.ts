// Checks the format of a stored correction when it is read.
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { correction, latestCorrectionVersion } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { isNewer } from '../records/versions.ts';

const versioned = z.object({ formatVersion: z.string() });

/** Skipping a correction could publish closed text, so this throws `upgrade_required` or `store_corrupt`. */
export function checkCorrection({ kind, number, data }: DocumentInput, fileId: string): void {
  if (kind !== 'correction' || correction.safeParse(data).success) return;
  const name = `Correction ${number} of ${fileId}`;
  const version = versioned.safeParse(data).data?.formatVersion ?? latestCorrectionVersion;
  if (!isNewer(version, latestCorrectionVersion))
    throw new MinutebookError('store_corrupt', `${name} does not match its schema.`);
  throw new MinutebookError(
    'upgrade_required',
    `${name} has format ${version}, but this minutebook reads up to ${latestCorrectionVersion}.`,
  );
}
