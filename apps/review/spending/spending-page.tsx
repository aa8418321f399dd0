// The page of spending by payee, and by body and year. A figure opens the amounts behind it.
import './spending.css';
import { Fragment, type ReactNode } from 'react';
import { Link } from 'wouter';
import type { AmountStatus } from '#catalogue/browse/spending.ts';
import type { Coverage, SpendingYear, SpendingYears } from '#catalogue/browse/spending-schema.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages, useSpreadsheetLocale } from '../frame/language.tsx';
import { withQuery } from '../frame/links.ts';
import { useOrganization } from '../frame/organization.ts';
import { useTitle } from '../frame/title.ts';
import { MissingNotice } from '../news/missing-notice.tsx';
import { BodyLabel } from '../ui/body-label.tsx';
import { EmptyState, QueryState } from '../ui/states.tsx';
import { AmountList } from './amount-list.tsx';
import { amountsLink, CheckLargestLink, CoverageNotice, figureStatuses, figuresOf, Money } from './figures.tsx';
import { messages } from './messages.ts';
import { PayeeAmounts, Payees } from './payees.tsx';
import { isInScope, ScopeFields } from './scope.tsx';
import { Summary } from './summary.tsx';
import { ChosenTopic, Topics } from './topics.tsx';

export function SpendingPage(): ReactNode {
  const t = useMessages(messages);
  const { values } = useFilters(['body', 'year', 'from', 'until', 'payee', 'currency', 'status', 'topic']);
  const { body, year, from, until, payee, currency, status, topic } = values;
  const scope = { body, from, until, topic };
  const isOneYear = status !== '' && payee === '';
  const query = useCatalogue<SpendingYears>('/v1/spending', isOneYear ? { topic } : { ...scope, countBy: 'payee' });
  useTitle(t.spending);
  const content = ({ payees = [], ...spending }: SpendingYears): ReactNode => {
    if (isOneYear) return <AmountList filters={{ body, year, currency, status, topic }} {...spending} />;
    if (!status) return <Overview {...spending} payees={payees} />;
    const name = spending.coverage.find(({ bodyId }) => bodyId === body)?.body;
    return <PayeeAmounts payees={payees} scope={scope} chosen={{ payee, currency, status }} body={name} />;
  };
  return (
    <div className="page stack spending-page">
      <ChosenTopic />
      <QueryState query={query}>{content}</QueryState>
    </div>
  );
}

interface Years {
  readonly years: readonly (SpendingYear & Coverage & { readonly leftOut: number })[];
}

/** One table for each body and currency. It has every year in which the body met, so that a gap shows. */
function tablesOf({ years, leftOut, coverage }: SpendingYears): Years['years'][] {
  const busiestFirst = [...years.toSorted((a, b) => b.decisions - a.decisions), ...leftOut];
  const tables = new Map(busiestFirst.map(({ bodyId, currency }) => [`${bodyId} ${currency}`, { bodyId, currency }]));
  return Array.from(tables.values(), ({ bodyId, currency }) => {
    const nothing = { currency, total: 0, decisions: 0, unknownTotal: 0, confirmedTotal: 0 };
    return coverage
      .filter((row) => row.bodyId === bodyId)
      .map((row) => {
        const isOwn = (each: Pick<SpendingYear, 'bodyId' | 'year' | 'currency'>): boolean =>
          each.bodyId === bodyId && each.currency === currency && each.year === row.year;
        return { ...row, ...(years.find(isOwn) ?? nothing), leftOut: leftOut.find(isOwn)?.sums ?? 0 };
      });
  });
}

