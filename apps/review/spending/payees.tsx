// Lists who was paid, largest first, and the decisions behind each payee's figures.
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { ranked } from '#catalogue/browse/checked-sums.ts';
import { noPayee } from '#catalogue/browse/no-payee.ts';
import type { AmountStatus } from '#catalogue/browse/spending.ts';
import type { PayeeTotal } from '#catalogue/browse/spending-schema.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { Button } from '../ui/button.tsx';
import { DecisionCards } from './amount-list.tsx';
import { figureStatuses, figuresOf, Money } from './figures.tsx';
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

/** For each currency, the payees with a confirmed sum, and apart from them the others. */
export function Payees({ payees, scope }: PayeesProps): ReactNode {
  const t = useMessages(messages);
  const currencies = Map.groupBy(payees, ({ currency }) => currency);
  return Array.from(currencies, ([currency, own]) => {
    const { confirmed, unchecked } = ranked(own);
    return (
      <section key={currency} className="card stack spending-payees">
        <div className="row spread">
          <h2>
            {t.payees} {currencies.size > 1 && <small>{currency ?? t.noCurrency}</small>}
          </h2>
          {own.some(({ id }) => id !== null) && <MergePayees />}
        </div>
        {confirmed.length > 0 && <PayeeTable payees={confirmed} scope={scope} statuses={figureStatuses} />}
        {unchecked.length > 0 && (
          <>
            <h3>{t.uncheckedPayees}</h3>
            <p className="muted">{t.uncheckedPayeesHelp}</p>
            <PayeeTable payees={unchecked} scope={scope} statuses={figureStatuses.slice(1)} />
          </>
        )}
        {own.some(({ id }) => id === null) && <small className="muted">{t.withoutPayee}</small>}
      </section>
    );
  });
}

interface PayeeTableProps extends PayeesProps {
  readonly statuses: readonly (typeof figureStatuses)[number][];
}

function PayeeTable({ payees, scope, statuses }: PayeeTableProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const [isComplete, setComplete] = useState(false);
  const named = payees.filter(({ id }) => id !== null);
  const unnamed = payees.find(({ id }) => id === null);
  const row = (payee: PayeeTotal): ReactNode => (
    <tr key={payee.id}>
      <th scope="row">{payee.name ?? t.noPayee}</th>
      {statuses.map((status) => {
        const value = figuresOf(payee)[status];
        const text = format.money(value, payee.currency, true);
        return (
          <td key={status} className="numeric">
            {value === 0 ? '–' : <Link href={payeeLink(payee, scope, status)}>{text}</Link>}
          </td>
        );
      })}
      <td className="numeric">{payee.decisions === 0 ? '–' : format.number(payee.decisions)}</td>
    </tr>
  );
  return (
    <>
      <table className="table">
        <thead>
          <tr>
            <th>{t.payee}</th>
            {[...statuses.map((status) => t.statuses[status]), t.decisions].map((heading) => (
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
    </>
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
  const sums = figuresOf(payee);
  // A payee leaves the list with its last sum.
  const [known, setKnown] = useState(payee);
  if (payee && payee.id !== known?.id) setKnown(payee);
  const name = (payee ?? (known?.id === id ? known : undefined))?.name;
  const years = scope.from === scope.until ? scope.from : `${scope.from}–${scope.until}`;
  return (
    <>
      <div>
        <Link href={withQuery('/spending', scope)}>{t.allPayees}</Link>
        <h1>{[id === null ? t.noPayee : (name ?? t.payee), body, years].filter(Boolean).join(', ')}</h1>
      </div>
      {payee && (
        <nav className="row spending-lists" aria-label={t.spending}>
          {figureStatuses.map((status) => (
            <Link
              key={status}
              href={payeeLink({ id, currency }, scope, status)}
              className="button"
              aria-current={status === chosen.status}
            >
              {t.statuses[status]} <Money value={sums[status]} currency={currency} />
            </Link>
          ))}
          {payee.id && <Link href={links.decisions({ ...scope, payee: payee.id, kind: 'all' })}>{t.inDecisions}</Link>}
        </nav>
      )}
      <DecisionCards filters={{ ...scope, ...chosen }} />
    </>
  );
}
