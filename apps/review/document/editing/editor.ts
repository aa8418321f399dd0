// Saves edits one after another, and reloads the document if someone else has changed it.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useLocation } from 'wouter';
import { ApiError, wasSaved } from '#apps/review/frame/api.ts';
import type { CorrectionState, Edit } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { factAt, factsOf } from '../facts/facts.ts';
import { documentKey } from '../queries.ts';
import { saveEdits } from './reread.ts';

export interface Editor {
  readonly isSaving: boolean;
  readonly isSaved: boolean;
  /** Why an edit was not saved. */
  readonly error: Error | null;
  /** Several edits are saved, and undone, together. */
  save(edits: Edit | readonly Edit[], onSaved?: (state: CorrectionState) => void): void;
  dismissError(): void;
}

interface Queued {
  readonly edits: readonly Edit[];
  /** The number of failed saves before it was queued. */
  readonly failed: number;
  readonly onSaved: ((state: CorrectionState) => void) | undefined;
  readonly seen: CorrectionState;
}

export function isConflict(error: Error): boolean {
  return error instanceof ApiError && error.status === 409;
}

/** Points an edit at the same fact in a later record. Null if the text has changed; obsolete if it settles a fact twice. */
function rebase(edit: Edit, from: MinutesRecord, to: MinutesRecord): Edit | 'obsolete' | null {
  if (from.extraction.textSha256 !== to.extraction.textSha256) return null;
  if (from === to || !('fact' in edit || 'issue' in edit)) return edit;
  const key = factAt(factsOf(from), 'fact' in edit ? edit.fact : edit.issue)?.key;
  const found = factsOf(to).find((fact) => fact.key === key);
  if (found) return 'fact' in edit ? { ...edit, fact: found.pointer } : { ...edit, issue: found.pointer };
  return ['delete', 'merge', 'accept', 'dismiss'].includes(edit.op) ? 'obsolete' : null;
}

export function useEditor(state: CorrectionState): Editor {
  const { id } = state;
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const [error, setError] = useState<Error | null>(null);
  const [successors] = useState(() => new Map<string, CorrectionState>());
  const [failures] = useState<Error[]>([]);
  const { mutate, isPending, isSuccess } = useMutation({
    scope: { id },
    async mutationFn({ edits, failed, seen }: Queued) {
      // A review or clearance must not confirm a document that lacks an edit which the user believes to be saved.
      if ((edits[0]?.op === 'review' || edits[0]?.op === 'clear') && failures[failed]) throw failures[failed];
      // An edit made during a save builds on that save, but never on someone else's changes.
      const own = successors.get(seen.revision) ?? seen;
      const rebased = edits.map((edit) => rebase(edit, seen.record, own.record)).filter((edit) => edit !== 'obsolete');
      const isLost = rebased.includes(null);
      const { revision } = isLost ? seen : own;
      if (rebased.length === 0) return own;
      const saved = await saveEdits(isLost ? seen : own, isLost ? edits : (rebased as Edit[]));
      for (const [earlier, later] of successors) if (later.revision === revision) successors.set(earlier, saved);
      successors.set(revision, saved);
      return saved;
    },
    onSuccess(saved, { onSaved, edits, seen }) {
      // A change of a transcriber's mark leaves the canonical text as it is.
      const { textSha256 } = saved.record.extraction;
      if (
        textSha256 === seen.record.extraction.textSha256 &&
        edits.some(({ op }) => op === 'line' || op === 'read-picture' || op === 'undo')
      )
        void client.invalidateQueries({
          queryKey: ['text', id, textSha256],
          predicate: ({ queryKey }) => String(queryKey[3]).startsWith('pages/'),
        });
      void client.invalidateQueries({ queryKey: ['catalogue'] });
      if (saved.id === id) {
        client.setQueryData(documentKey(id), saved);
        onSaved?.(saved);
      } else if (location.pathname.endsWith(id)) navigate(`/documents/${saved.id}`, { replace: true });
    },
    async onError(failure) {
      failures.push(failure);
      if (isConflict(failure) || wasSaved(failure)) await client.refetchQueries({ queryKey: documentKey(id) });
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
    save(edits, onSaved) {
      setError(null);
      mutate({ edits: [edits].flat(), failed: failures.length, onSaved, seen: state });
    },
    dismissError: () => setError(null),
  };
}
