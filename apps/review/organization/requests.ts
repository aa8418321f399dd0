// Saves what a user says about an organization or a series.
import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import type { OrganizationEditState, OrganizationRequest } from '../../server/catalogue/organization-routes.ts';
import { api } from '../frame/api.ts';

export function useOrganizationEdit(): UseMutationResult<OrganizationEditState, Error, OrganizationRequest> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body) => api<OrganizationEditState>('/v1/organizations', { body }),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
}
