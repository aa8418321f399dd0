// The page for SQL: a query with its rows, beside the ready questions and the tables' descriptions.
import './sql.css';
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import type { SqlResult } from '#apps/server/catalogue/sql-result.ts';
import type { SqlGuide } from '#catalogue/query/guide.ts';
import { api } from '../frame/api.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useMessages, useSpreadsheetLocale } from '../frame/language.tsx';
import { withQuery } from '../frame/links.ts';
import { useTitle } from '../frame/title.ts';
import { Button } from '../ui/button.tsx';
import { ErrorState, Loading, QueryState } from '../ui/states.tsx';
import { Guide } from './guide.tsx';
import { messages } from './messages.ts';

/** Characters. The query is part of the page's address, whose length the server limits. */
const maxLength = 4_000;

export function SqlPage(): ReactNode {
  const t = useMessages(messages);
  const { values, set } = useFilters(['sql']);
  const { sql } = values;
  const guide = useCatalogue<SqlGuide>('/v1/query/guide');
  const [typed, setTyped] = useState(sql);
  const result = useQuery({
    queryKey: ['sql', sql],
    queryFn: ({ signal }) => api<SqlResult>('/v1/query', { body: { sql }, signal }),
    enabled: sql !== '',
    staleTime: Infinity,
    gcTime: 0,
    retry: false,
  });
  const run = (text: string): void => {
    setTyped(text);
    if (text.trim() !== sql) set({ sql: text.trim() });
    else if (sql !== '') void result.refetch();
  };
  const ask = (text: string): void => {
    run(text);
    scrollTo(0, 0);
  };
  useEffect(() => setTyped(sql), [sql]);
  useTitle(t.title);
  return (
    <div className="page stack">
      <h1>{t.title}</h1>
      <QueryState query={guide}>
        {(loaded) => (
          <div className="sql-columns">
            <div className="stack">
              <form className="stack" action={() => run(typed)}>
                <textarea
                  aria-label={t.field}
                  placeholder="SELECT date, title, outcome FROM decisions_with_meeting"
                  spellCheck={false}
                  rows={7}
                  maxLength={maxLength}
                  value={typed}
                  onChange={({ target }) => setTyped(target.value)}
                  onKeyDown={({ key, ctrlKey, metaKey }) => key === 'Enter' && (ctrlKey || metaKey) && run(typed)}
                />
                <div className="row">
                  <Button type="submit" variant="primary">
                    {t.run}
                  </Button>
                  <small className="muted">{t.help}</small>
                </div>
              </form>
              {sql !== '' && <Result sql={sql} query={result} />}
            </div>
            <Guide guide={loaded} onAsk={ask} />
          </div>
        )}
      </QueryState>
    </div>
  );
}

/** A document's id has 64 digits, of which a few tell it from the others. The download has them all. */
const shortened = (value: string): string => value.replace(/^([0-9a-f]{12})[0-9a-f]{52}/, '$1…');

function Result({ sql, query }: { readonly sql: string; readonly query: UseQueryResult<SqlResult> }): ReactNode {
  const t = useMessages(messages);
  const download = withQuery('/v1/query.csv', { sql, ...useSpreadsheetLocale() });
  if (query.error) return <ErrorState error={query.error} />;
  if (!query.data || query.isFetching) return <Loading />;
  const { columns, rows, truncated } = query.data;
  const isNumeric = columns.map((_, at) => rows.some((row) => typeof row[at] === 'number'));
  const cells = <Value,>(row: readonly Value[]) =>
    row.map((value, at) => ({ value, at, className: isNumeric[at] ? 'numeric' : undefined }));
  return (
    <>
      <div className="row spread">
        <strong role="status">{truncated ? t.truncated(rows.length) : t.rows(rows.length)}</strong>
        <a className="button" href={download} download>
          {t.download}
        </a>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <section className="card sql-result" aria-label={t.result} tabIndex={0}>
        <table className="table">
          <thead>
            <tr>
              {cells(columns).map(({ value, at, className }) => (
                <th key={at} className={className}>
                  {value}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {cells(rows).map(({ value: row, at: position }) => (
              <tr key={position}>
                {cells(row).map(({ value, at, className }) => (
                  <td key={at} className={className}>
                    <div>{typeof value === 'string' ? shortened(value) : value}</div>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </>
  );
}
