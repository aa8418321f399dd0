// Reads and changes the sources and outputs. Every change answers with their new state.
import { keepPreviousData, type UseMutationResult, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { SourceMeeting, UpdateStatus } from '#schemas/updates.ts';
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

/** They are asked for again after each update. */
export function useSourceMeetings(updated: string | null | undefined): SourceMeeting[] {
  const { data } = useQuery({
    queryKey: ['source-meetings', updated],
    queryFn: () => api<{ meetings: SourceMeeting[] }>('/v1/source-meetings'),
    enabled: updated !== undefined,
    placeholderData: keepPreviousData,
  });
  return data?.meetings ?? [];
}

type Changed = UpdateStatus & { readonly warnings?: readonly { readonly message: string }[] };

export function useChange(): UseMutationResult<Changed, Error, RequestOptions & { url: string }> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ url, ...options }) => api<Changed>(url, { method: 'POST', ...options }),
    onSuccess: (status) => client.setQueryData(queryKey, status),
  });
}
