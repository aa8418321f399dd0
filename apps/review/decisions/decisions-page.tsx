// The page Decisions: filters, a chart over time, and one row for each decision.
import './decisions.css';
import type { ReactNode } from 'react';
import type { DecisionPage } from '#catalogue/decisions/schema.ts';
import { unreadText } from '#exports/decisions/facts.ts';
import { useCatalogue, useCataloguePages } from '../frame/catalogue.ts';
import { useLanguage, useMessages, useSpreadsheetLocale } from '../frame/language.tsx';
import { withQuery } from '../frame/links.ts';
import { useOrganization } from '../frame/organization.ts';
import { useTitle } from '../frame/title.ts';
import { MissingNotice } from '../news/missing-notice.tsx';
import { Button } from '../ui/button.tsx';
import { FilterField } from '../ui/filter-field.tsx';
import { useListKeys } from '../ui/list-keys.ts';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { Chart } from './chart.tsx';
import { ActiveFilters, FilterPanel } from './filter-panel.tsx';
import { messages } from './messages.ts';
import { periodKinds } from './periods.ts';
import { Reader } from './reader.tsx';
import { DecisionRow } from './row.tsx';
import { filtersIn, useView, type View } from './view.ts';

const rowsOf = (page: DecisionPage): DecisionPage['decisions'] => page.decisions;

export function DecisionsPage(): ReactNode {
  const t = useMessages(messages);
  const view = useView();
  const { values, set } = view;
  const filters = filtersIn(view);
  const rows = useCataloguePages('/v1/decisions', { ...filters, sort: values.sort }, rowsOf);
  const counting = { ...filters, limit: '0', facets: 'true', countBy: [...periodKinds, 'topic'].join() };
  const { data: summary } = useCatalogue<DecisionPage>('/v1/decisions', counting);
  const { language } = useLanguage();
  useTitle(t.title);
  useListKeys();
  return (
    <div className="page decisions-page">
      <h1>{t.title}</h1>
      <div className="row">
        <FilterField label={t.words} value={values.query} onChange={(query) => set({ query }, { replace: true })} />
      </div>
      <FilterPanel facets={summary?.facets} view={view} />
      <div className="stack">
        {summary && <Chart summary={summary} view={view} />}
        <div className="row spread">
          <div className="row decision-status">
            <strong role="status">{summary && t.count(summary.total)}</strong>
            {!!summary?.otherKinds && !values.kind && <span className="muted">{t.hidden(summary.otherKinds)}</span>}
            {(!!summary?.otherKinds || values.kind) && (
              <Button small onClick={() => set({ kind: values.kind ? '' : 'all' })}>
                {values.kind ? t.onlyBusiness : t.showHidden}
              </Button>
            )}
            {values.topic && summary?.hasTopics && (
              <span className="muted">{t.withoutTopic(summary.withoutTopic ?? 0)}</span>
            )}
            <ActiveFilters facets={summary?.facets} view={view} />
          </div>
          {summary && summary.total > 0 && <Actions view={view} />}
        </div>
        {summary?.unreadMeetings && <p className="notice warning">{unreadText(summary.unreadMeetings, language)}</p>}
        <MissingNotice meetings={summary?.missingMeetings} />
        {(values.minSum || values.maxSum) && <small className="muted">{t.sumHelp}</small>}
        <div className="card decision-list">
          <PagedList query={rows} empty={<EmptyState title={t.nothing}>{t.nothingHelp}</EmptyState>}>
            {(decisions) => (
              <ol className="plain-list">
                {decisions.map((decision) => (
                  <DecisionRow
                    key={decision.id}
                    decision={decision}
                    href={withQuery('/decisions', { ...values, open: decision.id })}
                  />
                ))}
              </ol>
            )}
          </PagedList>
        </div>
      </div>
      {values.open && (
        <Reader key={values.open} id={values.open} onClose={() => set({ open: '' }, { replace: true })} />
      )}
    </div>
  );
}

function Actions({ view }: { readonly view: View }): ReactNode {
  const t = useMessages(messages);
  const { sort } = view.values;
  const selection = { ...filtersIn(view), sort, ...useOrganization(), ...useSpreadsheetLocale() };
  return (
    <div className="row">
      <select aria-label={t.sort} value={sort || 'newest'} onChange={({ target }) => view.set({ sort: target.value })}>
        {Object.entries(t.orders).map(([order, label]) => (
          <option key={order} value={order}>
            {label}
          </option>
        ))}
      </select>
      <a className="button" href={withQuery('/v1/decisions.xlsx', selection)} download>
        {t.excel}
      </a>
      <a className="button" href={withQuery('/v1/decisions.csv', selection)} download>
        {t.csv}
      </a>
    </div>
  );
}
