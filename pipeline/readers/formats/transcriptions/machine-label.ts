// Names the language models that transcribed a record. The review app uses this module too.
import type { MinutesRecord } from '#schemas/record.ts';

/** Null if no page is machine-transcribed. */
export function transcribedBy({ extraction }: Pick<MinutesRecord, 'extraction'>): string | null {
  return [...new Set(extraction.pages.flatMap((page) => page.machineTranscription?.model ?? []))].join(', ') || null;
}

/** For formats that have no field for it. */
export function transcriptionNote(record: Pick<MinutesRecord, 'extraction'>): string | null {
  const models = transcribedBy(record);
  return models && `Machine-transcribed by ${models}.`;
}
