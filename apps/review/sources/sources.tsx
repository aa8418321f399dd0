// The sources and outputs of the archive, each with its last result. Only for an administrator.
import './sources.css';
import { type ReactNode, useState } from 'react';
import { isSource, type ShownPlace, withMeetings } from '#schemas/updates.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { messages as answerMessages } from '../publication/messages.ts';
import { ProgressBar } from '../teach/progress.tsx';
import { Badge } from '../ui/badge.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { AddSheet } from './add-sheet.tsx';
import { AddSource } from './add-source.tsx';
import { messages } from './messages.ts';
import { Permission } from './permission.tsx';
import { Problems } from './problems.tsx';
import { useChange, useSourceMeetings, useUpdateStatus } from './requests.ts';

export function Sources(): ReactNode {
  const t = useMessages(messages);
  const { dateTime } = useFormat();
  const { places: listed = [], running, progress, next, updated, error } = useUpdateStatus() ?? {};
  const places = withMeetings(listed, useSourceMeetings(updated));
  const start = useChange();
  const outputs = places.filter((place) => !isSource(place));
  return (
    <section className="card stack manage" aria-label={t.title}>
      <h2>{t.title}</h2>
      <p className="muted">{t.hint}</p>
      <AddSource />
      <AddSheet />
      <PlaceList places={places.filter(isSource)} />
      {outputs.length > 0 && <h3>{t.outputs}</h3>}
      <PlaceList places={outputs} />
      {error && !running && <Failure error={new Error(error)} title={t.failed} />}
      <Failure error={start.error} />
      {running && (
        <ProgressBar label={`${t.updating} ${progress?.place ?? ''}`} progress={progress?.total ? progress : null} />
      )}
      {!running && places.some(({ paused }) => !paused) && (
        <div className="row">
          <Button disabled={start.isPending} onClick={() => start.mutate({ url: '/v1/updates' })}>
            {t.update}
          </Button>
          {next && <span className="muted">{t.next(dateTime(next))}</span>}
        </div>
      )}
    </section>
  );
}

function PlaceList({ places }: { readonly places: readonly ShownPlace[] }): ReactNode {
  if (places.length === 0) return null;
  return (
    <ul className="plain-list source-list">
      {places.map((place) => (
        <PlaceRow key={place.id} {...place} />
      ))}
    </ul>
  );
}

function PlaceRow({ options, latestMeeting, isSilent, bodies = [], ...shown }: ShownPlace): ReactNode {
  const { id, kind, place, answer, waitsFor, keepsPublic = false, paused, last } = shown;
  const t = useMessages(messages);
  const { badges } = useMessages(answerMessages);
  const { date, dateTime } = useFormat();
  const { mutate, error, isPending } = useChange();
  const [isRemoving, setRemoving] = useState(false);
  const url = `/v1/sources/${id}`;
  const hasFailed = last?.count === 0 && last.problems.some(({ path }) => path === undefined);
  const { count = 0, replaced = 0 } = last ?? {};
  const counts = [
    (count > replaced || replaced === 0) &&
      t[kind === 'site' || kind === 'index' || kind === 'dataset' ? kind : kind === 'export' ? 'site' : 'read'](
        count - replaced,
      ),
    replaced > 0 && t.replaced(replaced),
  ];
  const excluded = [options.excludeBodies ?? [], options.exclude ?? []].flat().map((name) => name || t.noBody);
  const choice = [
    bodies.length > 0 && t.chosenBodies(bodies.join(', ')),
    excluded.length > 0 && t.leftOut(excluded.join(', ')),
  ].filter(Boolean);
  const result = hasFailed ? t.failed : counts.filter(Boolean).join(' ');
  return (
    <li className="stack">
      <div className="row spread">
        <div>
          {isSource({ kind }) && typeof options.organization === 'string' && `${options.organization}: `}
          <strong>{place}</strong>{' '}
          {isSource({ kind }) && <Badge>{badges[waitsFor ? 'needs-approval' : (answer ?? 'none')]}</Badge>}
          {kind !== 'subfolder' && <p className="muted">{last ? `${dateTime(last.time)}: ${result}` : t.notYet}</p>}
          {kind === 'address' && choice.length > 0 && <p className="muted">{[...choice, t.newBodies].join(' ')}</p>}
          {latestMeeting && (
            <p className={isSilent ? 'notice warning' : 'muted'}>
              {t.latest(date(latestMeeting))} {isSilent && t.silent}
            </p>
          )}
        </div>
        <div className="row">
          {isRemoving && t.confirmRemoval}
          <Button
            small
            variant={isRemoving ? 'danger' : 'default'}
            onClick={() => (isRemoving ? mutate({ url, method: 'DELETE' }) : setRemoving(true))}
          >
            {t.remove}
          </Button>
          {isRemoving && (
            <Button small onClick={() => setRemoving(false)}>
              {t.cancel}
            </Button>
          )}
        </div>
      </div>
      {kind === 'address' && (
        <label className="check">
          <input
            type="checkbox"
            checked={keepsPublic}
            onChange={() => mutate({ url: `${url}/settings`, body: { keepsPublic: !keepsPublic } })}
          />
          {t.keepPublic}
        </label>
      )}
      <Permission
        problems={last?.problems ?? []}
        isGiven={options.withPermission === true}
        disabled={paused || isPending}
        onChange={(withPermission) => mutate({ url: '/v1/sources', body: { place, withPermission } })}
      />
      {paused && (
        <div className="notice info row spread">
          <p>{t.paused}</p>
          <Button small onClick={() => mutate({ url: `${url}/resumption` })}>
            {t.resume}
          </Button>
        </div>
      )}
      <Problems problems={last?.problems.filter(({ dismissed }) => !dismissed) ?? []}>
        <Button small onClick={() => mutate({ url: `${url}/dismissal`, body: { until: last?.time } })}>
          {t.dismiss}
        </Button>
      </Problems>
      <Failure error={error} />
    </li>
  );
}
