// Merges payees: those that a reviewer chooses, or those that the check-up suggests.
import type { ReactNode } from 'react';
import type { PayeeTotal, SpendingYears } from '#catalogue/browse/spending-schema.ts';
import type { PayeeDoubt } from '#catalogue/check-up/schema.ts';
import { type Done, useAnswer } from '../check-up/answer.ts';
import { messages as checkUpMessages } from '../check-up/messages.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import type { CandidatesProps } from '../manage/candidates.tsx';
import { MergeButton } from '../manage/merge-dialog.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { QueryState } from '../ui/states.tsx';
import { figuresOf } from './figures.tsx';
import { messages } from './messages.ts';

/** The filter finds the others. */
const maxCandidates = 100;

export function MergePayees(): ReactNode {
  const { merge } = useMessages(messages);
  return <MergeButton other={{ ...merge, url: '/v1/links/payee', Candidates: PayeeCandidates }} />;
}

function useSumsText(): (payee: Omit<PayeeTotal, 'id' | 'name' | 'decisions'>) => string {
  const { statuses } = useMessages(messages);
  const format = useFormat();
  return (payee) =>
    Object.entries(figuresOf(payee))
      .filter(([, value]) => value !== 0)
      .map(([status, value]) => `${statuses[status as keyof typeof statuses]}: ${format.money(value, payee.currency)}`)
      .join(', ');
}

function PayeeCandidates({ filter, children }: CandidatesProps): ReactNode {
  const sumsText = useSumsText();
  const list = ({ payees = [] }: SpendingYears): ReactNode => {
    const fitting = payees.filter(({ name }) => name?.toLowerCase().includes(filter.trim().toLowerCase()));
    return children(
      Array.from(
        Map.groupBy(fitting, ({ id }) => id ?? ''),
        ([id, own]) => ({
          id,
          name: own[0]?.name ?? id,
          detail: own.map(sumsText).join('; '),
        }),
      ).slice(0, maxCandidates),
    );
  };
  return <QueryState query={useCatalogue<SpendingYears>('/v1/spending', { countBy: 'payee' })}>{list}</QueryState>;
}

export function PayeeDoubtCard({ doubt, onDone }: { readonly doubt: PayeeDoubt; onDone(done: Done): void }): ReactNode {
  const t = useMessages(messages).merge;
  const { actions, dismiss } = useMessages(checkUpMessages);
  const sumsText = useSumsText();
  const { id, names } = doubt;
  const { mutate, error, isPending } = useAnswer(id, onDone);
  return (
    <div className="card doubt">
      <div className="stack">
        <p>{t.doubt(names)}</p>
        <p className="muted">{sumsText(doubt)}</p>
      </div>
      {useCan('review') && (
        <div className="row">
          <Button variant="primary" disabled={isPending} onClick={() => mutate({ action: 'settle' })}>
            {actions.merge}
          </Button>
          <Button disabled={isPending} onClick={() => mutate({ action: 'dismiss' })}>
            {dismiss}
          </Button>
        </div>
      )}
      <Failure error={error} />
    </div>
  );
}
