// What `push` needs from a search engine.
import type { SearchDocument } from '../search/item-document.ts';
import type { Attempt } from './retry.ts';

export interface IndexAddress {
  readonly url: URL;
  readonly index: string;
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

export interface SearchIndex {
  readonly name: string;
  /** Added to the error for an index that has documents but no state. */
  readonly missingStateAdvice?: string;
  /** Creates the index if it is missing. */
  open(): Promise<IndexInfo>;
  isEmpty(): Promise<boolean>;
  /** Applies the mapping or settings of this version. */
  configure(): Promise<void>;
  drop(): Promise<void>;
  encode(document: SearchDocument): string;
  /** Resolves when the engine has received the batch. */
  send(batch: Batch): Promise<Confirm>;
  saveState(state: object): Promise<void>;
  /** Makes all confirmed batches searchable, if the engine delays that. */
  refresh?(): Promise<void>;
}

export type OpenIndex = (address: IndexAddress, attempt: Attempt) => SearchIndex;
