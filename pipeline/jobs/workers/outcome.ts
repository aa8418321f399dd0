// What a batch is given for each file, and what it reports about that file.

import type { Source } from '#pipeline/readers/formats/source.ts';
import type { Summary } from '#pipeline/store/records/summary.ts';
import type { Fault } from '#pipeline/system/faults.ts';
import type { Task } from './result.ts';

/** The outcome for one file. */
export interface Outcome {
  readonly source: Source;
  /** SHA-256 of its bytes, null if they could not be read. */
  readonly id: string | null;
  /**
   * `known`: its record was in the store before. `duplicate`: an earlier file of this run has the same bytes.
   * `stopped`: not finished, because the run was interrupted or the store was unavailable.
   */
  readonly status: 'read' | 'partly-read' | 'failed' | 'known' | 'duplicate' | 'stopped';
  readonly fault: Fault | null;
  /** True if the failure comes from an earlier run and was not retried. */
  readonly failedBefore: boolean;
  readonly duplicateOf: Source | null;
  readonly summary: Summary | null;
  /** For a `known` document that was offered profiles: the name of its profile, or null for none. */
  readonly knownProfile?: string | null | undefined;
  /** For a `known` document: it was read with other options than those of this run. */
  readonly keepsOptions?: boolean;
  /** For a `known` document: a page of it could not be read. */
  readonly hasLostPage?: true;
}

/** The consumer calls `release` when the task is done or dropped. */
export type Entry =
  { readonly source: Source; readonly task: Task; release?(): Promise<void> } | { readonly outcome: Outcome };
