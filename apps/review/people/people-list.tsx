// The page that lists everyone whom the minutes name as attendee, voter, dissenter or elected.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { PeoplePage } from '../../../catalogue/browse/people.ts';
import { useCataloguePages } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { useTitle } from '../frame/title.ts';
import { MergeButton } from '../manage/merge-dialog.tsx';
import { Badge } from '../ui/badge.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { useListKeys } from '../ui/list-keys.ts';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { messages } from './messages.ts';

export function PeopleList(): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const { values, set } = useFilters(['q']);
  const query = useCataloguePages('/v1/people', values, (page: PeoplePage) => page.people);
  useTitle(t.title);
  useListKeys();
  return (
    <div className="page stack">
      <div className="row spread">
        <h1>{t.title}</h1>
        <MergeButton subject="person" />
      </div>
      <div className="card stack">
        <FilterField label={t.filter} value={values.q} onChange={(q) => set({ q }, { replace: true })} />
        <PagedList query={query} empty={<EmptyState title={t.nobody}>{t.nobodyHelp}</EmptyState>}>
          {(people) => (
            <table className="table">
              <thead>
                <tr>
                  {[t.name, t.party, t.body, t.first, t.last].map((heading) => (
                    <th key={heading}>{heading}</th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {people.map(({ id, name, parties, body, organization, firstDate, lastDate, ambiguous }) => (
                  <tr key={id}>
                    <td>
                      <Link href={links.person(id)} data-row>
                        {name}
                      </Link>{' '}
                      {ambiguous && <Badge tone="warning">{t.ambiguous}</Badge>}
                    </td>
                    <td>{parties.join(', ')}</td>
                    <td>
                      {body || t.unknownBody} <small className="muted">{organization !== body && organization}</small>
                    </td>
                    <td className="nowrap">{format.date(firstDate)}</td>
                    <td className="nowrap">{format.date(lastDate)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          )}
        </PagedList>
      </div>
    </div>
  );
}
