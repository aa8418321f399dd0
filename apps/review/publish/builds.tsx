// The forms that build the website and an export, with the progress and result of each.

import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { BuildList } from '#apps/server/publishing/build-routes.ts';
import type { BuildRequest, BuildStatus } from '#operations/services/builds/schemas.ts';
import type { SiteSettings } from '#operations/services/builds/settings.ts';
import { api, request } from '../frame/api.ts';
import { useFormat } from '../frame/format.ts';
import { useLanguage, useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { ProgressBar, pollInterval } from '../teach/progress.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';
import { SiteFields } from './site-fields.tsx';

/** A change of the catalogue may outdate a build. */
const queryKey = ['catalogue', 'builds'];

export function Builds(): ReactNode {
  const t = useMessages(messages);
  const { data } = useQuery({
    queryKey,
    queryFn: () => api<BuildList>('/v1/builds'),
    refetchInterval: ({ state }) => !!state.data?.builds.some((build) => build.state === 'running') && pollInterval,
  });
  const stored = useQuery({
    queryKey: ['site-settings'],
    queryFn: () => api<SiteSettings>('/v1/site-settings'),
    gcTime: 0,
  });
  const [edited, setEdited] = useState<SiteSettings | null>(null);
  const [format, setFormat] = useState<keyof typeof t.formats>('xlsx');
  const { language } = useLanguage();
  const office = (format === 'xlsx' || format === 'pdf') && { office: language };
  const [all, setAll] = useState(false);
  return (
    <div className="stack manage">
      <QueryState query={stored}>
        {(settings) => (
          <BuildForm list={data} body={{ kind: 'site', settings: edited ?? settings }}>
            <SiteFields settings={edited ?? settings} onChange={setEdited} />
            {data?.siteFolder && (
              <p className="muted">
                {t.siteFolder} <code>{data.siteFolder}</code>
              </p>
            )}
          </BuildForm>
        )}
      </QueryState>
      <BuildForm list={data} body={{ kind: 'export', format, all, ...office }}>
        {data?.dataset && (
          <p className="muted">
            {t.datasetPlace} <code>{data.dataset}</code>
          </p>
        )}
        <select
          aria-label={t.format}
          value={format}
          onChange={({ target }) => setFormat(target.value as typeof format)}
        >
          {Object.entries(t.formats).map(([name, label]) => (
            <option key={name} value={name}>
              {label}
            </option>
          ))}
        </select>
        {format === 'bagit' && <p className="notice warning">{t.bagit}</p>}
        <label className="check">
          <input type="checkbox" checked={all} required={format === 'bagit'} onChange={() => setAll(!all)} />
          {t.all}
        </label>
      </BuildForm>
    </div>
  );
}

function BuildForm({
  list,
  body,
  children,
}: {
  list: BuildList | undefined;
  body: BuildRequest;
  children: ReactNode;
}): ReactNode {
  const t = useMessages(messages);
  const client = useQueryClient();
  const build = list?.builds.find(({ kind }) => kind === body.kind);
  const isRunning = build?.state === 'running';
  const { mutate, error, isPending } = useMutation({
    mutationFn: () =>
      isRunning ? request(`/v1/builds/${build.id}`, { method: 'DELETE' }) : request('/v1/builds', { body }),
    onSettled: () => client.invalidateQueries({ queryKey }),
  });
  return (
    <form
      className="card stack"
      aria-label={t[body.kind].title}
      onSubmit={(event) => {
        event.preventDefault();
        if (!isRunning) mutate();
      }}
    >
      <h2>{t[body.kind].title}</h2>
      <p className="muted">{t[body.kind].hint}</p>
      {children}
      <div className="row">
        <Button type="submit" variant={body.kind === 'site' ? 'primary' : 'default'} disabled={isPending || isRunning}>
          {t[body.kind].start}
        </Button>
        {isRunning && (
          <Button disabled={isPending} onClick={() => mutate()}>
            {t.cancel}
          </Button>
        )}
      </div>
      <Failure error={error} />
      {isRunning && <ProgressBar label={t.steps[build.progress?.step ?? 'read']} progress={build.progress ?? null} />}
      {build && !isRunning && !isPending && <Result build={build} isInFolder={!!list?.siteFolder} />}
    </form>
  );
}

function Result({ build, isInFolder }: { readonly build: BuildStatus; readonly isInFolder: boolean }): ReactNode {
  const t = useMessages(messages);
  const { meeting } = useFormat();
  const { id, kind, state, format, all, documents = 0, files, leftOut = [], problems, outdated } = build;
  if (state === 'failed') return <Failure error={new Error(problems.join(' '))} />;
  if (outdated && !files) return null;
  const omitted = leftOut.map(({ reason, count }) => `${count} ${t.leftOutReasons[reason] ?? t.unreadable}`).join(', ');
  return (
    <>
      <p role="status" className={outdated || all || documents === 0 ? 'notice warning' : 'notice success'}>
        {outdated
          ? t.outdated
          : [files ? t[kind].done(documents) : t.nothingCleared, omitted && `${t.leftOut} ${omitted}.`].join(' ')}{' '}
        {all && t.internal}
      </p>
      {build.undecided?.map(({ id: document, name, date, matches }) => (
        <p key={document} className="notice warning">
          <Link href={links.document(document)}>{meeting(name, date)}</Link>: {t.undecided} <q>{matches.join('; ')}</q>
        </p>
      ))}
      {build.withheldTexts && (
        <p className="notice warning">
          {t.withheldTexts} <q>{build.withheldTexts.join('; ')}</q>
        </p>
      )}
      {problems.map((problem) => (
        <p key={problem} className="notice warning" lang="en">
          {problem}
        </p>
      ))}
      {!!files && (
        <div className="row">
          {kind === 'site' && (
            <a className="button" href={`/v1/builds/${id}/site/index.html`} target="_blank" rel="noreferrer">
              {t.openSite}
            </a>
          )}
          <a className="button" href={`/v1/builds/${id}/download`} download>
            {format === 'xlsx' ? t.downloadWorkbook : `${t.download}${format ? ` (${format})` : ''}`}
          </a>
          {kind === 'site' && !isInFolder && <p className="muted">{t.upload}</p>}
        </div>
      )}
    </>
  );
}
