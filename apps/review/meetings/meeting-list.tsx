// The meetings on the start page, each with its papers.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { DocumentPage, ListedDocument } from '#catalogue/browse/documents.ts';
import { ChosenCell, type ListProps } from '../archive/document-list.tsx';
import { messages as archiveMessages } from '../archive/messages.ts';
import { useCataloguePages } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { Badge } from '../ui/badge.tsx';
import { BodyLabel } from '../ui/body-label.tsx';
import { Button } from '../ui/button.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { messages } from './messages.ts';

export function MeetingList({ overview, filters }: ListProps): ReactNode {
  const [t, shared] = [useMessages(messages), useMessages(archiveMessages)];
  const { values, set } = filters;
  const parameters = { ...values, only: 'meetings', extracts: 'nested' };
  const query = useCataloguePages('/v1/documents', parameters, (page: DocumentPage) => page.documents);
  const isAscending = values.order === 'oldest';
  return (
    <section className="card stack" aria-label={t.meetings}>
      <div className="row">
        <h2>{t.meetings}</h2>
        <FilterField label={shared.filter} value={values.q} onChange={(q) => set({ q }, { replace: true })} />
        <Button aria-pressed={isAscending} onClick={() => set({ order: isAscending ? '' : 'oldest' })}>
          {t.oldestFirst}
        </Button>
        <ChosenCell overview={overview} filters={filters} />
      </div>
      <PagedList
        query={query}
        empty={
          <EmptyState title={t.noMeetings}>
            <Link href={withQuery('/documents', values)}>{t.inDocuments}</Link>
          </EmptyState>
        }
      >
        {(rows) => (
          <ol className="plain-list meeting-list">
            {rows.map((row) => (
              <MeetingRow key={row.id} row={row} />
            ))}
          </ol>
        )}
      </PagedList>
    </section>
  );
}

function MeetingRow({ row }: { readonly row: ListedDocument }): ReactNode {
  const [t, shared] = [useMessages(messages), useMessages(archiveMessages)];
  const format = useFormat();
  const canReview = useCan('review');
  const { id, name, date, body, organization, status, papers = [] } = row;
  return (
    <li>
      <Link href={links.meeting(id)} data-row>
        <span className="meeting-date">{date ? format.date(date) : shared.noDate}</span>{' '}
        <BodyLabel body={body ?? shared.noBody} organization={organization} />
      </Link>
      <span className="muted truncate">
        {status === 'partly-read' && <Badge tone="warning">{shared.partlyRead}</Badge>}{' '}
        {t.items((row.meeting ?? row).items)} ·{' '}
        {row.meeting && row.extract ? shared.extracts(row.meeting.extracts.length) : name}
      </span>
      {canReview && (
        <Link href={links.document(id)} aria-label={`${t.edit} ${name}`}>
          {t.edit}
        </Link>
      )}
      {papers.length > 0 && (
        <details>
          <summary className="muted">{t.papers(papers.length)}</summary>
          <ul>
            {papers.map((paper) => (
              <li key={paper.id}>
                <Link href={links.document(paper.id)}>{paper.name}</Link>
              </li>
            ))}
          </ul>
        </details>
      )}
    </li>
  );
}
