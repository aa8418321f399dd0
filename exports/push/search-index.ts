// What `push` needs from a search engine.
import type { ReplacedGroup } from '../passages/replacements.ts';
import type { FeedDocument } from '../search/feed.ts';
import type { Attempt } from './retry.ts';

export interface IndexAddress {
  readonly url: URL;
  readonly index: string;
  /** The index holds passages instead of items. */
  readonly passages?: boolean | undefined;
  /** Source of the credentials. */
  readonly environment: NodeJS.ProcessEnv;
}

export interface IndexInfo {
  /** Changes when the index is deleted and created again. */
  readonly identity: string;
  /** The last value given to `saveState`, if any. */
  readonly state: unknown;
}

/** No id occurs in both lists. */
export interface Batch {
  /** Results of `encode`. */
  readonly upserts: readonly string[];
  readonly deletions: readonly string[];
}

/** Waits until a batch is applied, and returns a message for each rejection. */
export type Confirm = () => Promise<readonly string[]>;

export interface PassageIndex {
  /** Deletes outdated passages, after all that was sent before. Calls `onDeleted` with their number before it confirms. */
  prune(group: ReplacedGroup, onDeleted: (count: number) => void): Promise<Confirm>;
}

export interface SearchIndex {
  readonly name: string;
  /** Set if the index is to hold passages instead of items. */
  readonly passages?: PassageIndex;
  /** Added to the error for an index that has documents but no state. */
  readonly missingStateAdvice?: string;
  /** Creates the index if it is missing. */
  open(): Promise<IndexInfo>;
  /** Of all that it holds. */
  count(): Promise<number>;
  /** Adds the fields of this release, and keeps the administrator's settings. `earlier` last configured the index. */
  configure(earlier?: string): Promise<void>;
  /** Adds the settings that depend on the archive, before documents are sent. `catalogue` is the file of the audience. */
  adapt?(catalogue: string, isPublic: boolean): Promise<void>;
  /** Leaves no document and no state, but keeps what a search team has added. */
  drop(): Promise<void>;
  encode(document: FeedDocument): string;
  /** Resolves when the engine has received the batch. */
  send(batch: Batch): Promise<Confirm>;
  saveState(state: object): Promise<void>;
  /** Makes all confirmed batches searchable, if the engine delays that. */
  refresh?(): Promise<void>;
}

export type OpenIndex = (address: IndexAddress, attempt: Attempt) => SearchIndex;
