// Reads and writes links to a fact (?fact=, or ?doubt=ROLE&start=), an item (?item=) or a span of text (?start=&end=).
import type { Span } from '#extractors/text/span.ts';
import { type Fact, factAt } from './facts/facts.ts';
import { overlaps } from './pages/geometry.ts';

export interface LinkTarget {
  readonly fact: Fact | undefined;
  readonly span: Span | null;
}

export function linkTo(id: string, { fact, span: selected }: LinkTarget): string {
  const span = selected ?? fact?.suggestion?.selection ?? (fact?.kind === 'mask' ? fact.evidence[0] : undefined);
  if (span) return `/documents/${id}?start=${span.start}&end=${span.end}`;
  return fact ? `/documents/${id}?fact=${fact.pointer}` : `/documents/${id}`;
}

export function linkTarget(search: string, facts: readonly Fact[]): LinkTarget {
  const query = new URLSearchParams(search);
  const [start = -1, end = -1] = ['start', 'end'].map((name) => Number.parseInt(query.get(name) ?? '', 10));
  const span = start >= 0 && end > start ? { start, end } : null;
  const isLinked = ({ evidence }: Pick<Fact, 'evidence'>): boolean =>
    evidence.some((entry) => span && overlaps(entry, span));
  const fact =
    factAt(facts, query.get('fact') ?? '') ??
    facts.find(
      ({ kind, evidence }) =>
        kind === query.get('doubt') && evidence.some((entry) => entry.start <= start && start < entry.end),
    ) ??
    facts.find((each) => !each.issue && isLinked(each)) ??
    facts.find(({ item }) => item?.id === query.get('item')) ??
    facts.find(({ item }) => item?.sections.some(isLinked));
  return { fact, span };
}
