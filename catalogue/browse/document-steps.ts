// Lists documents in short steps, so that a filter with few matches does not block other requests.
import { setImmediate as otherRequests } from 'node:timers/promises';
import type { ReadCatalogue } from '../database.ts';
import {
  cursorAfter,
  type DocumentPage,
  type DocumentsQuery,
  type ListedDocument,
  listDocumentPage,
} from './documents.ts';

export async function listInSteps(
  read: ReadCatalogue,
  query: DocumentsQuery,
  rowsPerStep = 5_000,
): Promise<DocumentPage> {
  const found: ListedDocument[] = [];
  for (let { cursor } = query; ; await otherRequests()) {
    // One more document than the page holds shows that there is a next page.
    const step = { ...query, cursor, limit: query.limit + 1 - found.length };
    const { documents, until } = await read((db) => {
      const end = cursorAfter(db, step, rowsPerStep);
      return { ...listDocumentPage(db, step, end), until: end };
    });
    found.push(...documents);
    const last = found.length > query.limit ? found.at(-2) : undefined;
    if (last) return { documents: found.slice(0, -1), next: `${last.date ?? ''}_${last.id}` };
    if (until === undefined) return { documents: found, next: null };
    cursor = until;
  }
}
