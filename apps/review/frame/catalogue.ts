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

export function useCatalogue<Result>(path: string, parameters: Parameters = {}): UseQueryResult<Result> {
  return useQuery({ ...catalogueQuery<Result>(path, parameters), placeholderData: keepPreviousData });
}

/** The rows of all pages loaded so far. */
export function useCataloguePages<Page extends { readonly next: string | null }, Row>(
  path: string,
  parameters: Parameters,
  rowsOf: (page: Page) => readonly Row[],
  cache: { readonly gcTime?: number } = {},
): UseInfiniteQueryResult<Row[]> {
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
