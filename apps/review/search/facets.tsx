// The facets of a search, and the chips of those that are selected.

import { type ReactNode, useState } from 'react';
import type { FacetValue, SearchFacets } from '#catalogue/browse/facets.ts';
import { messages as decisionMessages } from '../decisions/messages.ts';
import type { Filters } from '../frame/filters.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { FilterChip } from '../ui/filter-chip.tsx';
import { useTerm } from '../ui/term.tsx';
import { messages } from './messages.ts';

const facetNames = ['body', 'year', 'outcome', 'dissent', 'keyword'] as const;
type FacetName = (typeof facetNames)[number];

/** A comparison or a followed search can bring filters that have no facet. */
export const filterNames = [...facetNames, 'kind', 'from', 'to'] as const;
type FilterName = (typeof filterNames)[number];

interface FacetsProps {
  readonly facets: SearchFacets | undefined;
  readonly filters: Filters<FilterName>;
}

const initialValues = 5;

const valuesOf = (facets: SearchFacets | undefined, name: FacetName): FacetValue[] =>
  (facets?.partial ?? facets)?.[name] ?? [];

export function Facets({ facets, filters }: FacetsProps): ReactNode {
  const t = useMessages(messages);
  return (
    <section className="stack" aria-label={t.filters}>
      {facetNames.map((name) => (
        <Facet key={name} name={name} facets={facets} filters={filters} />
      ))}
      {facets?.truncated && <small className="muted">{t.truncated}</small>}
    </section>
  );
}

export function ActiveFacets({ facets, filters: { values, set } }: FacetsProps): ReactNode {
  const labelOf = useLabel(facets);
  return filterNames.map(
    (name) =>
      values[name] && (
        <FilterChip key={name} label={labelOf(name, values[name])} onRemove={() => set({ [name]: '' })} />
      ),
  );
}

function useLabel(facets: SearchFacets | undefined): (name: FilterName, value: string) => string {
  const term = useTerm();
  const t = useMessages(messages);
  const kinds: Readonly<Record<string, string>> = useMessages(decisionMessages).kinds;
  return (name, value) => {
    if (name === 'outcome') return term('outcome', value);
    if (name === 'kind') return kinds[value] ?? value;
    if (name === 'from' || name === 'to') return `${t.period[name]} ${value}`;
    return name === 'dissent'
      ? t.dissent
      : (valuesOf(facets, name).find((entry) => entry.value === value)?.name ?? value);
  };
}

function Facet({ name, facets, filters }: FacetsProps & { readonly name: FacetName }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const labelOf = useLabel(facets);
  const [isExpanded, setExpanded] = useState(false);
  const entries = valuesOf(facets, name);
  const selected = filters.values[name];
  const isAmbiguous = (entry: FacetValue): boolean =>
    entries.some(
      (other) => other !== entry && (other.name === entry.name || other.organization !== entry.organization),
    );
  if (entries.length === 0) return null;
  return (
    <div className="facet">
      <div className="row spread">
        <h2>{t.facets[name]}</h2>
        {entries.length > initialValues && (
          <button
            type="button"
            className="facet-toggle"
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded ? t.fewer : t.more}
          </button>
        )}
      </div>
      {entries.slice(0, isExpanded ? undefined : initialValues).map((entry) => (
        <button
          key={entry.value}
          type="button"
          className="facet-value"
          title={entry.organization ? `${entry.name}, ${entry.organization}` : undefined}
          aria-pressed={entry.value === selected}
          onClick={() => filters.set({ [name]: entry.value === selected ? '' : entry.value })}
        >
          <span className="truncate">
            {labelOf(name, entry.value)} <small className="muted">{isAmbiguous(entry) && entry.organization}</small>
          </span>
          {/* A filter brings further nearest results, so their count would not hold. */}
          {!facets?.partial && <small className="muted">{format.number(entry.count)}</small>}
        </button>
      ))}
    </div>
  );
}
