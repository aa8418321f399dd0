// A meeting for reading: who was there, and what was decided. No page of the minutes is loaded until a fact is clicked.
import './meetings.css';
import { type ReactNode, useEffect } from 'react';
import { Link, Redirect } from 'wouter';
import type { MeetingSummary } from '#catalogue/browse/summary.ts';
import { FactDialog } from '../decisions/reader.tsx';
import { VersionsNote } from '../document/versions/versions.tsx';
import { ApiError } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { useTitle } from '../frame/title.ts';
import { bodyNames } from '../ui/body-names.ts';
import { QueryState } from '../ui/states.tsx';
import { useTerm } from '../ui/term.tsx';
import { messages } from './messages.ts';
import { Files, Items } from './summary-items.tsx';

export function SummaryPage({ params: { id } }: { readonly params: { readonly id: string } }): ReactNode {
  const query = useCatalogue<MeetingSummary>('/v1/meeting/summary', { id });
  // The document's own page shows a paper, and says why a document is not in the catalogue.
  if (query.data?.isPaper || (query.error instanceof ApiError && query.error.status === 404))
    return <Redirect replace to={links.document(id) + location.search} />;
  return <QueryState query={query}>{(summary) => <Summary id={id} summary={summary} />}</QueryState>;
}

function Summary({ id, summary }: { readonly id: string; readonly summary: MeetingSummary }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const canReview = useCan('review');
  const { values, set } = useFilters(['item', 'document', 'fact']);
  const { date, startTime, location, partlyRead, items, attachments, papers } = summary;
  const [body = t.meeting, organization] = bodyNames(summary.body, summary.organization);
  const title = [body, date && format.date(date)].filter(Boolean).join(' · ');
  const linked = values.item && `${id}.${values.item}`;
  const files = [...attachments, ...papers.map(({ id, name }) => ({ name, paper: id }))];
  const [document, fact] = [values.document || id, values.fact];
  const ownItems = items.filter((item) => item.document === document);
  useTitle(title);
  useEffect(() => window.document.getElementById(linked)?.scrollIntoView({ block: 'center' }), [linked]);
  return (
    <div className="page stack meeting-summary">
      <div className="row spread">
        <div>
          <h1>{title}</h1>
          <p className="muted">{[organization, startTime, location].filter(Boolean).join(' · ')}</p>
        </div>
        <Link className="button" href={linked ? links.item(linked) : links.document(summary.id)}>
          {canReview ? t.edit : t.read}
        </Link>
      </div>
      <VersionsNote id={summary.id} />
      {partlyRead && <p className="notice warning">{t.unread}</p>}
      <Attendance attendance={summary.attendance} />
      <Items items={items} linked={linked} onOpen={(document, fact) => set({ document, fact })} />
      {files.length > 0 && (
        <section className="card" aria-label={t.papersTitle}>
          <h2>{t.papersTitle}</h2>
          <Files files={files} />
        </section>
      )}
      {fact && (
        <FactDialog
          document={document}
          fact={fact}
          title={ownItems.find((item) => `${fact}/`.startsWith(`${item.fact}/`))?.title ?? title}
          decision={ownItems.flatMap(({ decisions }) => decisions).find((each) => each.fact === fact)}
          onClose={() => set({ document: '', fact: '' }, { replace: true })}
        />
      )}
    </div>
  );
}

function Attendance({ attendance }: Pick<MeetingSummary, 'attendance'>): ReactNode {
  const t = useMessages(messages);
  const term = useTerm();
  if (attendance.length === 0) return null;
  return (
    <section className="card" aria-label={t.attendance}>
      <h2>{t.attendance}</h2>
      {Array.from(
        Map.groupBy(attendance, ({ status }) => status),
        ([status, people]) => (
          <p key={status} className="decision-facts">
            <span className="muted">{status === 'unknown' ? t.listed : term('attendance', status)}:</span>
            {people.map(({ name, person, role }) => (
              <span key={person ?? name}>
                {person ? <Link href={links.person(person)}>{name}</Link> : name}{' '}
                {role !== 'member' && role !== 'unknown' && <small className="muted">{term('role', role)}</small>}
              </span>
            ))}
          </p>
        ),
      )}
    </section>
  );
}
