// Finds the records of earlier releases that show text which their original hides, or marks as confidential.

import { revisionWithholdsMore } from '#pipeline/readers/formats/revised-pdf.ts';
import { missedRedactions } from '#pipeline/readers/formats/transcriptions/missed-redactions.ts';
import { entriesOf, isTranscription } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { isNewer } from '#pipeline/store/records/versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** The first releases that typeset texts, and that check what texts and transcriptions hide. */
const releases = { typeset: '0.6.0', checked: '0.8.0' };

/** By file, because every meeting of a volume asks. */
const verdicts = new WeakMap<Store, Map<string, Promise<boolean>>>();

/** Also true if the original cannot be checked. */
export async function needsReextraction(store: Store, { file, extraction }: MinutesRecord): Promise<boolean> {
  const { pipelineVersion, pages } = extraction;
  if (!isNewer(releases.checked, pipelineVersion)) return false;
  const isTranscribed = pages.some(({ transcription }) => transcription);
  // Forced OCR replaces a transcription, but not its redactions.
  const mayBeRedacted = isTranscribed || extraction.coverage.ocrPages > 0;
  const mayBeText = file.producer === null && !isTranscribed && !isNewer(releases.typeset, pipelineVersion);
  const known = verdicts.getOrInsertComputed(store, () => new Map<string, Promise<boolean>>());
  const cached = (check: typeof missesRedactions): Promise<boolean> => {
    const key = `${file.sha256} ${check.name}`;
    const verdict = known.getOrInsertComputed(key, () => check(store, file.sha256));
    return verdict.catch((error: unknown) => {
      known.delete(key);
      if (error instanceof MinutebookError && error.row.retry !== 'backoff') return true;
      throw error;
    });
  };
  return (mayBeRedacted && (await cached(missesRedactions))) || (mayBeText && cached(revisionWithholdsMore));
}

async function missesRedactions(store: Store, fileId: string): Promise<boolean> {
  const entries = entriesOf((await readInputs(store, fileId)).findLast(isTranscription));
  return (await missedRedactions(store, fileId, entries)).size > 0;
}
