// Saves edits one after another, and reloads the document if someone else has changed it.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useLocation } from 'wouter';
import type { CorrectionState, Edit } from '../../../../schemas/correction.ts';
import type { MinutesRecord } from '../../../../schemas/record.ts';
import { ApiError, api } from '../../frame/api.ts';
import { factAt, factsOf } from '../facts/facts.ts';
import { documentKey } from '../queries.ts';

export interface Editor {
  readonly isSaving: boolean;
  readonly isSaved: boolean;
  /** Why an edit was not saved. */
  readonly error: Error | null;
  save(edit: Edit, onSaved?: (state: CorrectionState) => void): void;
  dismissError(): void;
}

interface Queued {
  readonly edit: Edit;
  readonly onSaved: ((state: CorrectionState) => void) | undefined;
  readonly seen: CorrectionState;
}

export function isConflict(error: Error): boolean {
  return error instanceof ApiError && error.status === 409;
}

/** Points an edit at the same fact in a later record. Null if the text has changed; obsolete if it deletes a fact twice. */
function rebase(edit: Edit, from: MinutesRecord, to: MinutesRecord): Edit | 'obsolete' | null {
  if (from.extraction.textSha256 !== to.extraction.textSha256) return null;
  if (from === to || !('fact' in edit)) return edit;
  const key = factAt(factsOf(from), edit.fact)?.key;
  const found = factsOf(to).find((fact) => fact.key === key);
  if (found) return { ...edit, fact: found.pointer };
  return edit.op === 'delete' || edit.op === 'merge' ? 'obsolete' : null;
}

export function useEditor(state: CorrectionState): Editor {
  const { id } = state;
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const [error, setError] = useState<Error | null>(null);
  const [successors] = useState(() => new Map<string, CorrectionState>());
  const { mutate, isPending, isSuccess } = useMutation({
    scope: { id },
    async mutationFn({ edit, seen }: Queued) {
      // An edit made during a save builds on that save, but never on someone else's changes.
      const own = successors.get(seen.revision) ?? seen;
      const rebased = rebase(edit, seen.record, own.record);
      const { revision } = rebased ? own : seen;
      if (rebased === 'obsolete') return own;
      const saved = await api<CorrectionState>(`/v1/documents/${id}/corrections`, {
        body: { revision, edits: [rebased ?? edit] },
      });
      for (const [earlier, later] of successors) if (later.revision === revision) successors.set(earlier, saved);
      successors.set(revision, saved);
      return saved;
    },
    onSuccess(saved, { onSaved }) {
      void client.invalidateQueries({ queryKey: ['catalogue'] });
      if (saved.id === id) {
        client.setQueryData(documentKey(id), saved);
        onSaved?.(saved);
      } else if (location.pathname.endsWith(id)) navigate(`/documents/${saved.id}`, { replace: true });
    },
    async onError(failure) {
      if (isConflict(failure)) await client.refetchQueries({ queryKey: documentKey(id) });
      setError(failure);
    },
  });
  useEffect(() => {
    const warn = (event: Event): void => event.preventDefault();
    if (isPending) addEventListener('beforeunload', warn);
    return () => removeEventListener('beforeunload', warn);
  }, [isPending]);
  return {
    isSaving: isPending,
    isSaved: isSuccess,
    error,
    save(edit, onSaved) {
      setError(null);
      mutate({ edit, onSaved, seen: state });
    },
    dismissError: () => setError(null),
  };
}
