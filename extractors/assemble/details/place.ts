// What the readers of a decision's details know about it.
import type { Evidence } from '../../../schemas/evidence.ts';
import type { Decision, Item } from '../../../schemas/record.ts';
import type { Layout } from '../../layout/model.ts';
import type { ItemSegment } from '../../segment/model.ts';
import { evidenceOf, type Span } from '../../text/span.ts';
import type { Scope } from '../draft.ts';

export interface Place extends Scope {
  readonly decision: Decision;
  /** The decision's text. */
  readonly passages: readonly Span[];
  /** With all of its decisions and votes. */
  readonly item: Item;
  /** The item, or its sub-item, in which the decision is printed. */
  readonly segment: ItemSegment;
}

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
