// Marks a document as reviewed or cleared, and opens the next one of its list that is not.
import { navigate } from 'wouter/use-browser-location';
import { filterNames } from '#apps/review/archive/document-list.tsx';
import { api } from '#apps/review/frame/api.ts';
import { lastList } from '#apps/review/frame/last-list.ts';
import { links, withQuery } from '#apps/review/frame/links.ts';
import type { DocumentPage } from '#catalogue/browse/documents.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import type { CorrectionState } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Workspace } from '../workspace.ts';

/** The list may lag behind the store, and still show these as not reviewed or not cleared. */
const finishedBy = { review: new Set<string>(), clear: new Set<string>() };
export type Step = keyof typeof finishedBy;

const isDone = ({ status, record }: CorrectionState, op: Step): boolean =>
  op === 'review' ? status === 'reviewed' : isCleared(record);

export function finishDocument(
  { state, record, standing, editor }: Workspace,
  steps: readonly Step[],
  { opensNext } = { opensNext: true },
): void {
  const [op = 'review'] = steps;
  const openNext = async (): Promise<void> => {
    for (const step of steps) finishedBy[step].add(record.id);
    if (!opensNext) return;
    const { url, ids } = lastList();
    // The page of the list reports it if that cannot be loaded.
    const next = await (ids ? nextListed(record, op, ids) : nextInArchive(record, op, url)).catch(() => undefined);
    if (location.pathname.endsWith(record.id)) navigate(next ? links.document(next) : url);
  };
  const due = steps.filter(
    (step) => !isDone(state, step) || editor.isSaving || (step === 'clear' && standing.state === 'waiting'),
  );
  if (due.length === 0) void openNext();
  else
    editor.save(
      due.map((op) => (op === 'review' ? { op, clear: false } : { op })),
      openNext,
    );
}

/** After the end of the list comes its start. A document that has been removed is skipped. */
async function nextListed({ id }: MinutesRecord, op: Step, ids: readonly string[]): Promise<string | undefined> {
  const at = ids.indexOf(id) + 1;
  for (const other of [...ids.slice(at), ...ids.slice(0, at)].filter((each) => each !== id)) {
    const state = await api<CorrectionState>(`/v1/documents/${other}/corrections`).catch(() => null);
    if (state !== null && !isDone(state, op)) return other;
  }
  return undefined;
}

/** In the order, and with the filters, of the archive's list. After its end comes its start. */
async function nextInArchive({ id, meeting }: MinutesRecord, op: Step, url: string): Promise<string | undefined> {
  const { searchParams } = new URL(url, location.href);
  const filters = Object.fromEntries(filterNames.map((name) => [name, searchParams.get(name)]));
  if (op === 'clear' && filters.cleared === 'true') return undefined;
  const statuses = (filters.review ? [filters.review] : ['unreviewed', 'corrected']).filter(
    (each) => each !== 'reviewed',
  );
  const queries = op === 'review' ? statuses.map((review) => ({ review })) : [{ cleared: 'false' }];
  const finished = new Set([id, ...finishedBy[op]]);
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
