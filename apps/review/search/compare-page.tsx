// The page that shows one search by organization, and the link that leads to it.

import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { ComparedHit, ComparedOrganization, Comparison } from '#catalogue/browse/comparison-schema.ts';
import { isPassages } from '#catalogue/search/definitions.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages, useSpreadsheetLocale } from '../frame/language.tsx';
import { links, type Parameters, withQuery } from '../frame/links.ts';
import { useTitle } from '../frame/title.ts';
import { MissingNotice } from '../news/missing-notice.tsx';
import { useOrganizations } from '../ui/body-label.tsx';
import { QueryState } from '../ui/states.tsx';
import { TermBadge } from '../ui/term.tsx';
import { ActiveFacets, filterNames } from './facets.tsx';
import { messages } from './messages.ts';

/** Takes the parameters of a search. The id of a body would leave only its own organization. */
export function CompareLink({ parameters }: { readonly parameters: Parameters }): ReactNode {
  const t = useMessages(messages).compare;
  if ((useOrganizations()?.length ?? 0) < 2) return null;
  const body = parameters.body?.includes('/') ? '' : parameters.body;
  return (
    <Link className="button small" href={withQuery('/compare', { ...parameters, body, organization: '', sort: '' })}>
      {t.title}
    </Link>
  );
}

export function ComparePage(): ReactNode {
  const { compare: t, download } = useMessages(messages);
  const filters = useFilters(['q', ...filterNames]);
  const { values } = filters;
  const query = useCatalogue<Comparison>('/v1/compare', values);
  const title = [t.title, values.q].filter(Boolean).join(': ');
  useTitle(title);
  return (
    <div className="page stack">
      <div className="row spread">
        <div className="row">
          <h1>{title}</h1>
          <ActiveFacets facets={undefined} filters={filters} />
        </div>
        <a
          className="button small"
          href={withQuery('/v1/compare.csv', { ...values, ...useSpreadsheetLocale() })}
          download
        >
          {download}
        </a>
      </div>
      <p className="muted">{t.help}</p>
      <QueryState query={query}>
        {({ organizations, missingMeetings }) => (
          <>
            <MissingNotice meetings={missingMeetings} />
            <div className="card comparison">
              <table className="table">
                <thead>
                  <tr>
                    {t.columns.map((column) => (
                      <th key={column} scope="col">
                        {column}
                      </th>
                    ))}
                  </tr>
                </thead>
                <tbody>
                  {organizations.map((row) => (
                    <Row key={row.organization} row={row} search={values} />
                  ))}
                </tbody>
              </table>
            </div>
          </>
        )}
      </QueryState>
    </div>
  );
}

function Row({ row, search }: { readonly row: ComparedOrganization; readonly search: Parameters }): ReactNode {
  const [{ compare: t, count }, format] = [useMessages(messages), useFormat()];
  const { organization, meetings, from, to, hits, outcomes, uncertain, first, latest } = row;
  const linked = (content: ReactNode, more?: Parameters): ReactNode =>
    organization ? (
      <Link href={withQuery('/search', { ...search, only: organization, ...more })}>{content}</Link>
    ) : (
      content
    );
  return (
    <tr>
      <th scope="row">{organization ?? t.unnamed}</th>
      <td>
        {t.meetings(meetings)}
        {from && <small className="muted">{[...new Set([from, to])].map(format.date).join(' – ')}</small>}
      </td>
      <td>{hits > 0 ? linked(count(hits)) : <span className="muted">{meetings > 0 ? t.none : '–'}</span>}</td>
      <td>
        {Object.entries(outcomes).map(([outcome, decisions]) => (
          <div key={outcome}>
            {linked(
              <>
                {format.number(decisions)} <TermBadge kind="outcome" value={outcome} />
              </>,
              { outcome: search.outcome || outcome, kind: search.kind || 'business' },
            )}
          </div>
        ))}
        {uncertain > 0 && <small className="muted">{t.uncertain(uncertain)}</small>}
      </td>
      <td>{first && <Hit {...first} />}</td>
      <td>{latest && <Hit {...latest} />}</td>
    </tr>
  );
}

function Hit({ item, document, title, body, date, page }: ComparedHit): ReactNode {
  const [t, format] = [useMessages(messages), useFormat()];
  return (
    <>
      <Link className="clamped" href={isPassages(item) ? links.document(document) : links.item(item)}>
        {title}
      </Link>
      <small className="muted">{[format.date(date), body, `${t.page} ${page}`].filter(Boolean).join(' · ')}</small>
    </>
  );
}
