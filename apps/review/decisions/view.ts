// The view of the page Decisions, all of which is in its address.
import { flagFilters, personFilterNames } from '#catalogue/decisions/filter-names.ts';
import { type Filters, useFilters } from '../frame/filters.ts';
import type { Parameters } from '../frame/links.ts';

/** They have the names of the API's parameters. */
export const filterNames = [
  ...([
    'query',
    'from',
    'until',
    'body',
    'outcome',
    'topic',
    'measure',
    'minSum',
    'maxSum',
    'payee',
    'currency',
  ] as const),
  ...personFilterNames,
  ...flagFilters,
];
export type FilterName = (typeof filterNames)[number];

/** `kind` is `all` for steps and procedure too, `by` is the chart's period or `topic`, and `open` the id of the decision that is being read. */
export type View = Filters<FilterName | 'kind' | 'sort' | 'by' | 'open'>;

export const useView = (): View => useFilters([...filterNames, 'kind', 'sort', 'by', 'open']);

export const filtersIn = ({ values }: View): Parameters => ({
  ...Object.fromEntries(filterNames.map((name) => [name, values[name]])),
  kind: values.kind === 'all' ? '' : values.kind || 'business',
});
