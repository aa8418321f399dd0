// The search page: query, facets and results.
import './search.css';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { CaseList } from '#catalogue/browse/cases.ts';
import type { SearchFacets } from '#catalogue/browse/facets.ts';
import type { PeoplePage } from '#catalogue/browse/people.ts';
import type { ResultPage } from '#catalogue/browse/results.ts';
import { searchLimits } from '#catalogue/search/limits.ts';
import { useCatalogue, useCataloguePages } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useMessages, useSpreadsheetLocale } from '../frame/language.tsx';
import { links, type Parameters, withQuery } from '../frame/links.ts';
import { useOrganization } from '../frame/organization.ts';
import { OnlyOrganization } from '../frame/organization-switch.tsx';
import { useCan } from '../frame/session.ts';
import { useTitle } from '../frame/title.ts';
import { FollowButton } from '../news/followed.tsx';
import { useBodyNames } from '../ui/body-label.tsx';
import { useListKeys } from '../ui/list-keys.ts';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { AskPanel } from './ask/ask-panel.tsx';
import { CompareLink } from './compare-page.tsx';
import { ActiveFacets, Facets, filterNames } from './facets.tsx';
import { messages } from './messages.ts';
import { type ListedResult, ResultRow } from './result-row.tsx';

/** People and cases shown above the results. */
const maxSuggestions = 3;

const rowsOf = ({ results, partial = [] }: ResultPage): ListedResult[] => [...results, ...partial];

export function SearchPage(): ReactNode {
  const t = useMessages(messages);
  const filters = useFilters(['q', 'sort', ...filterNames]);
  const { q, sort } = filters.values;
  const all = { ...filters.values, ...useOrganization() };
  const download = withQuery('/v1/search.csv', { ...all, ...useSpreadsheetLocale() });
  const results = useCataloguePages('/v1/search', filters.values, rowsOf);
  const { data: facets } = useCatalogue<SearchFacets>('/v1/search/facets', { ...filters.values, sort: '' });
  const nearest = results.data?.filter(({ missing }) => missing).length ?? 0;
  const canAsk = useCan('review');
  useTitle(q || t.title);
  useListKeys();
  return (
    <div className="page search-page">
      <h1>{t.title}</h1>
      <small className="muted search-syntax">{t.syntax}</small>
      <Facets facets={facets} filters={filters} />
      <div className="stack">
        {canAsk && <AskPanel key={q} search={q} />}
        <div className="row spread">
          <div className="row">
            <span role="status" className="muted">
              {facets &&
                results.data &&
                (facets.total === 0 && nearest > 0
                  ? t.nearestCount(nearest)
                  : `${facets.truncated ? t.over : ''} ${t.count(facets.total)}`)}
            </span>
            <OnlyOrganization />
            <ActiveFacets facets={facets} filters={filters} />
            <FollowButton parameters={all} />
            <CompareLink parameters={all} />
          </div>
          {facets && facets.total > 0 && (
            <div className="row">
              <select
                aria-label={t.sort}
                value={sort || (q ? 'relevance' : 'newest')}
                onChange={({ target }) => filters.set({ sort: target.value === 'relevance' ? '' : target.value })}
              >
                {Object.entries(t.orders)
                  .slice(q ? 0 : 1)
                  .map(([order, label]) => (
                    <option key={order} value={order}>
                      {label}
                    </option>
                  ))}
              </select>
              <a className="button small" href={download} download>
                {t.download}
              </a>
            </div>
          )}
        </div>
        {/\d/.test(q) && <MatchingCases number={q} />}
        {q && <MatchingPeople query={q} />}
        <div className="card search-results">
          <PagedList query={results} empty={<NothingFound parameters={filters.values} />}>
            {(rows) => <Results rows={rows} parameters={filters.values} />}
          </PagedList>
        </div>
        {results.data?.length === searchLimits.ranked && <p className="notice">{t.capped}</p>}
      </div>
    </div>
  );
}

interface ResultsProps {
  readonly rows: readonly ListedResult[];
  readonly parameters: Parameters;
}

function Results({ rows, parameters }: ResultsProps): ReactNode {
  const t = useMessages(messages);
  const [complete, partial] = [rows.filter(({ missing }) => !missing), rows.filter(({ missing }) => missing)];
  const list = (results: readonly ListedResult[]): ReactNode => (
    <ol className="plain-list">
      {results.map((result) => (
        <ResultRow key={result.item} result={result} />
      ))}
    </ol>
  );
  return (
    <>
      {complete.length > 0 && list(complete)}
      {partial.length > 0 && (
        <section aria-label={t.nearest}>
          <header className="search-nearest">
            <h2>{t.nearest}</h2>
            <p className="muted">
              {complete.length === 0 && t.noneComplete} {t.nearestHelp}
            </p>
            {complete.length === 0 && <Suggestion parameters={parameters} />}
          </header>
          {list(partial)}
        </section>
      )}
    </>
  );
}

function NothingFound({ parameters }: { readonly parameters: Parameters }): ReactNode {
  const t = useMessages(messages);
  return (
    <EmptyState title={t.nothing}>
      <Suggestion parameters={parameters} otherwise={t.nothingHelp} />
    </EmptyState>
  );
}

function Suggestion({
  parameters,
  otherwise,
}: {
  readonly parameters: Parameters;
  readonly otherwise?: string;
}): ReactNode {
  const t = useMessages(messages);
  const { data, isPlaceholderData } = useCatalogue<ResultPage>('/v1/search', parameters);
  const suggestion = isPlaceholderData ? undefined : data?.suggestion;
  if (suggestion === undefined) return otherwise;
  return (
    <p>
      {t.didYouMean}{' '}
      <Link href={withQuery('/search', { ...parameters, q: suggestion })} data-row>
        {suggestion}
      </Link>
      ?
    </p>
  );
}

function MatchingCases({ number }: { readonly number: string }): ReactNode {
  const t = useMessages(messages);
  const { data } = useCatalogue<CaseList>('/v1/cases', { number });
  return data?.cases.slice(0, maxSuggestions).map((found) => (
    <Link key={found.id} href={links.case(found.id)}>
      {t.case} {found.number}: {found.title}
    </Link>
  ));
}

function MatchingPeople({ query }: { readonly query: string }): ReactNode {
  const t = useMessages(messages);
  const bodyNames = useBodyNames();
  const q = query.replaceAll(/["*]/g, '');
  const { data } = useCatalogue<PeoplePage>('/v1/people', { q, per: 'person', limit: String(maxSuggestions) });
  if (!q || !data?.people.length) return null;
  return (
    <p className="row">
      <span className="muted">{t.people}:</span>
      {data.people.map(({ id, name, body, organization }) => (
        <Link key={id} className="button small" href={links.person(id)}>
          {name} <span className="muted">{bodyNames(body, body && organization).join(' · ')}</span>
        </Link>
      ))}
      {data.next && <Link href={withQuery('/people', { q })}>{t.more}</Link>}
    </p>
  );
}
