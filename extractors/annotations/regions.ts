// The kinds of region in minutes, and what may stand in each. Text in no region is this meeting's own account.
import type { Span } from '../text/span.ts';
import { overlap } from './spans.ts';

export type RegionKind = 'history' | 'roster' | 'consent' | 'form' | 'table' | 'appendix';

/** Regions may overlap. A fact must be admitted by all that it stands in. */
export interface Region extends Span {
  readonly kind: RegionKind;
}

/** By the tagger's roles. Dissent, elected people and amounts are `detail`. */
const admitted: Readonly<Record<RegionKind, { only: readonly string[] } | { not: readonly string[] }>> = {
  history: { only: ['attachment', 'recommendation', 'earlierDecision'] },
  roster: { not: [] },
  consent: { not: [] },
  form: { not: [] },
  table: { not: [] },
  appendix: { only: ['attachment'] },
};

const holds = (region: Span, span: Span): boolean => 2 * overlap(region, span) > span.end - span.start;

/** The region of a kind that holds most of a span. */
export function regionAt(
  { regions = [] }: { readonly regions?: readonly Region[] },
  kind: RegionKind,
  span: Span,
): Region | undefined {
  return regions.find((region) => region.kind === kind && holds(region, span));
}

/** Wording that closes business counts wherever it is printed. */
function bars({ kind }: Region, role: string): boolean {
  const rule = admitted[kind];
  return role !== 'closed' && ('only' in rule ? !rule.only.includes(role) : rule.not.includes(role));
}

/** The region that keeps a span from being a fact of this role. */
export function barredBy(regions: readonly Region[], role: string, span: Span): Region | undefined {
  return regions.find((region) => holds(region, span) && bars(region, role));
}
