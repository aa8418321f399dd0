// Shows a sum of money, links it to the amounts behind it, and says how complete it is.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { uncheckedOf } from '#catalogue/browse/checked-sums.ts';
import type { AmountStatus, ListedAmount } from '#catalogue/browse/spending.ts';
import type { SpendingYear, SpendingYears } from '#catalogue/browse/spending-schema.ts';
import { leftOutReasons } from '#exports/left-out-reasons.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, type Parameters, withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { messages } from './messages.ts';

export function amountsLink(
  { bodyId, year, currency }: Pick<SpendingYear, 'bodyId' | 'year' | 'currency'>,
  status: AmountStatus,
  topic: string,
): string {
  return withQuery('/spending', { body: bodyId, year, currency, status, topic });
}

export function Money({ value, currency }: { readonly value: number; readonly currency: string | null }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  return (
    <span className="nowrap">
      {format.money(value, currency, true)}
      {currency === null && <small> ({t.noCurrency})</small>}
    </span>
  );
}

export function CoverageNotice({ coverage, unread }: Pick<SpendingYears, 'coverage' | 'unread'>): ReactNode {
  const t = useMessages(messages);
  const total = (key: 'read' | 'meetings'): number => coverage.reduce((sum, row) => sum + row[key], 0);
  const isPartial = total('read') < total('meetings');
  return (
    <p className={isPartial || unread > 0 ? 'notice warning' : 'notice info'}>
      {t.read(total('read'), total('meetings'))} {isPartial && t.incomplete} {unread > 0 && t.unread(unread)}
    </p>
  );
}

export const figureStatuses = ['confirmed', 'unchecked', 'unknown'] as const;

/** They are never added up. */
export function figuresOf(
  row: Pick<SpendingYear, 'total' | 'confirmedTotal' | 'unknownTotal'> | undefined,
): Record<(typeof figureStatuses)[number], number> {
  return {
    confirmed: row?.confirmedTotal ?? 0,
    unchecked: row ? uncheckedOf(row) : 0,
    unknown: row?.unknownTotal ?? 0,
  };
}

export function CheckLargestLink({
  filters,
  label,
}: {
  readonly filters: Parameters;
  readonly label?: string;
}): ReactNode {
  const t = useMessages(messages);
  return (
    useCan('review') && (
      <Link className="button small primary" href={withQuery('/spending/largest', filters)}>
        {label ?? t.checkLargest}
      </Link>
    )
  );
}

/** Says why an amount is not counted, or that it may count twice. */
export function AmountNote({ amount }: { readonly amount: ListedAmount }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const { notPassed, sameSum, sameMoney, coveredBy, confirmedBy, currency, reason } = amount;
  const reasons = useMessages(leftOutReasons);
  if (notPassed && !reason) return <small className="muted">{t.undecided}</small>;
  if (coveredBy)
    return (
      <small className="muted spending-cover">
        {t.coveredBy}{' '}
        <Link href={links.item(coveredBy.item)}>
          {[coveredBy.title, format.date(coveredBy.date)].filter(Boolean).join(', ')}
        </Link>
      </small>
    );
  if (reason) return <p className="muted">{reasons[reason]}</p>;
  if (sameMoney && confirmedBy !== 'person')
    return (
      <p className="notice warning">
        {t.maybeTwice}{' '}
        <Link href={links.item(sameMoney.item)}>
          {t.samePayee(format.money(sameMoney.value, currency), format.date(sameMoney.date))}
        </Link>
      </p>
    );
  return (
    sameSum && (
      <p className="notice warning">
        {t.maybeTwice} <Link href={links.item(sameSum.item)}>{t.sameSum(format.date(sameSum.date))}</Link>
      </p>
    )
  );
}
