// The people that can be chosen for a merge, with what tells namesakes apart.
import type { ReactNode } from 'react';
import type { PeoplePage } from '#catalogue/browse/people.ts';
import { useCataloguePages } from '../frame/catalogue.ts';
import { PagedList } from '../ui/paged-list.tsx';

export interface Candidate {
  readonly id: string;
  readonly name: string;
  readonly detail: string;
}

export interface CandidatesProps {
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
