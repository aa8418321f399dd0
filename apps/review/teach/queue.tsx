// The review queue: templates by expected benefit, each with the documents to review next.
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { QueuedDocument, QueuedTemplate, ReviewQueue } from '#schemas/learning/teaching.ts';
import { api } from '../frame/api.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { Badge } from '../ui/badge.tsx';
import { Button } from '../ui/button.tsx';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';
import { ProgressBar, pollInterval } from './progress.tsx';
import { RollBack } from './roll-back.tsx';

const pageSize = 20;

export function Queue(): ReactNode {
  const t = useMessages(messages);
  const [limit, setLimit] = useState(pageSize);
  const query = useQuery({
    queryKey: ['teach', 'queue', limit],
    queryFn: () => api<ReviewQueue>(`/v1/review-queue?limit=${limit}`),
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => (state.data?.indexing && !state.error ? pollInterval : false),
  });
  return (
    <QueryState query={query}>
      {({ templates, total, indexing, job }) => (
        <>
          <p className="muted">{t.intro}</p>
          {job && (
            <p className="notice info">
              <Link href={`/teach?job=${job}`}>{t.running}</Link>
            </p>
          )}
          {indexing && <ProgressBar label={t.indexing} progress={indexing} />}
          {!indexing && total === 0 && (
            <EmptyState title={t.empty}>
              <Link href="/manage">{t.upload}</Link>
            </EmptyState>
          )}
          {templates.map((template) => (
            <Template key={(template.examples[0] ?? template.next[0])?.id} template={template} />
          ))}
          {total > templates.length && (
            <Button disabled={query.isFetching} onClick={() => setLimit(limit + pageSize)}>
              {t.more}
            </Button>
          )}
        </>
      )}
    </QueryState>
  );
}

function Template({ template }: { readonly template: QueuedTemplate }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const { name, size, quality, reviewed, next, examples, profile, weightsIgnored } = template;
  return (
    <section className="card stack">
      <div className="row spread">
        <div>
          <h2>{name}</h2>
          <p className="muted">
            {t.documents(size)} · {t.reviewedCount(reviewed)}
            {size > reviewed && ` · ${t.quality(format.percent(quality))}`}
          </p>
        </div>
        <div className="row">
          {profile && (
            <>
              {!weightsIgnored && <Badge tone="success">{t.learned}</Badge>}
              <RollBack profile={profile} />
            </>
          )}
          {examples[0] && (
            <Link className={profile ? 'button' : 'button primary'} href={`/teach?document=${examples[0].id}`}>
              {profile ? t.learnAgain : t.learn}
            </Link>
          )}
        </div>
      </div>
      {weightsIgnored && <p className="notice warning">{t.weightsIgnored}</p>}
      <div className="teach-columns">
        <Documents title={t.next} empty={t.allReviewed} documents={next} />
        <Documents title={t.reviewed} empty={t.noneReviewed} documents={examples} />
      </div>
    </section>
  );
}

interface DocumentsProps {
  readonly title: string;
  readonly empty: string;
  readonly documents: readonly QueuedDocument[];
}

function Documents({ title, empty, documents }: DocumentsProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  return (
    <div>
      <h3>{title}</h3>
      <ul className="plain-list">
        {documents.length === 0 && <li className="muted">{empty}</li>}
        {documents.map(({ id, name, date, pages, status }) => (
          <li key={id}>
            <Link className="truncate" href={`/documents/${id}`}>
              {name}
            </Link>
            {status === 'corrected' && <Badge tone="info">{t.started}</Badge>}
            <span className="muted teach-aside">
              {date && `${format.date(date)} · `}
              {t.pages(pages)}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}
