// The name of a body, followed in small print by its organization and a detail.
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { Overview } from '#catalogue/browse/overview.ts';
import { catalogueQuery } from '../frame/catalogue.ts';
import { bodyNames, organizationsIn } from './body-names.ts';

interface Props {
  readonly body: string | null | undefined;
  readonly organization: string | null | undefined;
  readonly detail?: string;
}

const namesIn = (overview: Overview): string[] => organizationsIn(overview).sort(new Intl.Collator().compare);

/** The names of all organizations of the archive. Undefined until they are loaded. */
export function useOrganizations(): string[] | undefined {
  return useQuery({ ...catalogueQuery<Overview>('/v1/overview'), select: namesIn, staleTime: Infinity }).data;
}

/** For the rows of a list. An archive of one organization does not repeat its name. */
export function useBodyNames(): typeof bodyNames {
  const hasSeveral = (useOrganizations()?.length ?? 0) > 1;
  return (body, organization) => bodyNames(body, body && !hasSeveral ? null : organization);
}

export function BodyLabel({ body, organization, detail }: Props): ReactNode {
  const [name, ...rest] = useBodyNames()(body, organization);
  return (
    <>
      {name} <small className="muted">{[...rest, detail].filter(Boolean).join(' · ')}</small>
    </>
  );
}
