// The search box in the header. On the pages of a search it shows the query, and a new one keeps the filters.
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useLocation } from 'wouter';
import { searchLimits } from '#catalogue/search/limits.ts';
import { useFilters } from '../frame/filters.ts';
import { useMessages } from '../frame/language.tsx';
import { withQuery } from '../frame/links.ts';
import { filterNames } from './facets.tsx';
import { messages } from './messages.ts';

export function SearchBox(): ReactNode {
  const t = useMessages(messages);
  const [path, navigate] = useLocation();
  const { values } = useFilters(['q', 'sort', 'organization', 'only', ...filterNames]);
  const current = ['/search', '/compare'].includes(path) ? values : undefined;
  const query = current?.q;
  const [typed, setTyped] = useState('');
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    setTyped(query ?? '');
    if (query === '') input.current?.focus({ preventScroll: true });
  }, [query]);
  return (
    <search aria-label={t.field}>
      <form action={() => navigate(withQuery(current ? path : '/search', { ...current, q: typed.trim() }))}>
        <input
          ref={input}
          type="search"
          aria-label={t.field}
          placeholder={t.field}
          maxLength={searchLimits.queryCharacters}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
      </form>
    </search>
  );
}
