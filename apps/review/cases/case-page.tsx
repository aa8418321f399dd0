// The page of one case: the meetings that dealt with it, oldest first.
import './case.css';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { CaseStep, CaseTimeline } from '../../../catalogue/browse/cases.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useTitle } from '../frame/title.ts';
import { Badge } from '../ui/badge.tsx';
import { useListKeys } from '../ui/list-keys.ts';
import { QueryState } from '../ui/states.tsx';
import { TermBadge } from '../ui/term.tsx';
import { messages } from './messages.ts';

export function CasePage(): ReactNode {
  const t = useMessages(messages);
  const query = useCatalogue<CaseTimeline>('/v1/case', useFilters(['id']).values);
  useTitle(query.data?.title);
  useListKeys();
  return (
    <QueryState query={query}>
      {({ title, number, steps }) => (
        <div className="page stack case-page">
          <div>
            <h1>{title}</h1>
            <p className="muted">
              {[`${t.case} ${number ?? ''}`, steps[0]?.organization, t.steps(steps.length)].filter(Boolean).join(' · ')}
            </p>
          </div>
          <ol className="plain-list">
            {steps.map((step) => (
              <Step key={step.item} {...step} />
            ))}
          </ol>
        </div>
      )}
    </QueryState>
  );
}

function Step({ item, date, body, number, title, page, closed, decisions, references }: CaseStep): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const meetings = new Map(
    references.map((reference) => [
      [reference.body, reference.date && format.date(reference.date)].filter(Boolean).join(', '),
      reference,
    ]),
  );
  meetings.delete('');
  return (
    <li className="case-step">
      <div className="case-meeting">
        <strong>{format.date(date)}</strong>
        <p className="muted">{body}</p>
      </div>
      <div className="card stack">
        <div className="row">
          <h2>
            <Link href={links.item(item)} data-row>
              {number} {title}
            </Link>
          </h2>
          {closed && <Badge tone="warning">{t.closed}</Badge>}
          <small className="muted">
            {t.page} {page}
          </small>
        </div>
        {decisions.length === 0 && !closed && <p className="muted">{t.noDecision}</p>}
        {[...new Map(decisions.map(({ text, outcome }) => [text, outcome]))].map(([text, outcome]) => (
          <p key={text}>
            <TermBadge kind="outcome" value={outcome} /> {text}
          </p>
        ))}
        {[...meetings].map(([label, reference]) => (
          <small key={label} className="muted">
            {t[reference.kind]}:{' '}
            {reference.item ? <Link href={links.item(reference.item)}>{label}</Link> : `${label} (${t.unlinked})`}
          </small>
        ))}
      </div>
    </li>
  );
}
