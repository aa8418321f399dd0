// Says that a document's history or an archive mask is damaged, and offers to repair it.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { api } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { messages } from './messages.ts';

export function Damage({ children }: { readonly children: ReactNode }): ReactNode {
  const t = useMessages(messages).damage;
  const client = useQueryClient();
  const { mutate, isPending, isSuccess, error } = useMutation({
    mutationFn: () => api('/v1/repairs', { method: 'POST' }),
    onSuccess: () => client.invalidateQueries(),
  });
  return (
    <div className="notice danger stack">
      <p>{children}</p>
      <p>{isSuccess ? t.remains : t.advice}</p>
      <p>
        <Button small disabled={isPending} onClick={() => mutate()}>
          {t.repair}
        </Button>
      </p>
      <Failure error={error} />
    </div>
  );
}
