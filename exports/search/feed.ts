// Records into the documents of a search feed, item by item.
import type { ExportWriter } from '../format.ts';
import type { PassageDocument } from '../passages/passage-document.ts';
import { type SearchDocument, searchDocument, searchId } from './item-document.ts';

export type FeedDocument = SearchDocument | PassageDocument;

/** How an engine takes its documents. */
export interface FeedTarget {
  index(document: SearchDocument): Promise<void>;
  delete(id: string): Promise<void>;
  finish(): Promise<void>;
}

export function feedWriter(target: FeedTarget): ExportWriter {
  return {
    async add({ record, linked }) {
      for (const item of record.items) await target.index(searchDocument(record, item, linked));
    },
    async remove({ document, items }) {
      for (const item of items) await target.delete(searchId(document, item));
    },
    finish: target.finish,
  };
}
