// The page of one case: the meetings that dealt with it, oldest first.
import './case.css';
import type { PropsWithChildren, ReactNode } from 'react';
import { Link } from 'wouter';
import type { CaseStep, CaseTimeline } from '#catalogue/browse/cases.ts';
import type { MarkedText } from '#catalogue/browse/results.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useTitle } from '../frame/title.ts';
import { Highlighted } from '../search/result-row.tsx';
import { Badge } from '../ui/badge.tsx';
import { useBodyNames } from '../ui/body-label.tsx';
import { useListKeys } from '../ui/list-keys.ts';
import { QueryState } from '../ui/states.tsx';
import { OutcomeBadge } from '../ui/term.tsx';
import { SeparateMatters } from './matter-edits.tsx';
import { messages } from './messages.ts';
import { Operative } from './operative.tsx';

export function CasePage(): ReactNode {
  const t = useMessages(messages);
  const query = useCatalogue<CaseTimeline>('/v1/case', useFilters(['id']).values);
  useTitle(query.data?.title);
  return (
    <>
      <QueryState query={query}>
        {({ title, number, steps }) => (
          <Timeline title={title} steps={steps}>
            {[`${t.case} ${number ?? ''}`, steps[0]?.organization, t.steps(steps.length)].filter(Boolean).join(' · ')}
          </Timeline>
        )}
      </QueryState>
      <SeparateMatters steps={query.data?.steps ?? []} />
    </>
  );
}

/** A hit of a followed search also has the words that matched, and a note on those that it lacks. */
type TimelineStep = CaseStep & { readonly match?: MarkedText | null; readonly lacks?: string | undefined };

/** The children make the line under the title. */
export function Timeline({
  title,
  steps,
  children,
}: PropsWithChildren<{ readonly title: string; readonly steps: readonly TimelineStep[] }>): ReactNode {
  useListKeys();
  return (
    <div className="page stack case-page">
      <div>
        <h1>{title}</h1>
        <p className="muted">{children}</p>
      </div>
      <ol className="plain-list">
        {steps.map((step) => (
          <Step key={step.item} {...step} />
        ))}
      </ol>
    </div>
  );
}

function Step({
  item,
  date,
  body,
  organization,
  number,
  title,
  page,
  closed,
  decisions,
  references,
  next,
  open,
  settled,
  match,
  lacks,
}: TimelineStep): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const meetings = new Map(
    references.map((reference) => [
      [reference.body, reference.date && format.date(reference.date)].filter(Boolean).join(', '),
      reference,
    ]),
  );
  meetings.delete('');
  const marked = (text: string): ReactNode => (match?.text === text ? <Highlighted {...match} /> : text);
  const isElsewhere = match && ![title, ...decisions.map(({ text }) => text)].includes(match.text);
  return (
    <li className="case-step">
      <div className="case-meeting">
        <strong>{format.date(date)}</strong>
        <p className="muted">{useBodyNames()(body, body && organization).join(', ')}</p>
      </div>
      <div className="card stack">
        <div className="row">
          <h2>
            <Link href={links.meeting(item)} data-row>
              {number} {marked(title)}
            </Link>
          </h2>
          {closed && <Badge tone="warning">{t.closed}</Badge>}
          {open && <Badge tone="warning">{t.noLaterMention}</Badge>}
          {settled && <Badge>{t.settled}</Badge>}
          <small className="muted">
            {t.page} {page}
          </small>
        </div>
        {isElsewhere && <p>{marked(match.text)}</p>}
        {lacks && <small className="muted">{lacks}</small>}
        {decisions.length === 0 && !closed && <p className="muted">{t.noDecision}</p>}
        {[...new Map(decisions.map((decision) => [`${decision.text} ${decision.operative}`, decision]))].map(
          ([key, decision]) => (
            <Decision key={key} {...decision}>
              {marked(decision.text)}
            </Decision>
          ),
        )}
        {next && (
          <small className="muted">
            {t.takenUp}:{' '}
            <Link href={links.meeting(next.item)}>
              {[next.body, format.date(next.date)].filter(Boolean).join(', ')}
            </Link>
          </small>
        )}
        {[...meetings].map(([label, reference]) => (
          <small key={label} className="muted">
            {t[reference.kind]}:{' '}
            {reference.item ? <Link href={links.meeting(reference.item)}>{label}</Link> : `${label} (${t.unlinked})`}
          </small>
        ))}
      </div>
    </li>
  );
}

function Decision({
  outcome,
  uncertain,
  operative,
  amounts,
  children,
}: PropsWithChildren<CaseStep['decisions'][number]>): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const kinds: Readonly<Record<string, string>> = t.kinds;
  const labels = amounts.map(({ value, currency, kind, counted }) => {
    const sum = [kinds[kind ?? 'other'], format.money(value, currency)].filter(Boolean).join(' ');
    return kind === 'expenditure' && !counted ? `${sum} (${t.notCounted})` : sum;
  });
  return (
    <div>
      <p>
        <OutcomeBadge outcome={outcome} uncertain={uncertain} /> {children}
      </p>
      <Operative text={operative} />
      {labels.length > 0 && (
        <p className="row case-amounts">
          {[...new Set(labels)].map((label) => (
            <Badge key={label}>{label}</Badge>
          ))}
        </p>
      )}
    </div>
  );
}
