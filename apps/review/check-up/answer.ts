// Sends the answer to a doubt, and takes it back.
import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import type { Undo } from '../../../catalogue/check-up/schema.ts';
import type { DoubtRequest } from '../../server/catalogue/check-up-routes.ts';
import { api, request } from '../frame/api.ts';

export interface Done {
  readonly action: 'settle' | 'dismiss' | 'copy' | 'undo';
  /** What takes the answer back. */
  readonly undo?: Undo;
}

export const copy: DoubtRequest = { action: 'settle', answer: 'yes' };

async function send(id: string, body: DoubtRequest): Promise<Done> {
  const undo = await api<Undo>(`/v1/check-up/${id}`, { body: { ...body, withUndo: true } });
  return { action: body === copy ? 'copy' : body.action === 'dismiss' ? 'dismiss' : 'settle', undo };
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

export const useUndo = (onDone: (done: Done) => void): UseMutationResult<Done, Error, Undo> =>
  useChange((body) => request('/v1/check-up/undo', { body }).then(() => ({ action: 'undo' })), onDone);
