// The inputs of a record besides its pages, and the result of building it.
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { AppliedProfile, MinutesRecord } from '#schemas/record.ts';

/** The stored original; `name` is only a label. */
export interface Original {
  readonly sha256: string;
  readonly name: string;
  /** Its path within the imported folder or ZIP file, if that is more than the name. */
  readonly relative?: string;
  /** Bytes. */
  readonly size: number;
}

/** The version and settings that produced a record. */
export interface Build {
  readonly pipelineVersion: string;
  readonly configHash: string;
  readonly profile?: AppliedProfile | undefined;
  /** The range is null unless the meeting is part of a volume. */
  readonly meeting?: { readonly id: string; readonly range: MeetingRange | null } | undefined;
}

export interface Minutes {
  readonly record: MinutesRecord;
  /** The canonical text that evidence offsets point into. */
  readonly text: string;
}
