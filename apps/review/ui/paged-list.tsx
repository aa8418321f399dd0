// A list that loads a page at a time, with its empty, loading and error states.
import type { UseInfiniteQueryResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useMessages } from '../frame/language.tsx';
import { Button } from './button.tsx';
import { messages } from './messages.ts';
import { QueryState } from './states.tsx';

interface PagedListProps<Row> {
  readonly query: UseInfiniteQueryResult<Row[]>;
  readonly empty: ReactNode;
  children(rows: readonly Row[]): ReactNode;
}

export function PagedList<Row>({ query, empty, children }: PagedListProps<Row>): ReactNode {
  const t = useMessages(messages);
  const label = query.isFetchNextPageError ? t.retry : t.more;
  return (
    <div className="paged-list" aria-busy={query.isPlaceholderData}>
      <QueryState query={query}>{(rows) => (rows.length === 0 ? empty : children(rows))}</QueryState>
      {query.hasNextPage && (
        <Button onClick={() => query.fetchNextPage()}>{query.isFetchingNextPage ? t.loading : label}</Button>
      )}
    </div>
  );
}
