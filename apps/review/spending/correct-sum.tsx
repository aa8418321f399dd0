// The buttons and dialogs that correct one sum: its value, or who receives it.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ComponentProps, type ReactNode, useState } from 'react';
import type { ListedAmount } from '#catalogue/browse/spending.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { messages } from './messages.ts';

interface PayeeProps {
  readonly amount: ListedAmount;
  save(payee: string | null): Promise<unknown>;
}

export function CorrectPayee({ amount, save }: PayeeProps): ReactNode {
  const { payee, correctPayee } = useMessages(messages);
  const texts = { ...correctPayee, label: payee };
  return <Correction texts={texts} sum={amount} initial={amount.payee ?? ''} save={(typed) => save(typed || null)} />;
}

interface ValueProps {
  readonly sum: Sum & Pick<ListedAmount, 'value'>;
  /** It counts the sum too. */
  save(value: number): Promise<unknown>;
}

export function CorrectValue({ sum, save }: ValueProps): ReactNode {
  return (
    <Correction
      texts={useMessages(messages).correctValue}
      sum={sum}
      initial={String(sum.value)}
      field={{ type: 'number', step: 0.01, min: -1e14, max: 1e14, required: true }}
      save={(typed) => save(Number(typed))}
    />
  );
}

type Sum = Pick<ListedAmount, 'document' | 'line'>;

interface CorrectionProps {
  readonly texts: Readonly<Record<'open' | 'label' | 'help' | 'save', string>>;
  readonly sum: Sum;
  readonly initial: string;
  readonly field?: ComponentProps<'input'>;
  save(typed: string): Promise<unknown>;
}

function Correction({ texts: t, sum, initial, field, save }: CorrectionProps): ReactNode {
  const client = useQueryClient();
  const [typed, setTyped] = useState<string | null>(null);
  const { mutate, isPending, error } = useMutation({
    scope: { id: sum.document },
    mutationFn: () => save(typed?.trim() ?? ''),
    onSuccess: () => setTyped(null),
    onSettled: () => void client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  return (
    <>
      <Button small onClick={() => setTyped(initial)}>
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
            {sum.line && <q>{sum.line}</q>}
            <label className="field">
              {t.label}
              <input {...field} value={typed} onChange={({ target }) => setTyped(target.value)} />
            </label>
            <small className="muted">{t.help}</small>
            <Failure error={error} />
            <div>
              <Button type="submit" variant="primary" disabled={isPending || typed.trim() === initial}>
                {t.save}
              </Button>
            </div>
          </form>
        </Dialog>
      )}
    </>
  );
}
