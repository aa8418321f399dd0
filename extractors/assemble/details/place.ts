// What the readers of a decision's details know about it.

import type { DetailCandidate } from '#extractors/annotations/details.ts';
import { factSpan, hull } from '#extractors/annotations/spans.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { ItemSegment } from '#extractors/outline/model.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Decision, Item, Outcome, SectionRole } from '#schemas/record.ts';
import type { PartyScope } from './parties.ts';

export interface Place extends PartyScope {
  readonly decision: Decision;
  /** The decision's text. */
  readonly passages: readonly Span[];
  /** With all of its decisions and votes. */
  readonly item: Item;
  /** The item, or its sub-item, in which the decision is printed. */
  readonly segment: ItemSegment;
  /** Its text about other meetings, which its sections leave out. */
  readonly barred: readonly Span[];
  /** What the tagger marks in the segment and the decision, outside `barred`. Undefined if it is turned off. */
  readonly candidates: readonly DetailCandidate[] | undefined;
}

/** What a reader needs if it asks nothing of the decision. */
export type ItemScope = Scope & Pick<Place, 'segment' | 'candidates'>;

/** Joins the evidence of consecutive lines. */
export function passagesOf({ text }: Layout, evidence: readonly Span[]): Span[] {
  const passages: { start: number; end: number }[] = [];
  for (const { start, end } of evidence) {
    const last = passages.at(-1);
    if (last && start >= last.start && text.slice(last.end, start).trim() === '') last.end = Math.max(last.end, end);
    else passages.push({ start, end });
  }
  return passages;
}

export function cite({ segmented }: Scope, span: Span | undefined, rule: string): Evidence[] {
  return span ? evidenceOf(segmented.layout, span, rule) : [];
}

export function personIdOf({ context }: Scope, name: string | null): { personId?: string } {
  const personId = name === null ? null : context.personId(name);
  return personId === null ? {} : { personId };
}

export function sentencesOf({ segmented: { layout, lexicon } }: Scope, spans: readonly Span[]): Span[] {
  return spans.flatMap((span) => sentencesIn(layout.text, span, lexicon));
}

export function bodiesOf(role: SectionRole, { segment }: Place): Span[] {
  return segment.sections.flatMap((each) => (each.role === role ? each.body : []));
}

/** Paragraphs and table rows. */
export function paragraphsOf({ segmented: { layout } }: Scope, { start, end }: Span): Span[] {
  let from = start;
  return layout.text
    .slice(start, end)
    .split('\n')
    .flatMap(({ length }) => {
      const span = trimmed(layout.text, { start: from, end: from + length });
      from += length + 1;
      return span.start < span.end ? [span] : [];
    });
}

export function wordsIn({ segmented }: Scope, { start, end }: Span): number {
  return wordCount(segmented.folded, start, end);
}

/** The item's text from the previous decision to this one, and from this one to the next, but not past `stops`. */
export function surroundings(place: Place, stops: readonly Span[] = place.barred): { before: Span; after: Span } {
  const { decision, passages, item, segment } = place;
  const own = hull(passages);
  const others = item.decisions
    .filter(({ id }) => id !== decision.id)
    .map(factSpan)
    .concat(stops);
  const start = others.reduce(
    (at, other) => (other.start < own.start ? Math.max(at, other.end) : at),
    segment.body.start,
  );
  const end = others.reduce(
    (at, other) => (other.start > own.start ? Math.min(at, other.start) : at),
    segment.body.end,
  );
  return {
    before: { start: Math.min(start, own.start), end: own.start },
    after: { start: own.end, end: Math.max(end, own.end) },
  };
}

const carried: ReadonlySet<Outcome> = new Set(['adopted', 'adopted-amended', 'elected']);

export function isCarried(outcome: Outcome): boolean {
  return carried.has(outcome);
}
