// The requests about an organization or a series.
import { type UseMutationResult, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { OrganizationEditState, OrganizationRequest, Series } from '#apps/server/catalogue/organization-routes.ts';
import { api } from '../frame/api.ts';
import { withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';

export function useOrganizationEdit(): UseMutationResult<OrganizationEditState, Error, OrganizationRequest> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body) => api<OrganizationEditState>('/v1/organizations', { body }),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
}

/** It is loaded once, because a correction of the body takes the meeting out of its series. */
export function useSeries(id: string): Series | undefined {
  const { data } = useQuery({
    queryKey: ['series', id],
    queryFn: ({ signal }) => api<Series>(withQuery('/v1/series', { document: id }), { signal }),
    staleTime: Infinity,
    gcTime: 0,
    enabled: useCan('review'),
  });
  return data;
}
