// Resolves anchors whose text may reach into other meetings, because it was anchored before the file was split there.
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { Layout } from '../layout/model.ts';
import { comparePositions, isInRange, positionOfPlace } from '../meetings/position.ts';
import type { Span } from '../text/span.ts';
import { resolveAnchor, wordsAt } from './anchor.ts';

/** One span for each anchor, cut off at the ends of the meeting and so perhaps empty. Null if one is not found. */
export function resolveInMeeting(
  layout: Layout,
  anchors: readonly Anchor[],
  range: MeetingRange | null,
): Span[] | null {
  const edgeOf = (place: Anchor['last']): number | null => {
    const position = positionOfPlace(layout.origins, place);
    if (!range || isInRange(position, range)) return null;
    return comparePositions(position, range.from) < 0 ? 0 : layout.bodyEnd;
  };
  const spans = anchors.flatMap((anchor) => {
    const [before, after] = [edgeOf(anchor), edgeOf(anchor.last)];
    if (before === null && after === null) return resolveAnchor(layout, anchor) ?? [];
    const [start, end] = [before ?? wordsAt(layout, anchor)[0]?.start, after ?? wordsAt(layout, anchor.last)[0]?.end];
    return start === undefined || end === undefined || start > end ? [] : { start, end };
  });
  return spans.length === anchors.length ? spans : null;
}
