// The page that lists every document with its grade, to review or describe.
import './archive.css';
import type { ReactNode } from 'react';
import type { Overview } from '#catalogue/browse/overview.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFilters } from '../frame/filters.ts';
import { useMessages } from '../frame/language.tsx';
import { useTitle } from '../frame/title.ts';
import { useListKeys } from '../ui/list-keys.ts';
import { QueryState } from '../ui/states.tsx';
import { DocumentList, filterNames } from './document-list.tsx';
import { messages } from './messages.ts';
import { ModelTools } from './model/tools.tsx';

export function DocumentsPage(): ReactNode {
  const t = useMessages(messages);
  const filters = useFilters(filterNames);
  const query = useCatalogue<Overview>('/v1/overview');
  useTitle(t.documents);
  useListKeys();
  return (
    <div className="page stack">
      <div className="row archive-title">
        <h1>{t.documents}</h1>
        {query.data && <span className="muted">{t.documentCount(query.data.documents)}</span>}
      </div>
      <ModelTools overview={query.data} filters={filters.values} />
      <QueryState query={query}>{(overview) => <DocumentList overview={overview} filters={filters} />}</QueryState>
    </div>
  );
}
