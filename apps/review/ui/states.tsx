// Empty, loading and error states.
import type { UseQueryResult } from '@tanstack/react-query';
import { Component, type ReactNode } from 'react';
import { ApiError, isIndexing } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from './button.tsx';
import { messages } from './messages.ts';

export function EmptyState({ title, children }: { readonly title: string; readonly children?: ReactNode }): ReactNode {
  return (
    <div className="state">
      <h2>{title}</h2>
      {children}
    </div>
  );
}

export function Loading({ label }: { readonly label?: string }): ReactNode {
  const t = useMessages(messages);
  return (
    <div className="state loading" role="status">
      <span className="spinner" />
      {label ?? t.loading}
    </div>
  );
}

export function ErrorState({ error, onRetry }: { readonly error: Error; onRetry?(): unknown }): ReactNode {
  const t = useMessages(messages);
  const [title, detail] = explanationOf(error, t);
  return (
    <div className="state" role="alert">
      <h2>{title}</h2>
      <p>{detail}</p>
      {onRetry && title !== t.invalid && <Button onClick={() => onRetry()}>{t.retry}</Button>}
    </div>
  );
}

function explanationOf(error: Error, t: typeof messages.en): readonly string[] {
  if (!(error instanceof ApiError)) return [t.failed, error.message];
  if (error.status === 0) return t.unreachable;
  if (error.code === 'no_scope') return t.forbidden;
  if (error.code === 'not_found') return t.missing;
  // The advice for a malformed request is meant for programmers.
  return error.code === 'bad_args' ? [t.invalid, error.message] : [t.failed, `${error.message} ${error.advice ?? ''}`];
}

interface QueryStateProps<Data> {
  readonly query: UseQueryResult<Data>;
  children(data: Data): ReactNode;
}

/** Shows the data of a query, or its loading or error state. */
export function QueryState<Data>({ query, children }: QueryStateProps<Data>): ReactNode {
  const t = useMessages(messages);
  if (query.data !== undefined) return children(query.data);
  if (isIndexing(query.failureReason)) return <Loading label={t.indexing} />;
  return query.error ? <ErrorState error={query.error} onRetry={query.refetch} /> : <Loading />;
}

interface Caught {
  readonly error: Error | null;
}

/** Keeps the navigation usable when a page fails to load or render. */
export class ErrorBoundary extends Component<{ readonly children: ReactNode }, Caught> {
  override state: Caught = { error: null };

  static getDerivedStateFromError(error: Error): Caught {
    return { error };
  }

  override render(): ReactNode {
    const { error } = this.state;
    return error ? <ErrorState error={error} onRetry={() => location.reload()} /> : this.props.children;
  }
}
