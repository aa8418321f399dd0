// Chooses the body and the years that the spending page covers.
import type { ReactNode } from 'react';
import type { Coverage } from '#catalogue/browse/spending-schema.ts';
import type { Filters } from '../frame/filters.ts';
import { useMessages } from '../frame/language.tsx';
import { bodyNames } from '../ui/body-names.ts';
import { messages } from './messages.ts';

type Name = 'body' | 'from' | 'until';

/** An empty string does not restrict. */
export type Scope = Readonly<Record<Name | 'topic', string>>;

export function isInScope({ bodyId, year }: Coverage, { body, from, until }: Scope): boolean {
  const isInPeriod = year === null ? !from && !until : year >= from && year <= (until || year);
  return isInPeriod && (!body || bodyId === body);
}

interface ScopeFieldsProps {
  readonly coverage: readonly Coverage[];
  readonly filters: Filters<Name>;
}

export function ScopeFields({ coverage, filters: { values, set } }: ScopeFieldsProps): ReactNode {
  const t = useMessages(messages);
  const bodies = new Map(
    coverage.flatMap(({ bodyId, body, organization }) =>
      bodyId ? [[bodyId, bodyNames(body, organization).join(' · ')] as const] : [],
    ),
  );
  const years = [...new Set(coverage.flatMap(({ year }) => year ?? []))].sort();
  const field = (name: Name, choices: readonly (readonly [string, string])[]): ReactNode => (
    <label>
      <span>{t.scope[name]}</span>
      <select value={values[name]} onChange={({ target }) => set({ [name]: target.value })}>
        <option value="">{t.scope.all}</option>
        {choices.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
  const between = (first: string, last: string): [string, string][] =>
    years.filter((year) => year >= first && year <= (last || year)).map((year) => [year, year]);
  return (
    (bodies.size > 1 || years.length > 1) && (
      <div className="row spending-scope">
        {bodies.size > 1 && field('body', [...bodies])}
        {years.length > 1 && field('from', between('', values.until))}
        {years.length > 1 && field('until', between(values.from, ''))}
      </div>
    )
  );
}
