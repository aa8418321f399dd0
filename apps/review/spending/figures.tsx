// Shows a sum of money, links it to the amounts behind it, and says how complete it is.
import type { ReactNode } from 'react';
import type { AmountStatus, SpendingYear, SpendingYears } from '../../../catalogue/browse/spending.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { withQuery } from '../frame/links.ts';
import { messages } from './messages.ts';

export function amountsLink(
  { bodyId, year, currency }: Pick<SpendingYear, 'bodyId' | 'year' | 'currency'>,
  status: AmountStatus,
): string {
  return withQuery('/spending', { body: bodyId, year, currency, status });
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

export function CoverageNotice({ coverage, unread }: Omit<SpendingYears, 'years'>): ReactNode {
  const t = useMessages(messages);
  const total = (key: 'read' | 'meetings'): number => coverage.reduce((sum, row) => sum + row[key], 0);
  const isPartial = total('read') < total('meetings');
  return (
    <p className={isPartial || unread > 0 ? 'notice warning' : 'notice info'}>
      {t.read(total('read'), total('meetings'))} {isPartial && t.incomplete} {unread > 0 && t.unread(unread)}
    </p>
  );
}
