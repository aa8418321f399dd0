// What an Archive owns, and lends to its tasks. Entry points never get it.
import type { DatabaseSync } from 'node:sqlite';
import type { Listing } from '#catalogue/inventory.ts';
import type { Update } from '#catalogue/update.ts';
import type { Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import type { Checked, Protect } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Warning } from '../tasks/warning.ts';
import type { CatalogueStatus } from './catalogue-status.ts';

export interface TimedUpdate extends Update {
  readonly seconds: number;
}

/** The full and the public catalogue. Each is brought up to date before it is read. */
export interface Catalogue {
  /** Runs synchronous queries on one snapshot. Pass a slow query as `portable`. */
  read<Result>(isPublic: boolean, use: (db: DatabaseSync) => Result): Promise<Result>;
  /** Reads the full catalogue as the user last saw it. Undefined if there is none yet. */
  readAsShown<Result>(use: (db: DatabaseSync) => Result): Promise<Result | undefined>;
  /**
   * Reports that a document's file was added, rebuilt or removed, or with null that bodies or people were edited.
   * Reads wait for it unless `background` is set.
   */
  changed(id: string | null, options?: { readonly background: boolean }): void;
  /** Reports an edit of bodies, people or other links. A catalogue that nothing keeps up to date takes it in at once. */
  linksEdited(): Promise<void>;
  /** Reports that any document may have changed. */
  allChanged(): void;
  /**
   * For the rest of this task, the privacy check learns of other programs' changes from the store's logs. With `isAnew`,
   * it first lists the store once. A live catalogue has its own way.
   */
  followLogs?(isAnew?: boolean): void;
  /** For an output that needs no privacy check: takes in the logs, and lists the documents. Undefined unless they are followed. */
  listFromLogs?(): Promise<Listing | undefined>;
  /** Waits until the full catalogue has every reported change, also those in the background. */
  caughtUp(): Promise<void>;
  /** The path of the full catalogue, which need not exist yet. */
  file(): string;
  /** That path if it may not be the default one, for code that updates or purges the catalogue itself. */
  customFile(): string | undefined;
  /** The path of a catalogue that is ready to be read, for another process. */
  currentFile(isPublic: boolean): Promise<string>;
  status(isPublic: boolean): Promise<CatalogueStatus>;
  /** Runs the privacy check, and brings the catalogue of what a language model may be sent up to date. */
  forModel(): Promise<CatalogueView & { readonly checked: Checked }>;
}

/** One of the catalogues. */
export interface CatalogueView {
  readonly file: string;
  read<Result>(use: (db: DatabaseSync) => Result): Promise<Result>;
}

export interface TaskContext {
  readonly store: Store;
  /** The store's address, for other processes. */
  readonly address: string;
  readonly catalogue: Catalogue;
  /** Makes records again, in workers that start at its first use. It reports each change to the catalogue. */
  readonly rebuilder: Omit<Rebuilder, 'close'>;
  /** The privacy check: the only source of text for the public and for a model. */
  readonly protect: Protect;
  /** The same, but it includes what other processes have just imported. */
  readonly protectAll: Protect;
  /** Documents to process at the same time. */
  readonly jobs: number;
  /** Passes warnings on before long work, and returns them. The task's result has them too. */
  warn<Warnings extends readonly Warning[]>(warnings: Warnings): Warnings;
  /** A task that adds files calls it after checking its options, before it uses `store`. Absent in a server. */
  createStore?(): Promise<void>;
}

export interface Resources extends TaskContext {
  readonly rebuilder: Rebuilder;
  /** Called before each task. */
  beforeTask?(): void;
  close(): Promise<void>;
}
