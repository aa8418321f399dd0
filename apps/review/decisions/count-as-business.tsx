// Lets a reviewer overrule the step that the catalogue has made of a measure's earlier passage.

import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { ListedDecision } from '#catalogue/decisions/schema.ts';
import type { CorrectionState } from '#schemas/edits/correction.ts';
import { saveEdits } from '../document/editing/reread.ts';
import { ApiError, api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { messages } from './messages.ts';

async function saveKind({ id, document, text }: ListedDecision): Promise<void> {
  const state = await api<CorrectionState>(`/v1/documents/${document}/corrections`);
  const current = state.record.items
    .flatMap(({ decisions }) => decisions)
    .find((each) => `${document}.${each.id}` === id);
  if (current?.text !== text) throw new ApiError(409, { code: 'reread' });
  await saveEdits(state, [{ op: 'set', fact: current.id, values: { kind: 'business' } }]);
}

export function CountAsBusiness({ decision }: { readonly decision: ListedDecision }): ReactNode {
  const t = useMessages(messages);
  const client = useQueryClient();
  const { mutate, isPending, error } = useMutation({
    mutationFn: () => saveKind(decision),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  return (
    <>
      <Button disabled={isPending} onClick={() => mutate()}>
        {t.countAsBusiness}
      </Button>
      <Failure error={error} />
    </>
  );
}
