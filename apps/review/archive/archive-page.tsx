// The start page: uploads, failures, the coverage chart and the document list.
import { UploadQuestion } from '../publication/upload-question.tsx';
import './archive.css';
import { type ReactNode, useState } from 'react';
import type { Overview } from '../../../catalogue/browse/overview.ts';
import { CheckUpLink } from '../check-up/check-up-page.tsx';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { useTitle } from '../frame/title.ts';
import { MergeButton } from '../manage/merge-dialog.tsx';
import { OrganizationQuestion } from '../organization/question.tsx';
import { Badge } from '../ui/badge.tsx';
import { Button } from '../ui/button.tsx';
import { useListKeys } from '../ui/list-keys.ts';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { CoverageChart } from './coverage-chart.tsx';
import { DocumentList, filterNames } from './document-list.tsx';
import { FailuresDialog } from './failures-dialog.tsx';
import { messages } from './messages.ts';
import { ModelNotice } from './model/notice.tsx';
import { ModelRunButton } from './model/run-dialog.tsx';
import { ArchivePoorPages } from './poor-pages/notice.tsx';
import { ModelsOffer } from './upload/models-offer.tsx';
import { UploadButton } from './upload/upload-button.tsx';
import { UploadList } from './upload/upload-list.tsx';

export function ArchivePage(): ReactNode {
  const t = useMessages(messages);
  const canUpload = useCan('write');
  const canReview = useCan('review');
  const filters = useFilters(filterNames);
  const query = useCatalogue<Overview>('/v1/overview');
  const [showsModel, setShowsModel] = useState(false);
  const hasFiles = !!(query.data?.documents || query.data?.failed);
  useTitle(t.title);
  useListKeys();
  return (
    <div className="page stack">
      <div className="row spread">
        <div className="row archive-title">
          <h1>{t.title}</h1>
          {query.data && <Counts overview={query.data} />}
          {!!query.data?.documents && <MergeButton subject="body" />}
          {!!query.data?.documents && <CheckUpLink changedAt={query.dataUpdatedAt} />}
          {hasFiles && canReview && (
            <ModelRunButton filters={filters.values} isOpen={showsModel} setOpen={setShowsModel} />
          )}
        </div>
        {canUpload && <UploadButton />}
      </div>
      <ModelsOffer />
      <UploadList />
      {canReview && <UploadQuestion />}
      {canReview && !!query.data?.documents && query.data.waiting === 0 && <OrganizationQuestion />}
      {canReview && <ModelNotice hasFiles={hasFiles} onOpen={() => setShowsModel(true)} />}
      {canReview && !!query.data?.documents && query.data.waiting === 0 && (
        <ArchivePoorPages documents={query.data.documents} onModel={() => setShowsModel(true)} />
      )}
      <QueryState query={query}>
        {(overview) =>
          overview.documents === 0 ? (
            <div className="card archive-empty">
              <EmptyState title={t.empty}>{canUpload ? t.emptyUpload : t.emptyReadOnly}</EmptyState>
            </div>
          ) : (
            <>
              <CoverageChart bodies={overview.bodies} filters={filters} />
              <DocumentList overview={overview} filters={filters} />
            </>
          )
        }
      </QueryState>
    </div>
  );
}

function Counts({ overview: { documents, counts, waiting, failed } }: { readonly overview: Overview }): ReactNode {
  const t = useMessages(messages);
  const [showsFailures, setShowsFailures] = useState(false);
  return (
    <>
      <span className="muted">{t.documentCount(documents)}</span>
      {counts.meetings !== documents && <span className="muted">{t.meetingCount(counts.meetings)}</span>}
      {waiting > 0 && <Badge tone="info">{t.waitingCount(waiting)}</Badge>}
      {failed > 0 && (
        <Button small variant="danger" onClick={() => setShowsFailures(true)}>
          {t.failedCount(failed)}
        </Button>
      )}
      {showsFailures && <FailuresDialog onClose={() => setShowsFailures(false)} />}
    </>
  );
}
