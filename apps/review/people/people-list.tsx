// The page that lists everyone whom the minutes name as attendee, voter, dissenter or elected.
import './person.css';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { Overview } from '#catalogue/browse/overview.ts';
import type { PeoplePage } from '#catalogue/browse/people.ts';
import { useCatalogue, useCataloguePages } from '../frame/catalogue.ts';
import { type Filters, useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useTitle } from '../frame/title.ts';
import { MergeButton } from '../manage/merge-dialog.tsx';
import { Badge } from '../ui/badge.tsx';
import { BodyLabel } from '../ui/body-label.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { useListKeys } from '../ui/list-keys.ts';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { useTerm } from '../ui/term.tsx';
import { agreementMessages } from './agreement-messages.ts';
import { UndoButton } from './editing.tsx';
import { messages } from './messages.ts';

const votingRoles = ['moved', 'opposed', 'abstained'] as const;

export function PeopleList(): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const { values: chosen, set } = useFilters(['q', 'sort', 'order']);
  // Members come first, and then regular attendees, before guests and misread names.
  const values = chosen.sort ? chosen : { ...chosen, sort: 'meetings', order: 'descending' };
  const filters = { values, set };
  const { title: matrix } = useMessages(agreementMessages);
  const term = useTerm();
  const members = useCatalogue<Overview>('/v1/overview').data?.counts.members;
  const query = useCataloguePages(
    '/v1/people',
    { ...values, per: 'person', votes: 'true', first: chosen.sort ? '' : 'members' },
    (page: PeoplePage) => page.people,
  );
  useTitle(t.title);
  useListKeys();
  return (
    <div className="page stack">
      <div className="row spread">
        <h1>{t.title}</h1>
        <div className="row">
          <Link className="button" href="/people/votes">
            {matrix}
          </Link>
          <UndoButton />
          <MergeButton />
        </div>
      </div>
      <p className="muted">
        {members !== undefined && t.memberCount(members)} {t.help}
      </p>
      <div className="card stack">
        <FilterField label={t.filter} value={values.q} onChange={(q) => set({ q }, { replace: true })} />
        {query.data?.some(({ unknownMovers }) => unknownMovers) && <p className="notice warning">* {t.mayBeTooLow}</p>}
        <PagedList query={query} empty={<EmptyState title={t.nobody}>{t.nobodyHelp}</EmptyState>}>
          {(people) => (
            <table className="table people-table">
              <thead>
                <tr>
                  <SortHeading column="name" filters={filters} />
                  <th>{t.party}</th>
                  <th>{t.body}</th>
                  <SortHeading column="office" filters={filters} />
                  <SortHeading column="term" filters={filters} />
                  <SortHeading column="meetings" filters={filters} />
                  <SortHeading column="attendance" filters={filters} />
                  {votingRoles.map((role) => (
                    <SortHeading key={role} column={role} filters={filters} />
                  ))}
                  <th>{t.first}</th>
                  <th>{t.last}</th>
                </tr>
              </thead>
              <tbody>
                {people.map(
                  ({
                    id,
                    name,
                    parties,
                    body,
                    bodies,
                    organization,
                    firstDate,
                    lastDate,
                    ambiguous,
                    confirmed,
                    unknownMeetings,
                    meetingCount,
                    office,
                    attendancePercent,
                    votes,
                    unknownMovers = 0,
                  }) => (
                    <tr key={id}>
                      <td>
                        <Link href={links.person(id)} data-row>
                          {name}
                        </Link>{' '}
                        {ambiguous && <Badge tone="warning">{t.ambiguous}</Badge>}
                        {!ambiguous && !confirmed && <Badge tone="warning">{t.unconfirmed}</Badge>}
                      </td>
                      <td>{parties.join(', ')}</td>
                      <td>
                        <BodyLabel body={body || t.unknownBody} organization={organization} />
                        {bodies.length > 1 && (
                          <p className="muted">
                            <small>{t.otherBodies(bodies.slice(1).map((other) => other.body))}</small>
                          </p>
                        )}
                      </td>
                      <td>
                        {office && (office.office ?? term('role', office.role ?? 'unknown'))}{' '}
                        {office?.confirmed === false && <Badge tone="warning">{t.unconfirmed}</Badge>}
                      </td>
                      <td className="nowrap">
                        {office && [...new Set([office.firstDate, office.lastDate])].map(format.date).join(' – ')}
                      </td>
                      <td>{meetingCount > 0 ? format.number(meetingCount) : t.unknownAttendance}</td>
                      <td>
                        {attendancePercent !== null && format.percent(attendancePercent / 100)}{' '}
                        {unknownMeetings > 0 && <Badge tone="warning">{t.unknownMeetings(unknownMeetings)}</Badge>}
                      </td>
                      {votingRoles.map((role) => (
                        <td key={role}>
                          {votes?.[role] ? (
                            <Link
                              href={links.decisions({ [`${role}By`]: id, kind: 'all' })}
                              aria-label={`${t[role]}: ${format.number(votes[role])}`}
                            >
                              {format.number(votes[role])}
                            </Link>
                          ) : (
                            <span className="muted">–</span>
                          )}
                          {role === 'moved' && unknownMovers > 0 && (
                            <span title={t.unknownMovers(unknownMovers)}> *</span>
                          )}
                        </td>
                      ))}
                      <td className="nowrap">{format.date(firstDate)}</td>
                      <td className="nowrap">{format.date(lastDate)}</td>
                    </tr>
                  ),
                )}
              </tbody>
            </table>
          )}
        </PagedList>
      </div>
    </div>
  );
}

interface SortHeadingProps {
  readonly column: 'name' | 'office' | 'term' | 'meetings' | 'attendance' | (typeof votingRoles)[number];
  readonly filters: Pick<Filters<'sort' | 'order'>, 'values' | 'set'>;
}

/** A second click reverses the order. */
function SortHeading({ column, filters: { values, set } }: SortHeadingProps): ReactNode {
  const t = useMessages(messages);
  const isSorted = values.sort === column;
  const order = values.order === 'descending' ? 'descending' : 'ascending';
  const isMostFirst = isSorted ? order === 'ascending' : votingRoles.some((role) => role === column);
  const next = isMostFirst ? 'descending' : '';
  return (
    <th aria-sort={isSorted ? order : undefined}>
      <button type="button" className="sort" onClick={() => set({ sort: column, order: next })}>
        {t[column]} <span aria-hidden>{isSorted ? { ascending: '↑', descending: '↓' }[order] : '↕'}</span>
      </button>
    </th>
  );
}