function Overview(all: SpendingYears): ReactNode {
  const t = useMessages(messages);
  const filters = useFilters(['body', 'from', 'until', 'topic']);
  const spending = { ...all, coverage: all.coverage.filter((row) => isInScope(row, filters.values)) };
  const { body, from, until } = filters.values;
  const { years, currencies, payees = [] } = spending;
  const tables = tablesOf(spending).filter(({ length }) => length > 0);
  return (
    <>
      <div className="row spread">
        <h1>{t.spending}</h1>
        <a
          className="button small"
          href={withQuery('/v1/spending.csv', {
            ...filters.values,
            ...useOrganization(),
            ...useSpreadsheetLocale(),
            amounts: 'all',
          })}
          download
        >
          {t.download}
        </a>
      </div>
      <p className="muted">{t.help}</p>
      <ScopeFields coverage={all.coverage} filters={filters} />
      <Summary years={years} leftOut={all.leftOut} currencies={currencies} scope={filters.values} />
      <CoverageNotice {...spending} />
      <MissingNotice meetings={all.missingMeetings} />
      <Topics />
      <Payees payees={payees} scope={filters.values} />
      {years.length === 0 && <EmptyState title={t.none} />}
      {tables.map((own) => (
        <section key={`${own[0]?.bodyId} ${own[0]?.currency}`} className="card stack">
          <div className="row spread">
            <h2>
              <BodyLabel
                body={own[0]?.body ?? t.noBody}
                organization={own[0]?.organization}
                detail={own[0]?.currency ?? t.noCurrency}
              />
            </h2>
            {!body && tables.length > currencies.length && (
              <CheckLargestLink
                filters={{ body: own[0]?.bodyId ?? 'none', from, until, currency: own[0]?.currency }}
                label={t.checkBody}
              />
            )}
          </div>
          {own.some(({ total, unknownTotal }) => total !== 0 || unknownTotal !== 0) && <Chart years={own} />}
          <Table years={own} />
        </section>
      ))}
    </>
  );
}

/** Times the largest confirmed or unchecked figure. One unknown sum from a speech would otherwise flatten every bar. */
const maxScale = 2;

/** Hidden from screen readers and the keyboard, since the table has the same figures and links. */
function Chart({ years }: Years): ReactNode {
  const { topic } = useFilters(['topic']).values;
  const t = useMessages(messages);
  const counted = Math.max(0, ...years.map(figuresOf).flatMap(({ confirmed, unchecked }) => [confirmed, unchecked]));
  const tallest = Math.max(1, counted, ...years.map(({ unknownTotal }) => unknownTotal));
  const highest = Math.min(tallest, maxScale * counted || tallest);
  const bar = (row: SpendingYear, status: AmountStatus, value: number): ReactNode =>
    value > 0 && (
      <Link
        key={status}
        href={amountsLink(row, status, topic)}
        className={`spending-bar ${status}`}
        style={{ height: `${(100 * value) / highest}%` }}
        tabIndex={-1}
      />
    );
  return (
    <div className="spending-chart" aria-hidden="true">
      <div className="spending-columns">
        {years.map((row) => (
          <div key={row.year}>
            <div className="spending-column">
              {figureStatuses.map((status) => bar(row, status, Math.min(figuresOf(row)[status], highest)))}
            </div>
            <small>{row.year ?? t.noYear}</small>
          </div>
        ))}
      </div>
      <small className="row">
        {figureStatuses.map((status) => (
          <Fragment key={status}>
            <span className={`spending-key ${status}`} /> {t.statuses[status]}
          </Fragment>
        ))}{' '}
        {highest < tallest && t.cutOff}
      </small>
    </div>
  );
}

function Table({ years }: Years): ReactNode {
  const { topic } = useFilters(['topic']).values;
  const t = useMessages(messages);
  const format = useFormat();
  const figure = (row: SpendingYear, status: AmountStatus, value: number): ReactNode => (
    <td key={status} className="numeric">
      <Link href={amountsLink(row, status, topic)}>
        {value === 0 ? t.noneFound : <Money value={value} currency={row.currency} />}
      </Link>
    </td>
  );
  return (
    <table className="table">
      <thead>
        <tr>
          <th>{t.year}</th>
          {[
            ...figureStatuses.map((status) => t.statuses[status]),
            t.statuses['left-out'],
            t.decisions,
            t.withAmounts,
            t.readColumn,
          ].map((heading) => (
            <th key={heading} className="numeric">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {years.map((row) => (
          <tr key={row.year}>
            <th scope="row">{row.year ?? t.noYear}</th>
            {figureStatuses.map((status) => figure(row, status, figuresOf(row)[status]))}
            <td className="numeric nowrap">
              {row.leftOut > 0 ? <Link href={amountsLink(row, 'left-out', topic)}>{t.sums(row.leftOut)}</Link> : '–'}
            </td>
            <td className="numeric">{format.number(row.decisions)}</td>
            <td className="numeric">{t.share(row.withAmounts, row.meetings)}</td>
            <td className="numeric">{t.share(row.read, row.meetings)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
