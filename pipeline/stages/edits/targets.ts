// Anchors the facts of a record, so that a later extraction can find them again.
import { anchorOf } from '#extractors/annotations/anchor.ts';
import { firstOffset, hull } from '#extractors/annotations/spans.ts';
import { passagesOf } from '#extractors/assemble/details/place.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { positionAt } from '#extractors/meetings/position.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { Mask, Target } from '#schemas/edits/correction.ts';
import { hasWords } from '#schemas/evidence.ts';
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
  if (isInside) return { role, anchors };
  // An item without a heading is found by the first line of its text, since its row lies outside it.
  const line = /\S[^\n]{0,400}/u.exec(source.layout.text.slice(start, Math.min(end, start + endLength)));
  const opening = line && rowOf(item) && { start, end: start + line.index + line[0].length };
  return { role, anchors, under: anchorsOf(source.layout, opening ? [opening] : item.evidence)[0] };
}

/** The title in the table of contents, if the item has no printed heading. */
function rowOf({ evidence: [first, ...rest] }: { readonly evidence: readonly Span[] }): Span | null {
  return first && !hasWords(first) ? hull(rest.filter(({ end }) => end <= first.start)) : null;
}

/** Closing and opening an item concern its whole text, whichever items that is divided into later. */
export function accessTargets(source: LaidOutRecord, fact: RecordFact): Target[] {
  if (fact.role !== 'heading') return [factTarget(source, fact)];
  return [textOfItem(source, fact), rowOf(fact) ?? []]
    .flat()
    .map((span) => textTarget(source.layout, span))
    .filter(({ anchors }) => anchors.length > 0);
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
