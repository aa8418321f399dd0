// The button and dialog that correct who receives one sum.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { ListedAmount } from '../../../catalogue/browse/spending.ts';
import { useMessages } from '../frame/language.tsx';
import { Failure } from '../manage/notices.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { messages } from './messages.ts';
import { savePayee } from './save-verdict.ts';

export function CorrectPayee({ amount }: { readonly amount: ListedAmount }): ReactNode {
  const { payee: label, correctPayee: t } = useMessages(messages);
  const client = useQueryClient();
  const [typed, setTyped] = useState<string | null>(null);
  const { mutate, isPending, error } = useMutation({
    scope: { id: amount.document },
    mutationFn: () => savePayee(amount, typed?.trim() || null),
    onSuccess: () => setTyped(null),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  return (
    <>
      <Button small onClick={() => setTyped(amount.payee ?? '')}>
        {t.open}
      </Button>
      {typed !== null && (
        <Dialog title={t.open} onClose={() => setTyped(null)}>
          <form
            className="stack spending-payee"
            onSubmit={(event) => {
              event.preventDefault();
              mutate();
            }}
          >
            {amount.line && <q>{amount.line}</q>}
            <label className="field">
              {label}
              <input value={typed} onChange={({ target }) => setTyped(target.value)} />
            </label>
            <small className="muted">{t.help}</small>
            <Failure error={error} />
            <div>
              <Button type="submit" variant="primary" disabled={isPending || typed.trim() === (amount.payee ?? '')}>
                {t.save}
              </Button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  );
}
