// Finds the pages and the box of a passage.
import { pageFinder } from '#catalogue/rows/passage-rows.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import { enclosing } from '#extractors/layout/model.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Box } from '#schemas/pages.ts';
import type { Item } from '#schemas/record.ts';
import type { Source } from './runs.ts';

export interface Place {
  readonly pageStart: number;
  readonly pageEnd: number;
  /** Encloses the passage's text on its first page. Null if that is not known. */
  readonly box: Box | null;
}

/** Without a layout, a passage gets the box of its sections, or the pages between the facts around it. */
export function placeFinder({ stored, text, layout }: Source): (spans: readonly Span[], item: Item | null) => Place {
  const pagesOf = pageFinder(stored, text);
  const evidenceIn = (span: Span, item: Item | null): Evidence[] => {
    if (layout) return evidenceOf(layout, span, '');
    const facts = item ? [item, ...item.sections] : [];
    return facts.flatMap(({ evidence }) => evidence).filter((entry) => overlaps(entry, span));
  };
  return (spans, item) => {
    const found = spans.flatMap((span) => evidenceIn(span, item));
    if (found.length > 0) {
      const pages = found.map(({ page }) => page);
      const pageStart = Math.min(...pages);
      const boxes = found.filter(({ page }) => page === pageStart).map(({ box }) => box);
      return { pageStart, pageEnd: Math.max(...pages), box: enclosing(boxes) };
    }
    if (item) return { pageStart: item.pageStart, pageEnd: item.pageEnd, box: null };
    const pages = pagesOf({ start: spans[0]?.start ?? 0, end: spans.at(-1)?.end ?? 0 });
    return { pageStart: pages.page_start, pageEnd: pages.page_end, box: null };
  };
}
