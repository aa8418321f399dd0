// The options of an Archive that has no live catalogue.
import type { Inheritance } from '#catalogue/protection/inherit.ts';
import type { OnReadAgain } from '#catalogue/protection/read-again.ts';
import type { Lacking } from '#pipeline/public/missing.ts';
import type { Warning } from '../tasks/warning.ts';
import type { TimedUpdate } from './context.ts';

export interface ArchiveOptions {
  /** A folder, or `s3://bucket/prefix`. */
  readonly store: string;
  /**
   * True creates the store if it does not exist. An existing one is not written to, because it may be read-only.
   * `later` leaves both opening and creating to the task, so that a bad option creates nothing.
   */
  readonly create?: boolean | 'later' | undefined;
  /** The file of the full catalogue, if it is not the default one. */
  readonly catalogue?: string | undefined;
  /** When the catalogue takes in what other programs have changed. Default: `each-task`. */
  readonly update?: 'each-task' | 'once' | 'never' | undefined;
  /** Updates the catalogue in another process. A read that has waited this many milliseconds fails with `conflict`. */
  readonly updateWait?: number | undefined;
  /** Default: one per core. */
  readonly jobs?: number | undefined;
  /** Runs each update of a catalogue, and may show its progress. */
  readonly watchUpdate?: <Result>(
    update: (onProgress: (done: number, total: number) => void) => Promise<Result>,
  ) => Promise<Result>;
  /** Called when a catalogue has been updated for a read. */
  readonly onUpdated?: (update: TimedUpdate) => void;
  /** Called with the warnings that a task has before it starts long work. */
  readonly onWarnings?: (warnings: readonly Warning[]) => void;
  /** Called when the privacy check has hidden something. */
  readonly onInherited?: (inheritance: Inheritance) => void;
  /** Called when the store is opened, if it waits for `minutebook upgrade`. */
  readonly onUpgradeDue?: (() => void) | undefined;
  readonly onReadAgain?: OnReadAgain;
  /** Called after each privacy check for a public search, with what that lacks. */
  readonly onLacking?: (lacking: Lacking) => void;
}
