// The kinds of region in minutes, and what may stand in each. Text in no region is this meeting's own account.
import type { Span } from '../text/span.ts';
import { meetingFields } from './annotation.ts';
import { overlap, united } from './spans.ts';

/**
 * A `history` has labels or dated heads. A `quotation` tells of another meeting in running text, a `correction` quotes
 * its minutes, and a `report` gives what was decided elsewhere. An `agenda` is wording that was only proposed.
 * A `note` stands in the margin. An `ending` is a signature, or a closing remark on all decisions.
 */
export type RegionKind =
  | 'history'
  | 'quotation'
  | 'correction'
  | 'report'
  | 'agenda'
  | 'roster'
  | 'consent'
  | 'form'
  | 'table'
  | 'appendix'
  | 'ending'
  | 'footer'
  | 'note';

/** Regions may overlap. A fact must be admitted by all that it stands in. */
export interface Region extends Span {
  readonly kind: RegionKind;
  /** A history with a label and dated heads, or an appendix between two items. The minutes are read again without it. */
  readonly isSetApart?: boolean;
  /** The meeting that this part of a history reports. */
  readonly head?: MeetingHead | undefined;
}

/** By the tagger's roles. Dissent, elected people and amounts are `detail`. */
const admitted: Readonly<Record<RegionKind, { only: readonly string[] } | { not: readonly string[] }>> = {
  // The closing time may follow the history of the last item.
  history: { only: ['attachment', 'endTime', 'recommendation', 'earlierDecision'] },
  quotation: { not: ['attendee', 'decision', 'vote', 'mover', 'seconder', 'detail'] },
  correction: { not: ['attendee', 'decision', 'operative', 'vote', 'mover', 'seconder', 'detail'] },
  // This meeting may go on to adopt the same wording and sums.
  report: { not: ['decision', 'vote', 'mover', 'seconder'] },
  agenda: { not: ['decision'] },
  roster: { not: ['decision', 'attachment'] },
  consent: { not: ['date', 'number', 'location', 'startTime'] },
  form: { not: ['attendee', 'location'] },
  table: { not: ['attendee', 'location'] },
  // The attendance sheet is often appended.
  appendix: { only: ['attachment', 'attendee', ...meetingFields] },
  ending: { not: ['decision', 'operative', 'vote', 'detail'] },
  footer: { only: [] },
  note: { not: ['heading', 'decision', 'operative'] },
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
export function bars({ kind }: Region, role: string): boolean {
  const rule = admitted[kind];
  return role !== 'closed' && ('only' in rule ? !rule.only.includes(role) : rule.not.includes(role));
}

/** The region that keeps a span from being a fact of this role. */
export function barredBy(regions: readonly Region[], role: string, span: Span): Region | undefined {
  return regions.find((region) => holds(region, span) && bars(region, role));
}

/** The text in which a role may not stand, as sorted and disjoint spans. */
export function barredSpans(regions: readonly Region[], role: string): Span[] {
  return united(regions.filter((region) => bars(region, role)));
}

export interface MeetingHead extends Span {
  readonly body: Span | null;
  readonly date: string | null;
  readonly number: Span | null;
  /** It has fields, an item number or a word for a decision. A bare body and date may also head a report. */
  readonly isFormal: boolean;
}
