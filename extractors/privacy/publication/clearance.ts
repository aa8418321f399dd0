// Checks that a meeting shows the public no text that was withheld or missing when it was cleared for publication.

import { resolveInMeeting } from '#extractors/annotations/clipping.ts';
import { tokensOf } from '#extractors/annotations/quotes.ts';
import { hull, overlap, spansIn } from '#extractors/annotations/spans.ts';
import type { Clearance } from '#extractors/assemble/facts.ts';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { isInRange, positionAt } from '#extractors/meetings/position.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Unpublished } from '#schemas/edits/clearance.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { closedTextTest, isClosedDocument } from '../closures/closed-text.ts';
import { withheldItems } from '../closures/withheld.ts';

/** For each part of the meeting, the latest clearance that covers it, and whether every part has one. */
export function clearancesInForce(
  layout: Layout,
  clearances: readonly Clearance[],
): { inForce: Clearance[]; isComplete: boolean } {
  const positions = layout.blocks.map(({ start }) => positionAt(layout, start));
  const latest = positions.map((position) => clearances.findLast((range) => isInRange(position, range)));
  const inForce = positions.length === 0 ? clearances.slice(-1) : clearances.filter((each) => latest.includes(each));
  return { inForce, isComplete: !latest.includes(undefined) };
}

/** `opened` is the text that a reviewer has opened, which needs no second look. */
export function staysUnpublished(
  { document, passages, emptyPages: wereEmpty }: Unpublished,
  record: MinutesRecord,
  layout: Layout,
  opened: readonly Span[],
  range: MeetingRange | null,
): boolean {
  if (isClosedDocument(record, record.closures ?? [])) return true;
  if (document) return false;
  const pages = new Set(layout.lines.map(({ page }) => pdfPageOf(layout, page)));
  if (wereEmpty.some((page) => pages.has(page))) return false;
  const allowed = [...closedPassages(record, layout), ...opened];
  return passages.every((anchors) => {
    const ends = resolveInMeeting(layout, anchors, range);
    const words = spansIn(tokensOf(layout), hull(ends ?? []));
    return ends !== null && words.every((word) => allowed.some((span) => overlap(span, word) > 0));
  });
}

/** The text of the body that the public view withholds, in runs of words. */
export function closedPassages(record: MinutesRecord, layout: Layout): Span[] {
  const { closures = [], items } = record;
  const isClosed = closedTextTest(record, closures, withheldItems(record, closures));
  const attachments = [record, ...items]
    .flatMap((owner) => owner.attachments)
    .flatMap((attachment) => (attachment.public === false ? attachment.evidence.slice(0, 1) : []));
  const passages: { start: number; end: number }[] = [];
  let current: { start: number; end: number } | undefined;
  for (const line of layout.blocks.flatMap(({ lines }) => lines))
    for (const { start, end } of line.words) {
      const word = { start, end, page: pdfPageOf(layout, line.page) };
      if (!isClosed(word) && !attachments.some((span) => overlap(span, word) > 0)) current = undefined;
      else if (current) current.end = end;
      else {
        current = { start, end };
        passages.push(current);
      }
    }
  return passages;
}
