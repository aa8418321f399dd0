// Shows the versions of the open meeting, and what a new one has lost.
import { type UseMutationResult, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { ApiError, api } from '#apps/review/frame/api.ts';
import { catalogueQuery } from '#apps/review/frame/catalogue.ts';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { links } from '#apps/review/frame/links.ts';
import { useCan } from '#apps/review/frame/session.ts';
import { Badge } from '#apps/review/ui/badge.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { Dialog } from '#apps/review/ui/dialog.tsx';
import { Failure, useShown } from '#apps/review/ui/failure.tsx';
import { isPaperKind } from '#schemas/papers.ts';
import type { MeetingVersions, VersionRequest } from '#schemas/versions.ts';
import { ChoiceDialog } from '../papers/link-controls.tsx';
import { useWorkspace } from '../workspace.ts';
import { LostCorrectionText } from './lost-correction.tsx';
import { versionMessages } from './messages.ts';

const url = '/v1/versions';

function useVersions(id: string): MeetingVersions | undefined {
  return useQuery({ ...catalogueQuery<MeetingVersions>(url, { id }), enabled: useCan('read') }).data;
}

/** For the summary of a meeting. */
export function VersionsNote({ id }: { readonly id: string }): ReactNode {
  const t = useMessages(versionMessages);
  const { versions = [], isUnordered } = useVersions(id) ?? {};
  if (versions.length < 2) return null;
  return (
    <p className={`notice decision-facts ${isUnordered ? 'warning' : ''}`}>
      {isUnordered ? t.unordered : t.summarised(versions.length)}
      {versions.map(({ id, path }, at) => (
        <span key={id}>
          <Link href={links.document(id)}>{path}</Link>{' '}
          {!isUnordered && at === versions.length - 1 && <Badge tone="success">{t.counts}</Badge>}
        </span>
      ))}
    </p>
  );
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
  const [t, change, found] = [useMessages(versionMessages), useChange(), useVersions(useWorkspace().record.id)];
  const [previous, last] = found?.versions.slice(-2) ?? [];
  if (!found || !previous || !last) return null;
  const { id, lostItems, lostCorrections } = found;
  if (found.isUnordered)
    return (
      <div className="notice warning version-notice">
        <p>{t.unordered}</p>
        <ul className="plain-list">
          {found.versions.map((each) => (
            <li key={each.id}>
              <Link href={links.document(each.id)}>{each.path}</Link>{' '}
              <Action change={change} request={{ action: 'order', ids: [each.id] }}>
                {t.use}
              </Action>
            </li>
          ))}
        </ul>
        <Failure error={change.error} />
      </div>
    );
  if (id !== last.id)
    return (
      <p className="notice warning version-notice">
        {t.replaced} <Link href={links.document(last.id)}>{last.path}</Link>
      </p>
    );
  return (
    <>
      {lostItems && (
        <div className="notice warning version-notice">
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
        <details className="notice warning version-notice" open={lostCorrections.length <= 3}>
          <summary>{t.lost(lostCorrections.length)}</summary>
          <p>{t.lostHelp}</p>
          <ul className="plain-list">
            {lostCorrections.map((lost) => (
              <li key={lost.key}>
                <LostCorrectionText lost={lost} />{' '}
                <Action change={change} request={{ action: 'dismiss', id, keys: [lost.key] }}>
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
  const [{ record }, mayJoin, [isChoosing, setChoosing]] = [useWorkspace(), useCan('review'), useState(false)];
  const [t, format, change, found] = [useMessages(versionMessages), useFormat(), useChange(), useVersions(record.id)];
  const versions = found && found.versions.length > 1 ? found.versions : [];
  if (!found || (versions.length === 0 && (!mayJoin || isPaperKind(record.documentKind)) && found.apart.length === 0))
    return null;
  return (
    <section className="document-details stack" aria-label={t.versions}>
      <h3>{t.versions}</h3>
      {versions.length > 0 && <p className="muted">{t.help}</p>}
      <ol className="plain-list stack">
        {versions.map(({ id, path, arrived, items }) => (
          <li key={id} aria-current={id === found.id || undefined}>
            <Link href={links.document(id)}>{path}</Link>{' '}
            <small className="muted">
              {[arrived && format.dateTime(arrived), t.items(items)].filter(Boolean).join(' · ')}
            </small>
            <div className="row">
              {id === versions.at(-1)?.id && !found.isUnordered ? (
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
      {found.apart.map(({ id, path }) => (
        <p key={id}>
          {t.apart} <Link href={links.document(id)}>{path}</Link>{' '}
          <Action change={change} request={{ action: 'join', ids: [found.id, id] }}>
            {t.rejoin}
          </Action>
        </p>
      ))}
      {mayJoin && (
        <div className="row">
          <Button small disabled={change.isPending} onClick={() => setChoosing(true)}>
            {t.joinOther}
          </Button>
        </div>
      )}
      {isChoosing && (
        <ChoiceDialog
          of="meetings"
          verb={t.join}
          onChoose={(id) => change.mutate({ action: 'join', ids: [found.id, id] })}
          onClose={() => setChoosing(false)}
        />
      )}
      <JoinFailure change={change} />
    </section>
  );
}

/** The server refuses to join meetings with different business until the user has confirmed it. */
function JoinFailure({ change }: Pick<ActionProps, 'change'>): ReactNode {
  const t = useMessages(versionMessages);
  const { error, variables } = change;
  useShown(error);
  if (variables?.action !== 'join' || variables.confirmed || !(error instanceof ApiError && error.code === 'conflict'))
    return <Failure error={error} />;
  return (
    <Dialog title={t.otherBusiness} onClose={change.reset}>
      <p>{t.otherBusinessHelp}</p>
      <div className="row">
        <Button variant="primary" onClick={change.reset}>
          {t.keepApart}
        </Button>
        <Button onClick={() => change.mutate({ ...variables, confirmed: true })}>{t.joinAnyway}</Button>
      </div>
    </Dialog>
  );
}
