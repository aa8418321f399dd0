// Sends the answer to a doubt, and takes it back.
import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import type { Doubt } from '../../../catalogue/check-up/schema.ts';
import type { DoubtRequest } from '../../server/catalogue/check-up-routes.ts';
import type { LinkState } from '../../server/catalogue/link-routes.ts';
import { api, request } from '../frame/api.ts';

export interface Done {
  readonly action: 'settle' | 'dismiss' | 'copy' | 'undo';
  /** The request that takes the answer back, if there is one. */
  readonly undo?: { readonly url: string; readonly body: object };
}

type Kind = Doubt['kind'] | 'duplicate-payee';

/** The subject of the one edit that settles a doubt. */
const subjects: Partial<Record<Kind, string>> = {
  'duplicate-person': 'person',
  'ambiguous-name': 'person',
  'unknown-voter': 'person',
  'duplicate-body': 'body',
  'unnamed-body': 'body',
  'duplicate-payee': 'payee',
};

export const copy: DoubtRequest = { action: 'settle', answer: 'yes' };

async function send(id: string, kind: Kind | undefined, body: DoubtRequest): Promise<Done> {
  await request(`/v1/check-up/${id}`, { body });
  if (body === copy) return { action: 'copy', undo: { url: '/v1/check-up/latest', body: { action: 'undo-copy' } } };
  const url = body.action === 'settle' && kind && subjects[kind] && `/v1/links/${subjects[kind]}`;
  if (!url) return { action: body.action === 'dismiss' ? 'dismiss' : 'settle' };
  // With its number, the undo cannot take back a later edit.
  const { latest } = await api<LinkState>(url);
  return { action: 'settle', undo: { url, body: { action: 'undo', number: latest?.number } } };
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

export const useAnswer = (
  id: string,
  onDone: (done: Done) => void,
  kind?: Kind,
): UseMutationResult<Done, Error, DoubtRequest> => useChange((body) => send(id, kind, body), onDone);

export const useUndo = (onDone: (done: Done) => void): UseMutationResult<Done, Error, NonNullable<Done['undo']>> =>
  useChange(({ url, body }) => request(url, { body }).then(() => ({ action: 'undo' })), onDone);
