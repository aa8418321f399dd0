// The filters of the list of decisions, each with its counts, and the chips of those that are set.
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { Overview } from '#catalogue/browse/overview.ts';
import { flagFilters, measureKinds, type PersonFilter, personFilterNames } from '#catalogue/decisions/filter-names.ts';
import type { Choice, DecisionFacets } from '#catalogue/decisions/schema.ts';
import { catalogueQuery } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { FilterChip } from '../ui/filter-chip.tsx';
import { useTerm } from '../ui/term.tsx';
import { DateField, NumberField, SumField } from './fields.tsx';
import { messages } from './messages.ts';
import { type FilterName, filterNames, type View } from './view.ts';

interface PanelProps {
  readonly facets: DecisionFacets | undefined;
  readonly view: View;
}

const listFilters = ['outcome', 'topic', 'body', 'currency'] as const;
type ListFilter = (typeof listFilters)[number];

const initialChoices = 6;
const noneRejected: Choice = { value: 'rejected', count: 0, selected: false };

export function FilterPanel({ facets, view }: PanelProps): ReactNode {
  const t = useMessages(messages);
  const { values, set } = view;
  const [isOpen] = useState(() => matchMedia('(width >= 760px)').matches);
  const field = (name: 'from' | 'until' | 'minSum' | 'maxSum') => ({
    label: t.filters[name],
    value: values[name],
    onChange: (value: string) => set({ [name]: value }),
  });
  const flags = flagFilters.filter((name) => facets?.[name] || values[name] || (facets && name === 'divided'));
  const people = personFilterNames.filter((name) => facets?.[name].length);
  return (
    <details className="decision-filters" open={isOpen}>
      <summary>{t.allFilters}</summary>
      <div className="stack">
        <Group title={t.date}>
          <YearField view={view} />
          <DateField {...field('from')} />
          <DateField {...field('until')} />
        </Group>
        <Choices name="outcome" facets={facets} view={view} />
        <Choices name="topic" facets={facets} view={view} />
        <Choices name="body" facets={facets} view={view} />
        <Measures facets={facets} view={view} />
        <Group title={t.only}>
          {flags.map((name) => (
            <Toggle
              key={name}
              count={facets?.[name] ?? 0}
              isOn={values[name] === 'true'}
              onClick={() => set({ [name]: values[name] === 'true' ? '' : 'true' })}
            >
              {t.filters[name]}
            </Toggle>
          ))}
        </Group>
        {people.length > 0 && (
          <Group title={t.people}>
            {people.map((name) => (
              <PersonField key={name} name={name} facets={facets} view={view} />
            ))}
          </Group>
        )}
        <Group title={t.sum}>
          <SumField {...field('minSum')} />
          <SumField {...field('maxSum')} />
          {facets && facets.payee.length > 0 && <PersonField name="payee" facets={facets} view={view} />}
        </Group>
        <Choices name="currency" facets={facets} view={view} />
      </div>
    </details>
  );
}

/** It offers all the archive's years, because the list's own counts have only the chosen one. */
function YearField({ view: { values, set } }: Pick<PanelProps, 'view'>): ReactNode {
  const t = useMessages(messages);
  const { data } = useQuery({ ...catalogueQuery<Overview>('/v1/overview'), staleTime: Infinity });
  const years = data?.bodies.flatMap((body) => Object.keys(body.years)).filter((year) => year !== 'none') ?? [];
  const chosen = /^(\d{4})-01-01 \1-12-31$/.exec(`${values.from} ${values.until}`)?.[1] ?? '';
  const choices = new Set([chosen, ...years].sort().reverse());
  const choose = (year: string): void => set({ from: year && `${year}-01-01`, until: year && `${year}-12-31` });
  return (
    <label className="decision-field">
      <span>{t.year}</span>
      <select value={chosen} onChange={({ target }) => choose(target.value)}>
        <option value="">{t.allYears}</option>
        {Array.from(choices, (year) => year && <option key={year}>{year}</option>)}
      </select>
    </label>
  );
}

function Measures({ facets, view: { values, set } }: PanelProps): ReactNode {
  const t = useMessages(messages);
  if (!facets?.measure.length) return null;
  const isKind = measureKinds.some((kind) => kind === values.measure);
  return (
    <Group title={t.filters.measure}>
      {measureKinds.map((kind) => {
        const choice = facets.measure.find(({ value }) => value === kind);
        const isOn = values.measure === kind;
        return (
          choice && (
            <Toggle key={kind} count={choice.count} isOn={isOn} onClick={() => set({ measure: isOn ? '' : kind })}>
              {t.measureKinds[kind]}
            </Toggle>
          )
        );
      })}
      <NumberField
        label={t.measureNumber}
        value={isKind ? '' : values.measure}
        onChange={(measure) => set({ measure })}
      />
    </Group>
  );
}

