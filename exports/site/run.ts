// What one build of a site works with.
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';

export type UncountedStep = 'entries' | 'links' | 'downloads' | 'commit';

export interface Run {
  readonly store: ProtectedStore;
  readonly jobs: number;
  /** The full catalogue, if it is not the default one. */
  readonly catalogue?: string | undefined;
  /** The cache of the site lies beside this file. Default: the store's default catalogue. */
  readonly cacheBeside?: string | undefined;
  readonly signal: AbortSignal;
  /** Neither the store nor a bucket is listed. */
  readonly followsLogs?: boolean | undefined;
  /** Called when nothing speaks against the site's place any more, and before its first file is written. */
  readonly beforeWrite?: (() => Promise<unknown>) | undefined;
  /** Announces a step, and returns a function to call after each of its `total` units. */
  startStep(step: 'read' | 'pdf' | 'pages' | 'search', total: number): () => void;
  /** Announces a step that has no units to count. `total` is the number of documents that it works on. */
  announce?(step: UncountedStep, total: number): void;
}
