// Sends the answer to a doubt.
import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import type { DoubtRequest } from '../../server/catalogue/check-up-routes.ts';
import { request } from '../frame/api.ts';

export type Done = DoubtRequest['action'] | 'copy';

export const copy: DoubtRequest = { action: 'settle', answer: 'yes' };

export function useAnswer(id: string, onDone: (done: Done) => void): UseMutationResult<unknown, Error, DoubtRequest> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: DoubtRequest) => request(`/v1/check-up/${id}`, { body }),
    onSuccess: (_response, body) => onDone(body === copy ? 'copy' : body.action),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
}
