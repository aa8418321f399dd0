// The progress of each uploaded file.

import { Fragment, type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { links } from '#apps/review/frame/links.ts';
import { messages as answerMessages } from '#apps/review/publication/messages.ts';
import { Badge, type Tone } from '#apps/review/ui/badge.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { useAdvice } from '../advice.ts';
import { messages } from './messages.ts';
import { clearFinished, includeTexts, isFinished, isRead, type Upload, useUploads } from './upload-queue.ts';

/** In the order of the list: what needs attention comes first. */
const tones: Readonly<Record<Upload['stage'], Tone>> = {
  failed: 'danger',
  'partly-read': 'warning',
  duplicate: 'info',
  working: 'info',
  checking: 'info',
  sending: 'info',
  queued: 'neutral',
  waiting: 'neutral',
  skipped: 'neutral',
  read: 'success',
};

const maxRows = 6;

const needsAction = ({
  stage,
  replacement,
  wasRemoved = false,
  stillNeedsApproval = false,
  isPaper = false,
}: Upload): boolean => isPaper || wasRemoved || stillNeedsApproval || stage === 'failed' || replacement !== undefined;

export function UploadList(): ReactNode {
  const t = useMessages(messages);
  const uploads = useUploads();
  const [showsAll, setShowsAll] = useState(false);
  if (uploads.length === 0) return null;
  const finished = uploads.filter(isFinished).length;
  // Files are compared when all are read, which is the last step of the delivery.
  const done = finished === uploads.length ? finished : Math.min(uploads.filter(isRead).length, uploads.length - 1);
  const texts = uploads.filter(({ textRequest }) => textRequest).length;
  const waiting = uploads.filter(({ problem }) => problem?.code === 'libreoffice').length;
  const shown = Object.keys(tones)
    .flatMap((stage) => uploads.filter((upload) => upload.stage === stage))
    .sort((one, other) => Number(needsAction(other)) - Number(needsAction(one)))
    .slice(0, showsAll ? undefined : maxRows);
  return (
    <section className="card stack uploads" aria-label={t.uploads}>
      <div className="row">
        <strong role="status">{t.finished(done, uploads.length)}</strong>
        <progress aria-label={t.uploads} value={done} max={uploads.length} />
        <Button small disabled={finished === 0} onClick={clearFinished}>
          {t.clear}
        </Button>
      </div>
      {texts > 0 && (
        <div className="row">
          <span role="alert">{t.skippedTexts(texts)}</span>
          <Button variant="primary" onClick={includeTexts}>
            {t.includeTexts}
          </Button>
        </div>
      )}
      {waiting > 0 && <p role="alert">{t.needLibreOffice(waiting)}</p>}
      <ul className="plain-list">
        {shown.map((upload) => (
          <UploadRow key={upload.key} upload={upload} />
        ))}
      </ul>
      {shown.length < uploads.length && (
        <Button small variant="quiet" onClick={() => setShowsAll(true)}>
          {t.others(uploads.length - shown.length)}
        </Button>
      )}
    </section>
  );
}

function UploadRow({ upload }: { readonly upload: Upload }): ReactNode {
  const { name, stage, sent, document, storedName, problem, retry, isPaper } = upload;
  const { replaces, earlierNames, notCarried, isWithheld } = upload.replacement ?? {};
  const t = useMessages(messages);
  const format = useFormat();
  const { stricter } = useMessages(answerMessages);
  const advice = useAdvice(problem);
  return (
    <li>
      <Badge tone={isPaper ? 'info' : tones[stage]}>
        {isPaper ? t.notMinutes : t.stages[stage]} {sent !== undefined && format.percent(sent)}
      </Badge>
      <span className="truncate" title={name}>
        {document && isFinished(upload) && !problem ? <Link href={links.document(document)}>{name}</Link> : name}
      </span>
      <span>
        {document && storedName && (
          <>
            {t.duplicate} <Link href={links.document(document)}>{storedName}</Link>
          </>
        )}
        {isPaper && t.paper}
        {upload.wasRemoved && t.returned}
        {upload.stillNeedsApproval && stricter}
        {replaces && t.replaces}
        {replaces?.map((id, index) => (
          <Fragment key={id}>
            {index > 0 && ','} <Link href={links.document(id)}>{earlierNames?.[index] ?? t.earlier(index + 1)}</Link>
            {index === replaces.length - 1 && '. '}
          </Fragment>
        ))}
        {isWithheld && <strong>{t.hiddenTextLost} </strong>}
        {notCarried && <strong>{t.notCarried(notCarried.length)} </strong>}
        {advice}{' '}
        <small className="muted" lang="en">
          {problem?.detail}
        </small>
      </span>
      {retry && (
        <Button small onClick={retry}>
          {t.retry}
        </Button>
      )}
    </li>
  );
}
