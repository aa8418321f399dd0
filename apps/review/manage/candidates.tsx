// The people or bodies that can be chosen for a merge, with what tells namesakes apart.
import type { ReactNode } from 'react';
import type { Overview } from '../../../catalogue/browse/overview.ts';
import type { PeoplePage } from '../../../catalogue/browse/people.ts';
import { useCatalogue, useCataloguePages } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { PagedList } from '../ui/paged-list.tsx';
import { QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';

export interface Candidate {
  readonly id: string;
  readonly name: string;
  readonly detail: string;
}

interface CandidatesProps {
  readonly filter: string;
  children(candidates: readonly Candidate[]): ReactNode;
}

const joined = (...parts: (string | null | undefined)[]): string => [...new Set(parts)].filter(Boolean).join(' · ');
const period = (...dates: (string | null | undefined)[]): string =>
  [...new Set(dates.flatMap((date) => date?.slice(0, 4) ?? []))].join('–');

export function PeopleCandidates({ filter, children }: CandidatesProps): ReactNode {
  const query = useCataloguePages('/v1/people', { q: filter, per: 'person' }, (page: PeoplePage) => page.people);
  return (
    <PagedList query={query} empty={children([])}>
      {(people) =>
        children(
          people.map(({ id, name, parties, body, organization, firstDate, lastDate }) => ({
            id,
            name,
            detail: joined(...parties, body, organization, period(firstDate, lastDate)),
          })),
        )
      }
    </PagedList>
  );
}

export function BodyCandidates({ filter, children }: CandidatesProps): ReactNode {
  const t = useMessages(messages).merge;
  const query = useCatalogue<Overview>('/v1/overview');
  const words = filter.toLowerCase().split(' ');
  return (
    <QueryState query={query}>
      {({ bodies }) =>
        children(
          bodies
            .filter(({ id }) => id !== 'none')
            .map(({ id, name, organization, meetings, years }) => {
              const dated = Object.keys(years).filter((year) => year !== 'none');
              const detail = joined(organization, t.meetings(meetings), period(dated[0], dated.at(-1)));
              return { id, name: name ?? organization ?? id, detail };
            })
            .filter(({ name, detail }) => words.every((word) => `${name} ${detail}`.toLowerCase().includes(word)))
            .sort((one, other) => one.name.localeCompare(other.name)),
        )
      }
    </QueryState>
  );
}
