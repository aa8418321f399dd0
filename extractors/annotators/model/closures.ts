// Closes the items that a model says are closed. They are added to what lower sources closed, which only a reviewer opens.

import { closedSpan, hull, isUnheaded, itemSpan, lastHeadingAt, overlap } from '#extractors/annotations/spans.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import type { PlacedClosure } from '#extractors/assemble/facts.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import { accessIn } from '#extractors/privacy/closures/earlier.ts';
import type { Span } from '#extractors/text/span.ts';
import type { AnsweredPart } from '#schemas/assist/model.ts';
import { placeBlocks, pointersInto } from './pointers.ts';

export const closesItems = ({ answer }: AnsweredPart): boolean => answer.items.some(({ closed }) => closed);

export function withAnsweredClosures(input: Annotated, parts: readonly AnsweredPart[]): Annotated {
  const added = parts.filter(closesItems).flatMap((part) => closuresIn(part, assemble(input)));
  if (added.length === 0) return input;
  const lower = accessIn(input);
  const earlier = {
    ...lower,
    below: 'model' as const,
    closures: [...lower.closures, ...added],
    closed: [...lower.closed, ...added.flatMap(({ closed }) => closed)],
    withheld: [...lower.withheld, ...added.flatMap(({ closed, suspected }) => [...closed, ...suspected])],
  };
  return { ...input, notes: { ...input.notes, earlier } };
}

/** An item whose heading or closing words are not found is possibly closed, and without a heading so are its pages. */
function closuresIn({ runs, answer }: AnsweredPart, { segmented, items }: Draft): PlacedClosure[] {
  const { layout } = segmented;
  const blocks = placeBlocks(layout, runs);
  const { resolve } = pointersInto(layout, blocks, { anchored: 0, dropped: 0 });
  const body = hull(blocks.flatMap((block) => (block && block.start < layout.bodyEnd ? block : [])));
  const titles = answer.items.map(({ title }) => (title === null ? body : resolve(title)));
  const starts = titles.map((title) => title?.start);
  const pageOf = (i: number): number | undefined =>
    runs.flat()[Number(answer.items[i]?.title?.match(/\d{1,5}/u)) - 1]?.page;
  const itemsOf = (i: number): Span[] => {
    const start = starts[i];
    if (start === undefined) {
      const [first = 0, last = Infinity] = [pageOf(i), pageOf(i + 1)];
      const ids = items.filter(({ pageStart, pageEnd }) => pageStart <= last && pageEnd >= first).map(({ id }) => id);
      return segmented.items.filter(({ id }) => ids.includes(id)).map(itemSpan);
    }
    const pointed = titles[i] ?? body;
    const listed = segmented.items.filter((item) => isUnheaded(item) && overlap(item.title, pointed) > 0);
    if (pointed !== body && listed.length > 0) return listed.map(closedSpan);
    const end = starts.find((next = 0) => next > start) ?? body.end;
    const own = segmented.items.slice(Math.max(0, lastHeadingAt(segmented, start)));
    return own.filter(({ heading }, k) => k === 0 || heading.end <= end).map(itemSpan);
  };
  return answer.items.flatMap(({ closed }, i): PlacedClosure[] => {
    if (!closed) return [];
    const spans = itemsOf(i);
    if (spans.length === 0) {
      const page = pageOf(i);
      // The item is in another meeting now, and the new boundary has kept it closed there.
      if (page && layout.info.slice && !layout.pdfPages.some(({ number }) => number === page)) return [];
      const suspected = items.length > 0 ? segmented.items.map(itemSpan) : [{ start: 0, end: layout.bodyEnd }];
      return [{ scope: items.length > 0 ? 'item' : 'document', closed: [], suspected, evidence: [] }];
    }
    const wording = starts[i] === undefined ? null : resolve(closed);
    return wording
      ? [{ scope: 'item', closed: spans, suspected: [], evidence: evidenceOf(layout, wording, 'model-closure') }]
      : [{ scope: 'item', closed: [], suspected: spans, evidence: [] }];
  });
}
