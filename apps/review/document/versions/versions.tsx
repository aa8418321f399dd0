// Shows the versions of the open meeting, and what a new one has lost.
import { type UseMutationResult, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { api } from '#apps/review/frame/api.ts';
import { catalogueQuery } from '#apps/review/frame/catalogue.ts';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { links } from '#apps/review/frame/links.ts';
import { useCan } from '#apps/review/frame/session.ts';
import { Failure } from '#apps/review/manage/notices.tsx';
import { Badge } from '#apps/review/ui/badge.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import type { MeetingVersions, VersionRequest } from '#schemas/versions.ts';
import { useWorkspace } from '../workspace.ts';
import { versionMessages } from './messages.ts';

const url = '/v1/versions';

/** Undefined unless there are several. */
function useVersions(): MeetingVersions | undefined {
  const { record } = useWorkspace();
  const { data } = useQuery({ ...catalogueQuery<MeetingVersions>(url, { id: record.id }), enabled: useCan('read') });
  return data && data.versions.length > 1 ? data : undefined;
}

function useChange(): UseMutationResult<unknown, Error, VersionRequest> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body) => api(url, { method: 'POST', body }),
    // The version that now counts may have taken over corrections.
    onSettled: () => client.invalidateQueries(),
  });
}

interface ActionProps {
  readonly change: ReturnType<typeof useChange>;
  readonly request: VersionRequest;
  readonly children: string;
}

function Action({ change, request, children }: ActionProps): ReactNode {
  return (
    useCan('review') && (
      <Button small disabled={change.isPending} onClick={() => change.mutate(request)}>
        {children}
      </Button>
    )
  );
}

export function VersionNotices(): ReactNode {
  const [t, change, found] = [useMessages(versionMessages), useChange(), useVersions()];
  const [previous, last] = found?.versions.slice(-2) ?? [];
  if (!found || !previous || !last) return null;
  const { id, lostItems, lostCorrections } = found;
  if (id !== last.id)
    return (
      <p className="notice warning">
        {t.replaced} <Link href={links.document(last.id)}>{last.path}</Link>
      </p>
    );
  return (
    <>
      {lostItems && (
        <div className="notice warning">
          <p>{t.lostItems(lostItems.now, lostItems.before)}</p>
          <div className="row">
            <Action change={change} request={{ action: 'order', ids: [id] }}>
              {t.keep}
            </Action>
            <Action change={change} request={{ action: 'order', ids: [previous.id] }}>
              {t.goBack}
            </Action>
          </div>
        </div>
      )}
      {lostCorrections.length > 0 && (
        <details className="notice warning" open={lostCorrections.length <= 3}>
          <summary>{t.lost(lostCorrections.length)}</summary>
          <p>{t.lostHelp}</p>
          <ul className="plain-list">
            {lostCorrections.map(({ key, document, correction, quote, values }) => (
              <li key={key}>
                <Link href={links.document(document)}>{t.correction(correction)}</Link> {quote && <q>{quote}</q>}
                {values.length > 0 && ` → ${values.join(', ')}`}{' '}
                <Action change={change} request={{ action: 'dismiss', id, keys: [key] }}>
                  {t.dismiss}
                </Action>
              </li>
            ))}
          </ul>
        </details>
      )}
      <Failure error={change.error} />
    </>
  );
}

export function VersionList(): ReactNode {
  const [t, format, change, found] = [useMessages(versionMessages), useFormat(), useChange(), useVersions()];
  if (!found) return null;
  return (
    <section className="document-details stack" aria-label={t.versions}>
      <h3>{t.versions}</h3>
      <p className="muted">{t.help}</p>
      <ol className="plain-list stack">
        {found.versions.map(({ id, path, arrived, items }) => (
          <li key={id} aria-current={id === found.id || undefined}>
            <Link href={links.document(id)}>{path}</Link>{' '}
            <small className="muted">
              {[arrived && format.dateTime(arrived), t.items(items)].filter(Boolean).join(' · ')}
            </small>
            <div className="row">
              {id === found.versions.at(-1)?.id ? (
                <Badge>{t.counts}</Badge>
              ) : (
                <Action change={change} request={{ action: 'order', ids: [id] }}>
                  {t.use}
                </Action>
              )}
              <Action change={change} request={{ action: 'take-out', id }}>
                {t.takeOut}
              </Action>
            </div>
          </li>
        ))}
      </ol>
      <Failure error={change.error} />
    </section>
  );
}
