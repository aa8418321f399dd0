// The page of one person: offices, attendance by year, votes and dissent.
import './person.css';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { PersonDetails } from '#catalogue/browse/person.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { useTitle } from '../frame/title.ts';
import { Badge } from '../ui/badge.tsx';
import { bodyNames } from '../ui/body-names.ts';
import { Button } from '../ui/button.tsx';
import { useListKeys } from '../ui/list-keys.ts';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { TermBadge, useTerm } from '../ui/term.tsx';
import { Dissent } from './dissent.tsx';
import { PersonActions, UndoButton } from './editing.tsx';
import { messages } from './messages.ts';
import { Offices } from './offices.tsx';
import { Timeline } from './timeline.tsx';

export function PersonPage(): ReactNode {
  const query = useCatalogue<PersonDetails>('/v1/person', useFilters(['id']).values);
  useTitle(query.data?.fullName);
  useListKeys();
  return (
    <QueryState query={query}>
      {(person) => (
        <div className="page stack">
          <Heading {...person} />
          {person.ambiguous && <Ambiguity {...person} />}
          <Timeline {...person} />
          <div className="person-columns">
            <div className="stack">
              {person.offices.length > 0 && <Offices {...person} />}
              {person.meetings.length > 0 && <Attendance {...person} />}
            </div>
            <div className="stack">
              {(person.ballots.length > 0 || person.dissent.length === 0) && <Votes {...person} />}
              {person.dissent.length > 0 && <Dissent {...person} />}
            </div>
          </div>
        </div>
      )}
    </QueryState>
  );
}

function Heading(person: PersonDetails): ReactNode {
  const { fullName: name, names, parties, body, organization, namesakes, ambiguous, confirmed } = person;
  const t = useMessages(messages);
  const spellings = names.filter((spelling) => spelling !== name).join(', ');
  return (
    <div className="row spread">
      <div>
        <div className="row">
          <h1>{name}</h1>
          {!ambiguous && !confirmed && <Badge tone="warning">{t.unconfirmed}</Badge>}
          {parties.map((party) => (
            <Badge key={party}>{party}</Badge>
          ))}
        </div>
        <p className="muted">
          {[...new Set([...bodyNames(body || t.unknownBody, organization), spellings && `${t.spellings} ${spellings}`])]
            .filter(Boolean)
            .join(' · ')}
        </p>
        {namesakes.length > 0 && (
          <p className="row muted">
            {t.namesakes}{' '}
            {namesakes.map((other) => (
              <Link key={other.id} href={links.person(other.id)}>
                {other.body}
              </Link>
            ))}
          </p>
        )}
      </div>
      <div className="row">
        <UndoButton />
        {body && <PersonActions {...person} />}
        <Link className="button" href={withQuery('/search', { q: `"${name}"` })}>
          {t.mentions}
        </Link>
      </div>
    </div>
  );
}

function Ambiguity({ candidates }: PersonDetails): ReactNode {
  const t = useMessages(messages);
  return (
    <p className="notice row">
      <strong>{t.ambiguous}.</strong> {t.ambiguousHelp} {candidates.length > 0 && t.mayBe}
      {candidates.map(({ id, name }) => (
        <Link key={id} href={links.person(id)}>
          {name}
        </Link>
      ))}
    </p>
  );
}

function Attendance({ attendance, meetings, body, timeline }: PersonDetails): ReactNode {
  const t = useMessages(messages);
  const term = useTerm();
  const format = useFormat();
  const years = [...Map.groupBy(meetings, ({ date }) => date?.slice(0, 4) ?? null)];
  return (
    <section className="card">
      <h2>
        {t.attendance} {timeline.length > 1 && <small className="muted">{body}</small>}
      </h2>
      {years.map(([year, entries], index) => {
        // Staff and guests have no attendance rate.
        const rate = attendance.find((entry) => entry.year === year);
        return (
          <details key={year} className="person-year" open={index === 0}>
            <summary>
              <strong>{year ?? t.noDate}</strong>
              {rate && rate.doubtful > 0 && <Badge tone="warning">{t.notCounted(rate.doubtful)}</Badge>}
              {rate && rate.unknown > 0 && <Badge tone="warning">{t.unknownMeetings(rate.unknown)}</Badge>}
              {rate && rate.meetings > 0 && (
                <span className="person-rate">
                  {t.present(rate.present, rate.meetings)}
                  <progress aria-hidden value={rate.present} max={rate.meetings} />
                </span>
              )}
            </summary>
            <table className="table">
              <tbody>
                {entries.map(({ document, fact, date, role, status, doubtful }) => (
                  <tr key={document + fact}>
                    <td>
                      <Link href={links.meeting(document, fact)}>{date ? format.date(date) : t.noDate}</Link>
                    </td>
                    <td className="muted">{role !== 'unknown' && term('role', role)}</td>
                    <td className="numeric">
                      {doubtful && <Badge tone="warning">{t.doubtful}</Badge>}{' '}
                      <TermBadge kind="attendance" value={status} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </details>
        );
      })}
    </section>
  );
}

/** A councillor casts thousands, which would take the browser seconds to lay out. */
const ballotsAtOnce = 200;

function Votes({ ballots, body, timeline }: PersonDetails): ReactNode {
  const t = useMessages(messages);
  const term = useTerm();
  const format = useFormat();
  const { values, set } = useFilters(['id', 'vote']);
  const byOption = Map.groupBy(ballots, ({ option }) => option);
  const chosen = byOption.get(values.vote) ?? ballots;
  const [shown, setShown] = useState(ballotsAtOnce);
  if (ballots.length === 0)
    return (
      <section className="card">
        <EmptyState title={t.noVotes}>{t.noVotesHelp}</EmptyState>
      </section>
    );
  return (
    <section className="card">
      <div className="row spread">
        <h2>
          {t.votes} {timeline.length > 1 && <small className="muted">{body}</small>}
        </h2>
        <div className="row">
          {[...byOption].map(([option, cast]) => (
            <Button
              key={option}
              small
              aria-pressed={values.vote === option}
              onClick={() => set({ vote: values.vote === option ? '' : option })}
            >
              {term('ballot', option)} {format.number(cast.length)}
            </Button>
          ))}
        </div>
      </div>
      <table className="table">
        <thead>
          <tr>
            {[t.date, t.item, t.vote, t.result].map((heading) => (
              <th key={heading}>{heading}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {chosen.slice(0, shown).map(({ id, document, fact, date, title, motion, option, result, basis }) => (
            <tr key={id}>
              <td className="nowrap">{format.date(date)}</td>
              <td className="person-motion text-cell">
                <Link href={links.meeting(document, fact)} data-row>
                  {title}
                </Link>
                {motion && (
                  <p className="truncate muted" title={motion}>
                    <small>{motion}</small>
                  </p>
                )}
              </td>
              <td className="nowrap">
                <TermBadge kind="ballot" value={option} />{' '}
                {basis === 'party' && <small className="muted">{t.asParty}</small>}
              </td>
              <td className="muted nowrap">{result && term('result', result)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {chosen.length > shown && <Button onClick={() => setShown(2 * shown)}>{t.moreVotes}</Button>}
    </section>
  );
}
