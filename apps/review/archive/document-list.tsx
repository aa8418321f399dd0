// The table of documents, with its filters.

import { type PropsWithChildren, type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { DocumentPage, ListedDocument } from '#catalogue/browse/documents.ts';
import type { Overview } from '#catalogue/browse/overview.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { useCataloguePages } from '../frame/catalogue.ts';
import type { Filters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { SelectionDialog } from '../manage/selection-dialog.tsx';
import { Badge } from '../ui/badge.tsx';
import { BodyLabel } from '../ui/body-label.tsx';
import { Button } from '../ui/button.tsx';
import { FilterChip } from '../ui/filter-chip.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { TermBadge, useTerm } from '../ui/term.tsx';
import { messages } from './messages.ts';

export const filterNames = ['q', 'body', 'year', 'grade', 'review', 'cleared', 'order'] as const;
const grades = ['excellent', 'good', 'fair', 'poor'] as const;

export interface ListProps {
  readonly overview: Overview;
  readonly filters: Filters<(typeof filterNames)[number]>;
}

/** The documents that a row stands for. */
const filesOf = (row: ListedDocument): ListedDocument[] =>
  row.meeting ? [...(row.extract ? [] : [row]), ...row.meeting.extracts] : [row];

export function DocumentList({ overview, filters }: ListProps): ReactNode {
  const t = useMessages(messages);
  const query = useCataloguePages(
    '/v1/documents',
    { ...filters.values, extracts: 'nested' },
    (page: DocumentPage) => page.documents,
  );
  const isAscending = filters.values.order === 'oldest';
  const canEdit = useCan('review');
  // Metadata belongs to a file, so the meetings of a volume are selected together.
  const [files, setFiles] = useState<ReadonlySet<string>>(new Set());
  const [isEditing, setEditing] = useState(false);
  const selected = query.data?.flatMap(filesOf).filter(({ file }) => files.has(file)) ?? [];
  const checkbox = (label: string, rows: readonly ListedDocument[]): ReactNode => {
    const own = new Set(rows.map(({ file }) => file));
    const toggle = (): void => setFiles(own.isSubsetOf(files) ? files.difference(own) : files.union(own));
    return canEdit && <input type="checkbox" aria-label={label} checked={own.isSubsetOf(files)} onChange={toggle} />;
  };
  const finish = (): void => {
    setEditing(false);
    setFiles(new Set());
  };
  return (
    <section className="card stack" aria-label={t.documents}>
      <Toolbar overview={overview} filters={filters} />
      <PagedList
        query={query}
        empty={
          <EmptyState title={filters.values.review === 'disputed' ? t.noDisputes : t.noMatches}>
            <Link href="/documents">{t.clear}</Link>
          </EmptyState>
        }
      >
        {(documents) => (
          <table className="table archive-table">
            <thead>
              <tr>
                <th aria-sort={isAscending ? 'ascending' : 'descending'}>
                  {checkbox(t.selectAll, documents.flatMap(filesOf))}
                  <button
                    type="button"
                    className="sort"
                    onClick={() => filters.set({ order: isAscending ? '' : 'oldest' })}
                  >
                    {t.date} <span aria-hidden>{isAscending ? '↑' : '↓'}</span>
                  </button>
                </th>
                <th>{t.body}</th>
                <th>{t.file}</th>
                <th className="numeric">{t.pages}</th>
                <th className="numeric">{t.items}</th>
                <th>{t.grade}</th>
              </tr>
            </thead>
            <tbody>
              {documents.map((row) => (
                <MeetingRows key={row.id} row={row} checkbox={checkbox} />
              ))}
            </tbody>
          </table>
        )}
      </PagedList>
      {selected.length > 0 && (
        <Button variant="primary" className="edit-selected" onClick={() => setEditing(true)}>
          {t.editSelected(selected.length)}
        </Button>
      )}
      {isEditing && <SelectionDialog documents={selected} onSaved={finish} onClose={() => setEditing(false)} />}
    </section>
  );
}

function Toolbar({ overview, filters: { values, set } }: ListProps): ReactNode {
  const t = useMessages(messages);
  const term = useTerm();
  const format = useFormat();
  const canRead = useCan('read');
  return (
    <div className="row">
      <FilterField label={t.filter} value={values.q} onChange={(q) => set({ q }, { replace: true })} />
      <select aria-label={t.grade} value={values.grade} onChange={(event) => set({ grade: event.target.value })}>
        <option value="">{t.allGrades}</option>
        {grades.map((grade) => (
          <option key={grade} value={grade}>
            {term('grade', grade)} ({format.number(overview.grades[grade] ?? 0)})
          </option>
        ))}
      </select>
      {canRead && (
        <select aria-label={t.review} value={values.review} onChange={(event) => set({ review: event.target.value })}>
          <option value="">{t.allReviews}</option>
          <option value="disputed">{t.disputed}</option>
          {Object.entries(t.reviews).map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      )}
      {canRead && (
        <select
          aria-label={t.publication}
          value={values.cleared}
          onChange={(event) => set({ cleared: event.target.value })}
        >
          <option value="">{t.allClearances}</option>
          <option value="false">{t.notCleared}</option>
          <option value="true">{t.cleared}</option>
        </select>
      )}
      <ChosenCell overview={overview} filters={{ values, set }} />
    </div>
  );
}

/** The body and the year that were chosen in the chart. */
export function ChosenCell({ overview, filters: { values, set } }: ListProps): ReactNode {
  const t = useMessages(messages);
  const body = overview.bodies.find(({ id }) => id === values.body);
  // A saved link may have a former id, which the overview does not list.
  const bodyLabel = body?.name ?? (values.body === 'none' ? t.noBody : values.body);
  return (
    <>
      {values.body && <FilterChip label={bodyLabel} onRemove={() => set({ body: '' })} />}
      {values.year && (
        <FilterChip label={values.year === 'none' ? t.noDate : values.year} onRemove={() => set({ year: '' })} />
      )}
    </>
  );
}

interface MeetingProps {
  readonly row: ListedDocument;
  checkbox(label: string, rows: readonly ListedDocument[]): ReactNode;
}

/** A meeting has one row, which unfolds into those of its extracts. */
function MeetingRows({ row, checkbox }: MeetingProps): ReactNode {
  const t = useMessages(messages);
  const [isOpen, setOpen] = useState(false);
  const { extracts = [] } = row.meeting ?? {};
  const toggle = extracts.length > 0 && (
    <Button small aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
      {t.extracts(extracts.length)}
    </Button>
  );
  return (
    <>
      <DocumentRow row={row} toggle={toggle}>
        {checkbox(t.select(row.meeting && row.extract ? t.extracts(extracts.length) : row.name), filesOf(row))}
      </DocumentRow>
      {isOpen &&
        extracts.map((extract) => (
          <DocumentRow key={extract.id} row={extract} isNested>
            {checkbox(t.select(extract.name), [extract])}
          </DocumentRow>
        ))}
    </>
  );
}

interface RowProps {
  readonly row: ListedDocument;
  readonly toggle?: ReactNode;
  readonly isNested?: boolean;
}

function DocumentRow({ row, toggle, isNested, children }: PropsWithChildren<RowProps>): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const href = links.document(row.id);
  const { pages, items } = row.meeting ?? row;
  // The row of a meeting that has only extracts stands for no single file.
  const isFile = !(row.meeting && row.extract);
  return (
    <tr className={isNested ? 'nested' : undefined}>
      <td className="nowrap">
        {children}
        {format.date(row.date)}
      </td>
      <td className="truncate">
        <Link href={href} data-row>
          <BodyLabel body={row.body ?? t.noBody} organization={row.organization} />
        </Link>
      </td>
      <td className="truncate" title={isFile ? (row.path ?? row.name) : undefined}>
        {toggle}{' '}
        {isFile && (
          <Link href={href} className="muted" tabIndex={-1}>
            {row.name} {row.shelfMark && <small>{row.shelfMark}</small>}{' '}
            {row.firstPage > 1 && <small>{t.fromPage(row.firstPage)}</small>}
          </Link>
        )}
      </td>
      <td className="numeric">{format.number(pages)}</td>
      <td className="numeric">{format.number(items)}</td>
      <td>
        {isFile && (
          <div className="row">
            {!isPaperKind(row.kind) && <TermBadge kind="grade" value={row.grade} />}
            {row.kind !== 'minutes' && <TermBadge kind="kind" value={row.kind} />}
            {row.review && row.review !== 'unreviewed' && <Badge tone="info">{t.reviews[row.review]}</Badge>}
            {row.disputes > 0 && <Badge tone="warning">{t.disputes(row.disputes)}</Badge>}
            {row.cleared && <Badge tone="success">{t.cleared}</Badge>}
            {row.status === 'partly-read' && <Badge tone="warning">{t.partlyRead}</Badge>}
            {row.restricted && <Badge tone="warning">{t.restricted}</Badge>}
            {row.extract ? <Badge>{t.extract}</Badge> : row.supersededBy && <Badge>{t.superseded}</Badge>}
          </div>
        )}
      </td>
    </tr>
  );
}
