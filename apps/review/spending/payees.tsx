// Lists who was paid, largest first, and the decisions behind each payee's figures.
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { noPayee } from '../../../catalogue/browse/no-payee.ts';
import type { AmountStatus } from '../../../catalogue/browse/spending.ts';
import type { PayeeTotal } from '../../../catalogue/browse/spending-schema.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { Button } from '../ui/button.tsx';
import { DecisionCards } from './amount-list.tsx';
import { Money } from './figures.tsx';
import { MergePayees } from './merging.tsx';
import { messages } from './messages.ts';
import type { Scope } from './scope.tsx';

interface PayeesProps {
  readonly payees: readonly PayeeTotal[];
  readonly scope: Scope;
}

const initialRows = 10;

function payeeLink({ id, currency }: Pick<PayeeTotal, 'id' | 'currency'>, scope: Scope, status: AmountStatus): string {
  return withQuery('/spending', { ...scope, payee: id ?? noPayee, currency, status });
}

/** One table for each currency. */
export function Payees({ payees, scope }: PayeesProps): ReactNode {
  const currencies = Map.groupBy(payees, ({ currency }) => currency);
  return Array.from(currencies, ([currency, own]) => (
    <PayeeTable key={currency} payees={own} scope={scope} showsCurrency={currencies.size > 1} />
  ));
}

function PayeeTable({ payees, scope, showsCurrency }: PayeesProps & { readonly showsCurrency: boolean }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const [isComplete, setComplete] = useState(false);
  const currency = payees[0]?.currency ?? null;
  const named = payees.filter(({ id }) => id !== null);
  const unnamed = payees.find(({ id }) => id === null);
  const total = payees.reduce((sum, each) => sum + each.total, 0);
  const unknown = payees.reduce((sum, each) => sum + each.unknownTotal, 0);
  const money = (value: number): string => format.money(value, currency, true);
  const row = (payee: PayeeTotal): ReactNode => {
    const figure = (status: AmountStatus, value: number, text: ReactNode): ReactNode => (
      <td className="numeric">{value === 0 ? '–' : <Link href={payeeLink(payee, scope, status)}>{text}</Link>}</td>
    );
    return (
      <tr key={payee.id}>
        <th scope="row">{payee.name ?? t.noPayee}</th>
        {figure('counted', payee.total, money(payee.total))}
        {figure('unknown', payee.unknownTotal, money(payee.unknownTotal))}
        {figure('counted', payee.decisions, format.number(payee.decisions))}
      </tr>
    );
  };
  return (
    <section className="card stack spending-payees">
      <div className="row spread">
        <h2>
          {t.payees} {showsCurrency && <small>{currency ?? t.noCurrency}</small>}
        </h2>
        {named.length > 0 && <MergePayees />}
      </div>
      {total > 0 && (
        <p className="muted">
          {unnamed?.total ? t.withoutPayee(money(unnamed.total), money(total)) : t.allNamed}{' '}
          {unknown > 0 && t.furtherUnknown(money(unknown))}
        </p>
      )}
      <table className="table">
        <thead>
          <tr>
            <th>{t.payee}</th>
            {[t.statuses.counted, t.statuses.unknown, t.decisions].map((heading) => (
              <th key={heading} className="numeric">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{(isComplete ? named : named.slice(0, initialRows)).map(row)}</tbody>
        {unnamed && <tfoot>{row(unnamed)}</tfoot>}
      </table>
      {named.length > initialRows && (
        <div>
          <Button small aria-expanded={isComplete} onClick={() => setComplete(!isComplete)}>
            {isComplete ? t.showLargest : t.showPayees(format.number(named.length))}
          </Button>
        </div>
      )}
    </section>
  );
}

interface PayeeAmountsProps extends PayeesProps {
  readonly chosen: Readonly<Record<'payee' | 'currency' | 'status', string>>;
  /** The name of the body, if one is chosen. */
  readonly body: string | null | undefined;
}

export function PayeeAmounts({ payees, scope, chosen, body }: PayeeAmountsProps): ReactNode {
  const t = useMessages(messages);
  const id = chosen.payee === noPayee ? null : chosen.payee;
  const currency = chosen.currency || null;
  const payee = payees.find((each) => each.id === id && each.currency === currency);
  const sums = { counted: payee?.total ?? 0, unknown: payee?.unknownTotal ?? 0 };
  const years = scope.from === scope.until ? scope.from : `${scope.from}–${scope.until}`;
  return (
    <>
      <div>
        <Link href={withQuery('/spending', scope)}>{t.allPayees}</Link>
        <h1>{[id === null ? t.noPayee : (payee?.name ?? t.payee), body, years].filter(Boolean).join(', ')}</h1>
      </div>
      <nav className="row spending-lists" aria-label={t.spending}>
        {(['counted', 'unknown'] as const).map((status) => (
          <Link
            key={status}
            href={payeeLink({ id, currency }, scope, status)}
            className="button"
            aria-current={status === chosen.status}
          >
            {t.statuses[status]} <Money value={sums[status]} currency={currency} />
          </Link>
        ))}
        {payee?.id && <Link href={links.decisions({ ...scope, payee: payee.id, kind: 'all' })}>{t.inDecisions}</Link>}
      </nav>
      <DecisionCards filters={{ ...scope, ...chosen }} />
    </>
  );
}
