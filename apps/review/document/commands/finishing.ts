// Marks a document as reviewed and opens the next one that is not.
import { navigate } from 'wouter/use-browser-location';
import type { DocumentPage } from '../../../../catalogue/browse/documents.ts';
import type { MinutesRecord } from '../../../../schemas/record.ts';
import { api } from '../../frame/api.ts';
import { lastList } from '../../frame/last-list.ts';
import { links, withQuery } from '../../frame/links.ts';
import type { Workspace } from '../workspace.ts';

/** The list may lag behind the store, and still show these as not reviewed. */
const finished = new Set<string>();

export function finishDocument({ state, record, editor }: Workspace): void {
  const openNext = async (): Promise<void> => {
    finished.add(record.id);
    // The archive page reports it if the list cannot be loaded.
    const next = await nextDocument(record).catch(() => undefined);
    if (location.pathname.endsWith(record.id)) navigate(next ? links.document(next) : withQuery('/', lastList.filters));
  };
  if (state.status === 'reviewed' && !editor.isSaving) void openNext();
  else editor.save({ op: 'review' }, openNext);
}

/** In the order, and with the filters, of the archive's list. After its end comes its start. */
async function nextDocument({ id, meeting }: MinutesRecord): Promise<string | undefined> {
  const { filters } = lastList;
  const statuses = ['unreviewed', 'corrected'].filter((status) => !filters.review || status === filters.review);
  const limit = String(Math.min(100, finished.size + 1));
  for (const cursor of [`${meeting.date ?? ''}_${id}`, '']) {
    const pages = await Promise.all(
      statuses.map((review) => api<DocumentPage>(withQuery('/v1/documents', { ...filters, review, cursor, limit }))),
    );
    const places = pages
      .flatMap(({ documents }) => documents.filter((each) => !finished.has(each.id)))
      .map((each) => `${each.date ?? ''} ${each.id}`)
      .sort();
    const next = places.at(filters.order === 'oldest' ? 0 : -1);
    if (next) return next.split(' ')[1];
  }
  return undefined;
}
