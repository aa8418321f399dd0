// Merges payees: those that a reviewer chooses, or those that the check-up suggests.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { SpendingYears } from '../../../catalogue/browse/spending-schema.ts';
import type { PayeeDoubt } from '../../../catalogue/check-up/schema.ts';
import { messages as checkUpMessages } from '../check-up/messages.ts';
import { request } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import type { CandidatesProps } from '../manage/candidates.tsx';
import { MergeButton } from '../manage/merge-dialog.tsx';
import { Failure } from '../manage/notices.tsx';
import { Button } from '../ui/button.tsx';
import { QueryState } from '../ui/states.tsx';
import { messages } from './messages.ts';

/** The filter finds the others. */
const maxCandidates = 100;

export function MergePayees(): ReactNode {
  const { merge } = useMessages(messages);
  return <MergeButton other={{ ...merge, url: '/v1/links/payee', Candidates: PayeeCandidates }} />;
}

function PayeeCandidates({ filter, children }: CandidatesProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const list = ({ payees = [] }: SpendingYears): ReactNode => {
    const fitting = payees.filter(({ name }) => name?.toLowerCase().includes(filter.trim().toLowerCase()));
    return children(
      Array.from(
        Map.groupBy(fitting, ({ id }) => id ?? ''),
        ([id, own]) => ({
          id,
          name: own[0]?.name ?? id,
          detail: own
            .map(({ total, unknownTotal, currency }) =>
              t.merge.sums(format.money(total, currency), format.money(unknownTotal, currency)),
            )
            .join('; '),
        }),
      ).slice(0, maxCandidates),
    );
  };
  return <QueryState query={useCatalogue<SpendingYears>('/v1/spending', { countBy: 'payee' })}>{list}</QueryState>;
}

type Action = 'settle' | 'dismiss';

export function PayeeDoubtCard({
  doubt,
  onDone,
}: {
  readonly doubt: PayeeDoubt;
  onDone(action: Action): void;
}): ReactNode {
  const t = useMessages(messages).merge;
  const { actions, dismiss } = useMessages(checkUpMessages);
  const format = useFormat();
  const client = useQueryClient();
  const { id, names, currency, total, unknownTotal } = doubt;
  const { mutate, error, isPending } = useMutation({
    mutationFn: (action: Action) => request(`/v1/check-up/${id}`, { body: { action } }),
    onSuccess: (_response, action) => onDone(action),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  return (
    <div className="card doubt">
      <div className="stack">
        <p>{t.doubt(names)}</p>
        <p className="muted">{t.sums(format.money(total, currency), format.money(unknownTotal, currency))}</p>
      </div>
      {useCan('review') && (
        <div className="row">
          <Button variant="primary" disabled={isPending} onClick={() => mutate('settle')}>
            {actions.merge}
          </Button>
          <Button disabled={isPending} onClick={() => mutate('dismiss')}>
            {dismiss}
          </Button>
        </div>
      )}
      <Failure error={error} />
    </div>
  );
}
