// Follows a search, lists the followed ones, and shows the timeline of one.

import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link, useLocation, useParams } from 'wouter';
import type { FollowedList, FollowedSearch, SearchTimeline } from '#catalogue/news/schema.ts';
import { Timeline } from '../cases/case-page.tsx';
import { api, type RequestOptions } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { type Parameters, withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { useTitle } from '../frame/title.ts';
import { CompareLink } from '../search/compare-page.tsx';
import { Badge } from '../ui/badge.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';

const url = '/v1/followed';

function useChange(): UseMutationResult<FollowedSearch, Error, RequestOptions & { readonly id?: string }> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ id, ...options }) => api<FollowedSearch>(id ? `${url}/${id}` : url, options),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue', url] }),
  });
}

/** Takes the parameters of the search page. */
export function FollowButton({ parameters }: { readonly parameters: Parameters }): ReactNode {
  const t = useMessages(messages);
  const [isOpen, setOpen] = useState(false);
  const query = Object.fromEntries(Object.entries(parameters).filter(([name, value]) => value && name !== 'sort'));
  if (!useCan('review') || Object.keys(query).length === 0) return null;
  return (
    <>
      <Button small onClick={() => setOpen(true)}>
        {t.follow}
      </Button>
      {isOpen && <FollowDialog query={query} onClose={() => setOpen(false)} />}
    </>
  );
}

function FollowDialog({ query, onClose }: { readonly query: Parameters; onClose(): void }): ReactNode {
  const t = useMessages(messages);
  const [name, setName] = useState(query.q?.slice(0, 100) ?? '');
  const [change, [, navigate]] = [useChange(), useLocation()];
  const { searches = [] } = useCatalogue<FollowedList>(url).data ?? {};
  const isTaken = change.isIdle && searches.some((other) => other.name.toLowerCase() === name.trim().toLowerCase());
  const save = (): void =>
    change.mutate({ body: { name, query } }, { onSuccess: ({ id }) => navigate(`/followed/${id}`) });
  return (
    <Dialog title={t.follow} onClose={onClose}>
      <form className="stack" action={save}>
        <label className="field">
          {t.name}
          <input required maxLength={100} value={name} onChange={({ target }) => setName(target.value)} />
        </label>
        <p className={isTaken ? 'notice warning' : 'muted'}>{isTaken ? t.taken : t.followHelp}</p>
        <Failure error={change.error} />
        <Button type="submit" variant="primary" disabled={isTaken || change.isPending}>
          {t.save}
        </Button>
      </form>
    </Dialog>
  );
}

export function FollowedPage(): ReactNode {
  const [t, canReview, change] = [useMessages(messages), useCan('review'), useChange()];
  useTitle(t.followed);
  const row = ({ id, name, query, published, masked }: FollowedList['searches'][number]): ReactNode => (
    <li key={id} className="card row spread">
      <div>
        <Link href={`/followed/${id}`}>{name}</Link>
        <p className="muted">{Object.values(query).filter(Boolean).join(' · ')}</p>
      </div>
      <div className="row">
        {masked && <Badge tone="warning">{t.masked}</Badge>}
        <label className="check">
          <input
            type="checkbox"
            checked={published}
            disabled={!canReview}
            onChange={() => change.mutate({ id, method: 'PATCH', body: { published: !published } })}
          />
          {t.published}
        </label>
        <Button small disabled={!canReview} onClick={() => change.mutate({ id, method: 'DELETE' })}>
          {t.remove}
        </Button>
      </div>
    </li>
  );
  return (
    <div className="page stack">
      <h1>{t.followed}</h1>
      <Failure error={change.error} />
      <div role="status">
        {change.data && change.variables?.method === 'DELETE' && (
          <p className="notice info">
            {t.removed(change.data.name)}{' '}
            <Button small onClick={() => change.mutate({ id: 'undo', method: 'POST' })}>
              {t.undo}
            </Button>
          </p>
        )}
      </div>
      <QueryState query={useCatalogue<FollowedList>(url)}>
        {({ searches }) =>
          searches.length === 0 ? (
            <EmptyState title={t.none}>{t.noneHelp}</EmptyState>
          ) : (
            <>
              <p className="muted">{t.publishHelp}</p>
              <ul className="plain-list stack">{searches.map(row)}</ul>
            </>
          )
        }
      </QueryState>
    </div>
  );
}

export function SearchTimelinePage(): ReactNode {
  const t = useMessages(messages);
  const query = useCatalogue<SearchTimeline>(`${url}/${useParams().id}`);
  useTitle(query.data?.name);
  const lacks = (words: readonly string[]): string | undefined =>
    words.length > 0 ? t.lacks(words.join(', ')) : undefined;
  return (
    <QueryState query={query}>
      {({ name, query: parameters, total, steps }) => (
        <Timeline title={name} steps={steps.map((step) => ({ ...step, lacks: lacks(step.missing) }))}>
          {t.hits(total)} · {total > steps.length && `${t.latestHits(steps.length)} · `}
          <Link href={withQuery('/search', parameters)}>{t.open}</Link> <CompareLink parameters={parameters} />
        </Timeline>
      )}
    </QueryState>
  );
}
