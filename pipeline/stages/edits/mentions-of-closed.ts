// Finds the text that an earlier record hid only because it may mention closed business, which is now in another meeting.
import { wordsAt } from '#extractors/annotations/anchor.ts';
import { hull, overlap } from '#extractors/annotations/spans.ts';
import type { Layout, Line } from '#extractors/layout/model.ts';
import { isInRange, positionOfLine, positionOfPlace } from '#extractors/meetings/position.ts';
import { namePatterns } from '#extractors/privacy/closures/closed-names.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { runsOf } from '#extractors/text/runs.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Change } from '#schemas/edits/correction.ts';
import type { MeetingRange, Position } from '#schemas/edits/input.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { maskLines } from './targets.ts';

/**
 * The runs of lines in `layout` that gave `record`, which covered `range`, no fact: those above its first item, or else
 * those of the last gap below an item. One closed run withholds all the text outside the items, and the later ones may touch an item.
 */
export function textOutsideItems(record: MinutesRecord, range: MeetingRange, layout: Layout): Span[] {
  const { items, meeting, attendance, attachments } = record;
  const edgeOf = ({ page, box: [x, y, width, height] }: Evidence, share: number): Position =>
    positionOfPlace(layout.origins, { page, box: [x, y + share * height, width, 0] });
  const quoted = new Set(
    [...Object.values(meeting.evidence), ...[...attendance, ...attachments].map(({ evidence }) => evidence)]
      .flat()
      .flatMap(({ page, box: [x, y, width, height] }) => wordsAt(layout, { page, box: [x, y + height / 2, width, 0] }))
      .map(({ start }) => start),
  );
  const runsIn = (part: MeetingRange): Span[] => {
    const isOutside = (line: Line, position = positionOfLine(layout, line)): boolean =>
      !!position && isInRange(position, part) && !line.words.some(({ start }) => quoted.has(start));
    const lines = layout.blocks.flatMap((block) => block.lines).filter((line) => isOutside(line));
    const spans = lines.map(({ words }) => hull(words));
    return runsOf(spans, (one, next) => layout.text.slice(one.end, next.start).trim() === '').map(hull);
  };
  const topOf = (heading: Evidence | undefined): Position | null => (heading ? edgeOf(heading, 0) : range.to);
  const gaps = items.flatMap(({ evidence, sections }, i): MeetingRange[] => {
    const last = sections.at(-1)?.evidence.at(-1) ?? evidence.at(-1);
    return last ? [{ from: edgeOf(last, 1), to: topOf(items[i + 1]?.evidence[0]) }] : [];
  });
  for (const gap of [{ from: range.from, to: topOf(items[0]?.evidence[0]) }, ...gaps.reverse()]) {
    const runs = runsIn(gap);
    if (runs.length > 0) return runs;
  }
  return [];
}

/** Masks the titles and file names that `record` blacked out. A meeting does so itself for those in its `withheld` text. */
export function masksOfClosedNames(record: MinutesRecord, layout: Layout, withheld: readonly Span[]): Change[] {
  const reasons = withheldItems(record, record.closures ?? []);
  const closed = record.items.filter(({ id }) => reasons.has(id));
  const places = namePatterns(record, closed).flatMap((pattern) => {
    const matches = layout.text.slice(0, layout.bodyEnd).matchAll(pattern);
    const spans = Array.from(matches, ({ 0: name, index }) => ({ start: index, end: index + name.length }));
    return spans.some((span) => withheld.some((own) => overlap(own, span) > 0)) ? [] : spans;
  });
  return places.map((span) => ({ op: 'mask', quote: sliceOf(layout.text, span), lines: maskLines(layout, span) }));
}