function Group({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  return (
    <section className="facet" aria-label={title}>
      <h2>{title}</h2>
      {children}
    </section>
  );
}

interface ToggleProps {
  readonly count: number;
  readonly isOn: boolean;
  readonly children: string;
  onClick(): void;
}

function Toggle({ count, isOn, children, onClick }: ToggleProps): ReactNode {
  const format = useFormat();
  return (
    <button type="button" className="facet-value" title={children} aria-pressed={isOn} onClick={onClick}>
      <span className="truncate">{children}</span> <small className="muted">{format.number(count)}</small>
    </button>
  );
}

/** The organization tells apart two of one name. */
function useChoiceLabel(): (
  name: ListFilter | PersonFilter | 'payee',
  choice: Choice,
  all: readonly Choice[],
) => string {
  const term = useTerm();
  return (name, choice, all) => {
    if (name === 'outcome') return term('outcome', choice.value);
    if (name === 'topic') return term('topicChoice', choice.value);
    const isShared = all.some(
      (other) => (name === 'body' || other.name === choice.name) && other.organization !== choice.organization,
    );
    return [choice.name ?? choice.value, isShared && choice.organization].filter(Boolean).join(', ');
  };
}

/** The value of a filter after a click on one of its choices. The address is read, because the counts may lag behind it. */
function toggled(name: ListFilter, current: string, { value, selected }: Choice): string {
  const chosen = current.split(',').filter(Boolean);
  if (chosen.includes(value)) return chosen.filter((other) => other !== value).join();
  // The address may name a body by its words or a former id.
  if (selected && name === 'body') return '';
  return name === 'currency' ? value : [...chosen, value].join();
}

function Choices({ name, facets, view: { values, set } }: PanelProps & { readonly name: ListFilter }): ReactNode {
  const t = useMessages(messages);
  const labelOf = useChoiceLabel();
  const [isExpanded, setExpanded] = useState(false);
  const found = facets?.[name] ?? [];
  // That no motion failed is an answer too.
  const lacksRejected = name === 'outcome' && found.length > 0 && found.every(({ value }) => value !== 'rejected');
  const all = lacksRejected ? [...found, noneRejected] : found;
  const shown = all.filter(
    ({ selected }, index) => isExpanded || selected || index < initialChoices || name === 'outcome',
  );
  if (all.length < (name === 'outcome' || name === 'topic' || values[name] ? 1 : 2)) return null;
  return (
    <Group title={t.filters[name]}>
      {shown.map((choice) => (
        <Toggle
          key={choice.value}
          count={choice.count}
          isOn={choice.selected}
          onClick={() => set({ [name]: toggled(name, values[name], choice) })}
        >
          {labelOf(name, choice, all)}
        </Toggle>
      ))}
      {(isExpanded || shown.length < all.length) && (
        <button
          type="button"
          className="facet-toggle"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? t.fewer : t.more}
        </button>
      )}
    </Group>
  );
}

function PersonField({
  name,
  facets,
  view: { values, set },
}: PanelProps & { readonly name: PersonFilter | 'payee' }): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const labelOf = useChoiceLabel();
  const all = facets?.[name] ?? [];
  const chosen =
    all.find(({ value }) => value === values[name]) ?? all.find(({ selected }) => selected && values[name]);
  return (
    <label className="decision-field">
      <span>{t.filters[name]}</span>
      <select value={chosen?.value ?? ''} onChange={({ target }) => set({ [name]: target.value })}>
        <option value="">{t.anybody}</option>
        {all.map((choice) => (
          <option key={choice.value} value={choice.value}>
            {labelOf(name, choice, all)} ({format.number(choice.count)})
          </option>
        ))}
      </select>
    </label>
  );
}

export function ActiveFilters({ facets, view: { values, set } }: PanelProps): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const labelOf = useChoiceLabel();
  const textOf = (name: FilterName): string => {
    const [label, value] = [t.filters[name], values[name]];
    if (name === 'query') return `“${value}”`;
    if (name === 'from' || name === 'until') return `${label} ${value.length === 10 ? format.date(value) : value}`;
    if (name === 'minSum' || name === 'maxSum') return `${label} ${format.number(Number(value))}`;
    if (name === 'measure') return new Map(Object.entries(t.measureKinds)).get(value) ?? `${label}: ${value}`;
    const flag = flagFilters.find((each) => each === name);
    if (flag) return value === 'false' ? `${t.without}: ${label}` : label;
    const listed = name as ListFilter | PersonFilter | 'payee';
    const all = facets?.[listed] ?? [];
    const names = all.filter(({ selected }) => selected).map((choice) => labelOf(listed, choice, all));
    return `${label}${listFilters.some((each) => each === name) ? ':' : ''} ${names.join(', ') || '…'}`;
  };
  const active = filterNames.filter((name) => values[name]);
  return (
    <>
      {active.map((name) => (
        <FilterChip key={name} label={textOf(name)} onRemove={() => set({ [name]: '' })} />
      ))}
      {active.length > 1 && (
        <Button small variant="quiet" onClick={() => set(Object.fromEntries(active.map((name) => [name, ''])))}>
          {t.clear}
        </Button>
      )}
    </>
  );
}
