// Anchors the facts of a record, so that a later extraction can find them again.
import { anchorOf } from '#extractors/annotations/anchor.ts';
import { firstOffset } from '#extractors/annotations/spans.ts';
import { passagesOf } from '#extractors/assemble/details/place.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { positionAt } from '#extractors/meetings/position.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { Mask, Target } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { RecordFact } from './record-facts.ts';

/** A record, and the layout that its offsets refer to. */
export interface LaidOutRecord {
  readonly record: MinutesRecord;
  readonly layout: Layout;
}

/** Characters that are anchored at each end of a closed or opened text. */
const endLength = 60;

export function factTarget(
  source: LaidOutRecord,
  { role, evidence, item }: Pick<RecordFact, 'role' | 'evidence' | 'item'>,
): Target {
  const passages = anchorsOf(source.layout, evidence);
  // Further evidence of these is only another mention.
  const anchors = ['heading', 'attendee', 'attachment'].includes(role) ? passages.slice(0, 1) : passages;
  if (!item) return item === null ? { role, anchors, under: null } : { role, anchors };
  const { start, end } = textOfItem(source, item);
  const isInside =
    firstOffset(evidence) >= start &&
    firstOffset(evidence) < Math.min(end, item.sections.at(-1)?.evidence.at(-1)?.end ?? end);
  return isInside ? { role, anchors } : { role, anchors, under: anchorsOf(source.layout, item.evidence)[0] };
}

/** Closing and opening an item concern its whole text, whichever items that is divided into later. */
export function accessTarget(source: LaidOutRecord, fact: RecordFact): Target {
  return fact.role === 'heading' ? textTarget(source.layout, textOfItem(source, fact)) : factTarget(source, fact);
}

export function textTarget(layout: Layout, { start, end }: Span): Target {
  const ends = [
    { start, end: Math.min(end, start + endLength) },
    { start: Math.max(start, end - endLength), end },
  ];
  return { role: 'heading', anchors: ends.flatMap((span) => anchorOf(layout, span) ?? []) };
}

/** From its heading to the next one. */
export function textOfItem(
  { record, layout }: LaidOutRecord,
  { evidence }: { readonly evidence: readonly Span[] },
): Span {
  const start = firstOffset(evidence);
  return {
    start,
    end: record.items.map((item) => firstOffset(item.evidence)).find((next) => next > start) ?? layout.bodyEnd,
  };
}

/** Evidence has one entry per line. Consecutive lines share an anchor. */
export function anchorsOf(layout: Layout, evidence: readonly Span[]): Anchor[] {
  return passagesOf(layout, evidence).flatMap((span) => anchorOf(layout, span) ?? []);
}

/** Line by line, so that a mask outlasts another reading order, or a meeting boundary that divides it. */
export function maskLines(layout: Layout, span: Span): Mask['lines'] {
  return evidenceOf(layout, span, 'mask').flatMap((line) => {
    const anchor = anchorOf(layout, line);
    return anchor ? { at: positionAt(layout, line.start), anchor } : [];
  });
}
