// Sends the answer to a doubt, and takes it back.
import { type UseMutationResult, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { DoubtRequest } from '#apps/server/catalogue/check-up-routes.ts';
import type { Undo } from '#catalogue/check-up/schema.ts';
import { request } from '../frame/api.ts';
import { catalogueQuery } from '../frame/catalogue.ts';
import { useCan } from '../frame/session.ts';

export interface Done {
  readonly action: 'settle' | 'dismiss' | 'copy' | 'undo';
}

export const copy: DoubtRequest = { action: 'settle', answer: 'yes' };

async function send(id: string, body: DoubtRequest): Promise<Done> {
  await request(`/v1/check-up/${id}`, { body });
  return { action: body === copy ? 'copy' : body.action === 'dismiss' ? 'dismiss' : 'settle' };
}

function useChange<Change>(
  save: (change: Change) => Promise<Done>,
  onDone: (done: Done) => void,
): UseMutationResult<Done, Error, Change> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: save,
    onSuccess: (done) => onDone(done),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
}

export const useAnswer = (id: string, onDone: (done: Done) => void): UseMutationResult<Done, Error, DoubtRequest> =>
  useChange((body) => send(id, body), onDone);

/** What takes back the user's latest answer, in whichever tab it was given. */
export function useLatestAnswer(): Undo | undefined {
  const query = catalogueQuery<{ latest?: Undo }>('/v1/check-up/undo');
  return useQuery({ ...query, enabled: useCan('review') }).data?.latest;
}

export const useUndo = (onDone: (done: Done) => void): UseMutationResult<Done, Error, Undo> =>
  useChange((body) => request('/v1/check-up/undo', { body }).then(() => ({ action: 'undo' })), onDone);
