// Supplied metadata, facts about the file, downloads, and the other meetings of a volume.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useCatalogue } from '#apps/review/frame/catalogue.ts';
import { useFormat } from '#apps/review/frame/format.ts';
import { useLanguage, useMessages } from '#apps/review/frame/language.tsx';
import { useCan } from '#apps/review/frame/session.ts';
import { DocumentActions } from '#apps/review/manage/document-actions.tsx';
import { useKind } from '#apps/review/manage/kind-switch.tsx';
import { useTerm } from '#apps/review/ui/term.tsx';
import type { MeetingDates } from '#catalogue/browse/documents.ts';
import { CommandRow } from '../commands/command-button.tsx';
import { factMessages } from '../messages/facts.ts';
import { messages } from '../messages/page.ts';
import { detailMessages } from '../messages/panels.ts';
import { useWorkspace } from '../workspace.ts';

export function Details(): ReactNode {
  const t = useMessages(detailMessages);
  const { kinds, sources } = useMessages(factMessages);
  const term = useTerm();
  const format = useFormat();
  const languages = new Intl.DisplayNames(useLanguage().language, { type: 'language' });
  const { record, meetings } = useWorkspace();
  const { id, file, extraction, language, supplied = {} } = record;
  const transcriptions = extraction.pages.flatMap(({ transcription: own }) =>
    own ? `${own.name} (${own.producer ?? own.format})` : [],
  );
  const kind = useKind(record);
  const canRead = useCan('read');
  const url = supplied.sourceUrl ?? '';
  const source = /^https?:\/\//i.test(url) ? (
    <a href={url} target="_blank" rel="noreferrer">
      {url}
    </a>
  ) : (
    url
  );
  return (
    <div className="document-details stack">
      <Properties
        title={t.supplied}
        rows={[
          [kinds.organization, supplied.organization],
          [kinds.body, supplied.body],
          [kinds.date, supplied.date],
          [t.shelfMark, supplied.shelfMark],
          [t.sourceUrl, source],
          [t.access, supplied.access],
          ...Object.entries(supplied.extra ?? {}),
        ]}
      />
      <Properties
        title={t.document}
        rows={[
          [t.file, file.path ?? file.name],
          [t.documentKind, term('kind', kind)],
          [t.pages, file.part ? `${file.part.firstPage}–${file.part.lastPage}` : file.pageCount],
          [t.ocrPages, extraction.coverage.ocrPages + extraction.coverage.mixedPages],
          [t.transcription, [...new Set(transcriptions)].join(', ')],
          [t.language, language !== 'und' && languages.of(language)],
          [t.quality, extraction.quality !== undefined && format.percent(extraction.quality)],
          [sources.profile, extraction.profile?.name],
          [t.version, extraction.pipelineVersion],
          ['ID', id],
        ]}
      />
      <p className="row">
        {canRead && (
          <a className="button" href={`/v1/documents/${id}/original`} download>
            {t.original}
          </a>
        )}
        <a className="button" href={`/v1/documents/${id}/record`} download={`${id}.json`}>
          {t.record}
        </a>
      </p>
      <DocumentActions record={record} />
      {meetings.length > 1 && <Meetings />}
    </div>
  );
}

/** Leaves out the rows without a value. */
function Properties({ title, rows }: { readonly title: string; readonly rows: [string, ReactNode][] }): ReactNode {
  const filled = rows.filter(([, value]) => value);
  if (filled.length === 0) return null;
  return (
    <>
      <h2>{title}</h2>
      <dl>
        {filled.map(([label, value]) => (
          <div key={label}>
            <dt className="muted">{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

function Meetings(): ReactNode {
  const t = useMessages(detailMessages);
  const { onPage } = useMessages(messages);
  const { meetings, record } = useWorkspace();
  const format = useFormat();
  const dates = useCatalogue<MeetingDates>('/v1/meeting-dates', { file: record.file.sha256 }).data?.dates;
  return (
    <>
      <h2>{t.meetings}</h2>
      <CommandRow names={['joinPrevious']} />
      <ol>
        {meetings.map(({ id, firstPage }) => (
          <li key={id}>
            {id === record.id ? (
              <strong>{format.meeting(onPage(firstPage), record.meeting.date)}</strong>
            ) : (
              <Link href={`/documents/${id}`}>{format.meeting(onPage(firstPage), dates?.[id])}</Link>
            )}
          </li>
        ))}
      </ol>
    </>
  );
}
