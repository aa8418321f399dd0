// The first figures of the spending page: what is confirmed, and beside it what is not, with the ways to check that.
import { type ReactNode, useState } from 'react';
import { uncheckedOf } from '#catalogue/browse/checked-sums.ts';
import type { LeftOutCount, SpendingYear } from '#catalogue/browse/spending-schema.ts';
import { ModelRunButton } from '../archive/model/run-dialog.tsx';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { CheckLargestLink, figureStatuses, figuresOf, Money } from './figures.tsx';
import { messages } from './messages.ts';
import type { Scope } from './scope.tsx';

interface Props {
  readonly years: readonly SpendingYear[];
  readonly leftOut: readonly LeftOutCount[];
  /** Those of the archive. Some have only sums outside the decisions, which can be checked too. */
  readonly currencies: readonly (string | null)[];
  readonly scope: Scope;
}

export function Summary({ years, leftOut, currencies, scope: { body, from, until } }: Props): ReactNode {
  const t = useMessages(messages);
  const [isAsking, setAsking] = useState(false);
  const canReview = useCan('review');
  const scope = Object.fromEntries(Object.entries({ body, from, until }).filter(([, value]) => value));
  const format = useFormat();
  const byCurrency = Map.groupBy(years, ({ currency }) => currency);
  const omitted = Map.groupBy(leftOut, ({ currency }) => currency);
  const inUse = [...new Set([...byCurrency.keys(), ...omitted.keys()])];
  const offered = body && inUse.length > 0 ? inUse : currencies;
  const isOpen = years.some((row) => uncheckedOf(row) !== 0 || row.unknownTotal !== 0);
  if (offered.length === 0) return null;
  return (
    <section className="card stack spending-summary">
      {Array.from(byCurrency, ([currency, own]) => (
        <dl key={currency}>
          {figureStatuses.map((status) => {
            const value = own.reduce((sum, row) => sum + figuresOf(row)[status], 0);
            return (
              <div key={status} className={status}>
                <dt>{t.statuses[status]}</dt>
                <dd>{value === 0 ? t.noneYet[status] : <Money value={value} currency={currency} />}</dd>
                <dd className="muted">{t.meanings[status]}</dd>
              </div>
            );
          })}
        </dl>
      ))}
      {omitted.size > 0 && (
        <p>
          <strong>{t.statuses['left-out']}:</strong>{' '}
          {Array.from(omitted, ([currency, own]) => {
            const largest = format.money(Math.max(...own.map((row) => row.largest)), currency);
            return `${t.sums(own.reduce((count, { sums }) => count + sums, 0))}, ${t.upTo(largest)}`;
          }).join('; ')}
          . <span className="muted">{t.meanings['left-out']}</span>
        </p>
      )}
      <div className="row">
        {offered.map((currency) => (
          <CheckLargestLink
            key={currency}
            filters={{ ...scope, currency }}
            label={offered.length > 1 ? `${t.checkLargest} (${currency ?? t.noCurrency})` : t.checkLargest}
          />
        ))}
        {canReview && (isOpen || isAsking) && (
          <ModelRunButton largestSums={scope} isOpen={isAsking} setOpen={setAsking} />
        )}
      </div>
    </section>
  );
}
