// Says what became of the sum that was changed last, which may have left its list, and offers to undo that.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { SpendingYears } from '#catalogue/browse/spending-schema.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { Button } from '../ui/button.tsx';
import { messages } from './messages.ts';
import { type Saved, type SumChoice, undoSum } from './save-verdict.ts';

export interface Change {
  readonly action: SumChoice | 'payee';
  readonly saved: Saved;
  readonly payee?: string | null;
  readonly currency?: string | null;
}

interface Props {
  readonly change: Change | null;
  /** Of the list. */
  readonly status: string;
  onUndone(): void;
}

export function LatestChange({ change, status, onUndone }: Props): ReactNode {
  const t = useMessages(messages).changed;
  const client = useQueryClient();
  const { mutate, isPending, isSuccess } = useMutation({
    mutationFn: undoSum,
    onSuccess: () => onUndone(),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  return (
    <div className="look-alike-notices" aria-live="polite">
      {!change && isSuccess && <p className="notice success">{t.undone}</p>}
      {change && (
        <div className="notice success">
          <p>
            {change.payee === null ? t.noPayee : t[change.action]}{' '}
            {change.payee && <PayeeLink name={change.payee} currency={change.currency} status={status} />}
          </p>
          <Button small disabled={isPending} onClick={() => mutate(change.saved)}>
            {t.undo}
          </Button>
        </div>
      )}
    </div>
  );
}

/** The list of payees has one spelling of each name, but that of decisions finds any. */
function PayeeLink({ name, ...list }: { name: string; currency: Change['currency']; status: string }): ReactNode {
  const { payees } = useCatalogue<SpendingYears>('/v1/spending', { countBy: 'payee' }).data ?? {};
  const payee = payees?.find((each) => each.name?.toLowerCase() === name.toLowerCase())?.id;
  const href = payee ? withQuery('/spending', { ...list, payee }) : links.decisions({ payee: name, kind: 'all' });
  return <Link href={href}>{name}</Link>;
}
