// The amounts of one body, year and currency, with their decisions. A reviewer can count each or leave it out.

import { type UseInfiniteQueryResult, useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import type { AmountPage, ListedAmount } from '#catalogue/browse/spending.ts';
import type { Coverage, SpendingYears } from '#catalogue/browse/spending-schema.ts';
import { Operative } from '../cases/operative.tsx';
import { useCataloguePages } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { LookAlikeNotice } from '../look-alikes/notice.tsx';
import { useOffer } from '../look-alikes/offer.ts';
import { Badge } from '../ui/badge.tsx';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { CorrectPayee, CorrectValue } from './correct-sum.tsx';
import {
  AmountNote,
  amountsLink,
  CheckLargestLink,
  CoverageNotice,
  figureStatuses,
  figuresOf,
  Money,
} from './figures.tsx';
import { type Change, LatestChange } from './latest-change.tsx';
import { messages } from './messages.ts';
import { mayOverlap } from './overlap.ts';
import { type Partner, type SumChoice, savePayee, saveValue, saveVerdict } from './save-verdict.ts';

interface AmountListProps extends SpendingYears {
  readonly filters: Readonly<Record<'body' | 'year' | 'currency' | 'status' | 'topic', string>>;
}

export function AmountList({ filters, years, coverage, unread }: AmountListProps): ReactNode {
  const t = useMessages(messages);
  const query = useAmounts(filters);
  // A saved link may have an earlier id of the body.
  const body = query.data?.[0]?.bodyId ?? filters.body;
  const chosen = { bodyId: body || null, year: filters.year || null, currency: filters.currency || null };
  const isChosen = ({ bodyId, year }: Pick<Coverage, 'bodyId' | 'year'>): boolean =>
    bodyId === chosen.bodyId && year === chosen.year;
  const meetings = coverage.find(isChosen);
  const back = <Link href="/spending">{t.allYears}</Link>;
  if (!meetings) return query.isPending ? null : <EmptyState title={t.outdatedLink}>{back}</EmptyState>;
  const row = years.find((each) => isChosen(each) && each.currency === chosen.currency);
  const sums = { ...figuresOf(row), 'left-out': null };
  return (
    <>
      <div>
        {back}
        <h1>{[meetings.body ?? t.spending, chosen.year ?? t.noYear].join(', ')}</h1>
      </div>
      <CoverageNotice coverage={[meetings]} unread={unread} />
      <nav className="row spending-lists" aria-label={t.spending}>
        {([...figureStatuses, 'left-out'] as const).map((status) => (
          <Link
            key={status}
            href={amountsLink(chosen, status, filters.topic)}
            className="button"
            aria-current={status === filters.status}
          >
            {t.statuses[status]} {sums[status] !== null && <Money value={sums[status]} currency={chosen.currency} />}
          </Link>
        ))}
      </nav>
      <div className="row">
        <CheckLargestLink
          filters={{ body: chosen.bodyId ?? 'none', year: chosen.year ?? 'none', currency: chosen.currency }}
        />
      </div>
      <DecisionCards filters={filters} />
    </>
  );
}

function useAmounts(filters: Readonly<Record<string, string>>): UseInfiniteQueryResult<ListedAmount[]> {
  const parameters = { ...filters, unit: 'decision', amounts: 'all' };
  return useCataloguePages('/v1/spending/amounts', parameters, (page: AmountPage) => page.amounts);
}

export function DecisionCards({
  filters,
}: {
  readonly filters: Readonly<Record<string, string> & { status: string }>;
}): ReactNode {
  const t = useMessages(messages);
  const query = useAmounts(filters);
  const status = ['confirmed', 'unchecked'].includes(filters.status) ? 'counted' : filters.status;
  const [change, setChange] = useState<Change | null>(null);
  const saved = change?.saved.at(-1);
  const offer = useOffer(saved?.undoable ? { document: saved.id, number: saved.undoable } : null);
  return (
    <>
      <LatestChange change={change} status={filters.status} onUndone={() => setChange(null)} />
      <LookAlikeNotice offer={offer} />
      <PagedList query={query} empty={<EmptyState title={t.noAmounts} />}>
        {(amounts) =>
          [...Map.groupBy(amounts, ({ decision }) => decision)].map(([id, own]) => (
            <DecisionCard key={id} amounts={own} status={status} onSaved={setChange} />
          ))
        }
      </PagedList>
    </>
  );
}

interface DecisionCardProps {
  readonly amounts: readonly ListedAmount[];
  readonly status: string;
  onSaved(change: Change): void;
}

function DecisionCard({ amounts, status, onSaved }: DecisionCardProps): ReactNode {
  const [first] = amounts;
  const t = useMessages(messages);
  const format = useFormat();
  const client = useQueryClient();
  const canReview = useCan('review');
  const { mutate, isPending, error } = useMutation({
    scope: { id: first?.document ?? '' },
    mutationFn: (change: Parameters<typeof saveVerdict>) => saveVerdict(...change),
    onSuccess: (saved, [, action]) => onSaved({ action, saved }),
    onSettled: () => client.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  if (!first) return null;
  const { document, title, text, outcome, currency, decisionTotal } = first;
  /** Counting it would change nothing. */
  const isHeldBack = ({ kind, reason }: ListedAmount): boolean =>
    reason === 'not-adopted' || (reason !== null && kind === 'expenditure');
  const overlaps = status !== 'counted' && mayOverlap(amounts);
  const row = (chosen: readonly ListedAmount[], description: ReactNode): ReactNode => {
    const labels = chosen.length > 1 ? t.all : t;
    const button = (label: string, verdict: SumChoice, partner?: Partner): ReactNode => (
      <Button small disabled={isPending} onClick={() => mutate([chosen, verdict, partner])}>
        {label}
      </Button>
    );
    const canCount = status !== 'counted' && !chosen.some(isHeldBack);
    const isConfirmed = status === 'counted' && chosen.every(({ confirmedBy }) => confirmedBy);
    const only = chosen.length === 1 ? chosen[0] : undefined;
    return (
      <tr key={chosen[0]?.id}>
        <th scope="row" className="numeric">
          <Money value={chosen.reduce((sum, { value }) => sum + value, 0)} currency={currency} />
          {only?.period && <small> {only.period === 'month' ? t.monthly : t.yearly}</small>}
        </th>
        <td className="text-cell">
          {only?.payee && <div>{t.paidTo(only.payee)}</div>}
          {description} {only && <AmountNote amount={only} />}{' '}
          {isConfirmed && <Badge tone="success">{t.statuses.confirmed}</Badge>}
        </td>
        <td className="numeric nowrap">
          {canReview && status === 'counted' && !isConfirmed && button(labels.confirm, 'count')}
          {canReview && status === 'left-out' && only?.sameMoney && button(t.countBoth, 'count', only.sameMoney)}
          {canReview && canCount && button(labels.count, 'count')}{' '}
          {canReview && status !== 'left-out' && button(labels.leaveOut, 'leave-out')}{' '}
          {canReview && status !== 'left-out' && text !== '' && only && (
            <CorrectPayee
              amount={only}
              save={(payee) =>
                savePayee(only, payee).then((saved) => onSaved({ action: 'payee', saved, payee, currency }))
              }
            />
          )}{' '}
          {canReview && text !== '' && only && !isHeldBack(only) && (
            <CorrectValue
              sum={only}
              save={(value) =>
                saveValue({ ...only, amount: only }, value).then((saved) => onSaved({ action: 'count', saved }))
              }
            />
          )}
        </td>
      </tr>
    );
  };
  const link = ({ start, end, line, page }: ListedAmount): ReactNode => (
    <Link href={withQuery(links.document(document), { start: start?.toString(), end: end?.toString() })}>
      {line ? t.printed(line, page) : t.typed}
    </Link>
  );
  return (
    <section className="card stack spending-decision">
      <h2>
        {first.number} {title} <small className="muted">{format.date(first.date)}</small>
      </h2>
      {!amounts.some(({ line }) => line.includes(text)) && <p>{text}</p>}
      <Operative text={amounts.some(({ line }) => line === first.operative) ? null : first.operative} />
      <table className="table">
        <tbody>{amounts.map((amount) => row([amount], link(amount)))}</tbody>
        {amounts.length > 1 && !overlaps && <tfoot>{row(amounts, t.all.sum(amounts.length))}</tfoot>}
      </table>
      {overlaps && <small className="muted">{t.overlap}</small>}
      {outcome === 'unknown' && <small className="muted">{t.unknownOutcome}</small>}
      {status !== 'counted' && decisionTotal !== 0 && (
        <small className="muted">{t.alreadyCounted(format.money(decisionTotal, currency))}</small>
      )}
      <Failure error={error} />
    </section>
  );
}
