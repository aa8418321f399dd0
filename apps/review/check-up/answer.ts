// Sends the answer to a doubt, and takes it back.
import { type UseMutationResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { DoubtRequest } from '#apps/server/catalogue/check-up-routes.ts';
import type { Undo } from '#catalogue/check-up/schema.ts';
import { ApiError, api, request } from '../frame/api.ts';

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

const storageKey = 'check-up-answers';

/** What takes back each answer, the latest last. It lasts as long as the tab, so that one can open a document in between. */
export function useAnswers(): [readonly Undo[], (change: (earlier: readonly Undo[]) => readonly Undo[]) => void] {
  const stored = (): readonly Undo[] => JSON.parse(sessionStorage.getItem(storageKey) ?? '[]');
  const [answers, setAnswers] = useState(stored);
  return [
    answers,
    (change) => {
      const next = change(stored());
      sessionStorage.setItem(storageKey, JSON.stringify(next));
      setAnswers(next);
    },
  ];
}

/** True if a later edit has replaced the answer, so that it can no longer be taken back. */
export const isOutdated = (error: Error): boolean => error instanceof ApiError && error.code === 'conflict';

export const useUndo = (onDone: (done: Done) => void): UseMutationResult<Done, Error, Undo> =>
  useChange((body) => request('/v1/check-up/undo', { body }).then(() => ({ action: 'undo' })), onDone);
