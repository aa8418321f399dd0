// Reads and changes the sources and outputs. Every change answers with their new state.
import { type UseMutationResult, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { UpdateStatus } from '../../../schemas/updates.ts';
import { api, type RequestOptions } from '../frame/api.ts';
import { pollInterval } from '../teach/progress.tsx';

const queryKey = ['sources'];

/** Milliseconds. The server starts updates by itself. */
const idleInterval = 15_000;

export function useUpdateStatus(): UpdateStatus | undefined {
  return useQuery({
    queryKey,
    queryFn: () => api<UpdateStatus>('/v1/sources'),
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.running ? pollInterval : idleInterval),
  }).data;
}

export function useChange(): UseMutationResult<UpdateStatus, Error, RequestOptions & { url: string }> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ url, ...options }) => api<UpdateStatus>(url, { method: 'POST', ...options }),
    onSuccess: (status) => client.setQueryData(queryKey, status),
  });
}
