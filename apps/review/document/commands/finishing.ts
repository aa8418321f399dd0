// Marks a document as reviewed or cleared, and opens the next one that is not.
import { navigate } from 'wouter/use-browser-location';
import type { DocumentPage } from '../../../../catalogue/browse/documents.ts';
import { isCleared } from '../../../../pipeline/public/clearance.ts';
import type { MinutesRecord } from '../../../../schemas/record.ts';
import { api } from '../../frame/api.ts';
import { lastList } from '../../frame/last-list.ts';
import { links, withQuery } from '../../frame/links.ts';
import type { Workspace } from '../workspace.ts';

/** The list may lag behind the store, and still show these as not reviewed or not cleared. */
const finishedBy = { review: new Set<string>(), clear: new Set<string>() };
type Step = keyof typeof finishedBy;

export function finishDocument({ state, record, editor }: Workspace, op: Step): void {
  const openNext = async (): Promise<void> => {
    finishedBy[op].add(record.id);
    // The archive page reports it if the list cannot be loaded.
    const next = await nextDocument(record, op).catch(() => undefined);
    if (location.pathname.endsWith(record.id)) navigate(next ? links.document(next) : withQuery('/', lastList.filters));
  };
  const isDone = op === 'review' ? state.status === 'reviewed' : isCleared(record);
  if (isDone && !editor.isSaving) void openNext();
  else editor.save(op === 'review' ? { op, clear: false } : { op }, openNext);
}

/** In the order, and with the filters, of the archive's list. After its end comes its start. */
async function nextDocument({ id, meeting }: MinutesRecord, op: Step): Promise<string | undefined> {
  const { filters } = lastList;
  const statuses = ['unreviewed', 'corrected'].filter((status) => !filters.review || status === filters.review);
  const queries = op === 'review' ? statuses.map((review) => ({ review })) : [{ cleared: 'false' }];
  const finished = finishedBy[op];
  const limit = String(Math.min(100, finished.size + 1));
  for (const cursor of [`${meeting.date ?? ''}_${id}`, '']) {
    const pages = await Promise.all(
      queries.map((query) => api<DocumentPage>(withQuery('/v1/documents', { ...filters, ...query, cursor, limit }))),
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
