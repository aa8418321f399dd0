// The start page: the archive's name, what is new, its latest business, the chart and the meetings.
import './meetings.css';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { Overview } from '#catalogue/browse/overview.ts';
import type { LatestBusiness } from '#catalogue/browse/summary.ts';
import { filterNames } from '../archive/document-list.tsx';
import { FailuresButton } from '../archive/failures-dialog.tsx';
import { messages as archiveMessages } from '../archive/messages.ts';
import { UploadForm } from '../archive/upload/upload-form.tsx';
import { Marks, Source } from '../decisions/row.tsx';
import { useCatalogue } from '../frame/catalogue.ts';
import { type Filters, useFilters } from '../frame/filters.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { useTitle } from '../frame/title.ts';
import { AddPage } from '../manage/add-page.tsx';
import { WaitingLine } from '../manage/waiting.tsx';
import { NewsSection } from '../news/news-section.tsx';
import { organizationsIn } from '../ui/body-names.ts';
import { useListKeys } from '../ui/list-keys.ts';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { CoverageChart } from './coverage-chart.tsx';
import { MeetingList } from './meeting-list.tsx';
import { messages } from './messages.ts';

/** With more organizations than this, the archive is not named after them. */
const maxNames = 3;

export function StartPage(): ReactNode {
  const t = useMessages(archiveMessages);
  const canUpload = useCan('write');
  const filters = useFilters(filterNames);
  const query = useCatalogue<Overview>('/v1/overview');
  return (
    <QueryState query={query}>
      {(overview) => {
        if (overview.documents > 0) return <Archive overview={overview} filters={filters} />;
        if (canUpload) return <AddPage />;
        return (
          <EmptyState title={t.empty}>
            <p>{t.emptyReadOnly}</p>
            <FailuresButton failed={overview.failed} />
          </EmptyState>
        );
      }}
    </QueryState>
  );
}

interface ArchiveProps {
  readonly overview: Overview;
  readonly filters: Filters<(typeof filterNames)[number]>;
}

function Archive({ overview, filters }: ArchiveProps): ReactNode {
  const t = useMessages(archiveMessages);
  const [canUpload, canReview, canRead] = [useCan('write'), useCan('review'), useCan('read')];
  const names = organizationsIn(overview);
  const title = names.length > 0 && names.length <= maxNames ? names.join(' · ') : t.title;
  useTitle(title);
  useListKeys();
  return (
    <div className="page stack">
      <div className="row archive-title">
        <h1>{title}</h1>
        <span className="muted">{t.meetingCount(overview.counts.meetings)}</span>
        <Link href={withQuery('/documents', filters.values)}>{t.documentCount(overview.documents)}</Link>
        {overview.waiting > 0 && <span className="badge info">{t.waitingCount(overview.waiting)}</span>}
        {/* For a reviewer, the line below leads to the failures. */}
        {!canReview && <FailuresButton failed={overview.failed} />}
      </div>
      <WaitingLine />
      {canRead && <NewsSection allMeetings={overview.counts.meetings} />}
      <Latest />
      {overview.bodies.length > 0 && <CoverageChart bodies={overview.bodies} filters={filters} />}
      <MeetingList overview={overview} filters={filters} />
      {canUpload && <UploadForm onlyDrop />}
    </div>
  );
}

function Latest(): ReactNode {
  const t = useMessages(messages);
  const { decisions = [] } = useCatalogue<LatestBusiness>('/v1/decisions/latest').data ?? {};
  if (decisions.length === 0) return null;
  return (
    <section className="card" aria-label={t.latest}>
      <div className="row spread">
        <h2>{t.latest}</h2>
        <Link href="/decisions">{t.allDecisions}</Link>
      </div>
      <ol className="plain-list latest-business">
        {decisions.map((decision) => (
          <li key={decision.id} className="decision-head">
            <div>
              <Link className="clamped" href={links.meeting(decision.item)}>
                {decision.title || decision.text}
              </Link>
              <Source decision={decision} />
            </div>
            <Marks decision={decision} />
          </li>
        ))}
      </ol>
    </section>
  );
}
