// Finds the text that an earlier record withheld in a new layout of its pages.
import { wordsAt } from '#extractors/annotations/anchor.ts';
import { hull } from '#extractors/annotations/spans.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { isInRange, positionOfLine, positionOfPlace } from '#extractors/meetings/position.ts';
import { hasText, isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { pagesOf } from '#extractors/privacy/closures/unchecked.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import type { Span } from '#extractors/text/span.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import { hasWords } from '#schemas/evidence.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** The runs of lines in `layout` that `record`, which covered `range`, withheld. `except` are ids of items. */
export function withheldSpans(
  record: MinutesRecord,
  range: MeetingRange,
  layout: Layout,
  except: readonly string[] = [],
): Span[] {
  const { closures = [], items } = record;
  const withheld = new Set(withheldItems(record, closures).keys()).difference(new Set(except));
  const placed = items.flatMap(({ id, evidence: [heading] }) => {
    const top = heading && { page: heading.page, box: heading.box.with(3, 0) as typeof heading.box };
    return top ? { id, from: positionOfPlace(layout.origins, top) } : [];
  });
  const ranges = isClosedDocument(record, closures)
    ? [range]
    : placed.flatMap(({ id, from }, i) => (withheld.has(id) ? { from, to: placed[i + 1]?.from ?? range.to } : []));
  const end = items.findLast(hasText)?.sections.at(-1)?.evidence.at(-1);
  // A closure without items covers what follows the last one.
  if (end && closures.some((closure) => closure.items.length + closure.suspectedItems.length === 0)) {
    const [x, y, width, height] = end.box;
    ranges.push({ from: positionOfPlace(layout.origins, { ...end, box: [x, y + height, width, 0] }), to: range.to });
  }
  // Beside another column, positions do not follow the reading order.
  const quoted = new Set(
    items
      .filter(({ id }) => withheld.has(id))
      .flatMap((item) => [item, ...item.sections, ...item.decisions].flatMap(({ evidence }) => evidence))
      .filter(hasWords)
      .flatMap(({ page, box: [x, y, width, height] }) => wordsAt(layout, { page, box: [x, y + height / 2, width, 0] }))
      .map(({ start }) => start),
  );
  // Evidence that is a whole page does not say where closed text begins or ends on it.
  const unplaced = record.extraction.pages.flatMap((page) =>
    page.machineTranscription?.placed === false ? page.number : [],
  );
  const closedPages = new Set([
    ...items.flatMap((item) => (withheld.has(item.id) ? pagesOf(item, unplaced) : [])),
    ...unplaced.filter((number) => closures.some(({ evidence }) => evidence.some(({ page }) => page === number))),
  ]);
  const runs: Span[][] = [[]];
  for (const line of layout.blocks.flatMap(({ lines }) => lines)) {
    const [{ words }, position] = [line, positionOfLine(layout, line)];
    const isInClosed = position && (closedPages.has(position.page) || ranges.some((each) => isInRange(position, each)));
    if (isInClosed || words.some(({ start }) => quoted.has(start))) runs.at(-1)?.push(hull(words));
    else if (runs.at(-1)?.length) runs.push([]);
  }
  return runs.filter((run) => run.length > 0).map(hull);
}
