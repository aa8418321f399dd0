// Loads the privacy prompts that recur, and dismisses or restores one.
import { type UseMutationResult, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { PromptRequest } from '#apps/server/routes/prompts.ts';
import type { PromptList } from '#schemas/edits/prompts.ts';
import { api } from '../frame/api.ts';
import { withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';

export const promptRoute = '/v1/privacy-prompts';

/** Those of the archive, or of one meeting at a revision. With null, none are loaded. */
export function usePrompts(meeting?: { id: string; revision: string } | null): PromptList & { error: Error | null } {
  const { data, error } = useQuery({
    queryKey: ['prompts', meeting?.id, meeting?.revision],
    queryFn: ({ signal }) => api<PromptList>(withQuery(promptRoute, { document: meeting?.id }), { signal }),
    enabled: useCan('review') && meeting !== null,
    gcTime: 0,
  });
  return { prompts: [], openings: [], ...data, error };
}

type Dismissal = Extract<PromptRequest, { id: string }>;

export function useDismissal(): UseMutationResult<unknown, Error, Dismissal> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: Dismissal) => api(promptRoute, { body }),
    onSettled: () => Promise.all(['prompts', 'masks'].map((key) => client.invalidateQueries({ queryKey: [key] }))),
  });
}
