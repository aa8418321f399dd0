// Queries of catalogue routes. They are refetched when the catalogue changes.

import {
  keepPreviousData,
  type UseInfiniteQueryResult,
  type UseQueryResult,
  useInfiniteQuery,
  useQuery,
} from '@tanstack/react-query';
import { api } from './api.ts';
import { type Parameters, withQuery } from './links.ts';
import { useOrganization } from './organization.ts';

interface CatalogueQuery<Result> {
  readonly queryKey: readonly unknown[];
  queryFn(context: { readonly signal: AbortSignal }): Promise<Result>;
}

export function catalogueQuery<Result>(path: string, parameters: Parameters = {}): CatalogueQuery<Result> {
  return {
    queryKey: ['catalogue', path, parameters],
    queryFn: ({ signal }) => api<Result>(withQuery(path, parameters), { signal }),
  };
}

/** The routes that follow the switch in the header. */
const filtered =
  /^\/v1\/(?:overview|documents|publication|news|check-up|warnings|cases\/open|followed\/\w{1,64}|(?:search|decisions|people|spending)(?:\/(?!similar)[a-z]{1,20})?)$/;

function useParameters(path: string, parameters: Parameters): Parameters {
  const chosen = useOrganization();
  return chosen.organization && filtered.test(path) ? { ...chosen, ...parameters } : parameters;
}

export function useCatalogue<Result>(path: string, parameters: Parameters = {}): UseQueryResult<Result> {
  return useQuery({
    ...catalogueQuery<Result>(path, useParameters(path, parameters)),
    placeholderData: keepPreviousData,
  });
}

/** The rows of all pages loaded so far. */
export function useCataloguePages<Page extends { readonly next: string | null }, Row>(
  path: string,
  own: Parameters,
  rowsOf: (page: Page) => readonly Row[],
  cache: { readonly gcTime?: number } = {},
): UseInfiniteQueryResult<Row[]> {
  const parameters = useParameters(path, own);
  return useInfiniteQuery({
    ...cache,
    queryKey: ['catalogue', 'pages', path, parameters],
    queryFn: ({ pageParam, signal }) => api<Page>(withQuery(path, { ...parameters, cursor: pageParam }), { signal }),
    initialPageParam: '',
    getNextPageParam: (page) => page.next,
    select: ({ pages }) => pages.flatMap(rowsOf),
    placeholderData: keepPreviousData,
  });
}
