// Builds the items, with their bodies and sections, from headings of any source.
import type { Lexicon } from '../languages/lexicon.ts';
import type { Layout } from '../layout/model.ts';
import { type Span, trimmed } from '../text/span.ts';
import { type BodyDays, citesItem } from './headings/body-dates.ts';
import type { ItemSegment } from './model.ts';
import { withRepeatedLabels } from './sections/repeated-labels.ts';
import { sectionsOf } from './sections/sections.ts';
import type { columnRoles } from './tables/column-roles.ts';

export interface ItemHeading extends Omit<ItemSegment, 'id' | 'parent' | 'body' | 'sections'> {
  /** Where the previous item ends: at the heading, or at lines above it that belong to it. */
  readonly start: number;
  /** Where its text starts, if the title is a sentence of that text. */
  readonly textStart?: number;
}

export interface ItemContext {
  readonly layout: Layout;
  readonly folded: string;
  readonly lexicon: Lexicon;
  /** Lines that name a body and its meeting date. */
  readonly days: BodyDays;
  readonly columns: ReturnType<typeof columnRoles>;
}

/** `headings` are in printed order; the last item ends at the offset `tail`. */
export function itemsUnder(headings: readonly ItemHeading[], tail: number, context: ItemContext): ItemSegment[] {
  const { layout, folded, lexicon, days, columns } = context;
  let parent: string | null = null;
  const items = headings.map(({ start: _start, textStart, ...heading }, i) => {
    const id = `i${i + 1}`;
    if (heading.level === 1) parent = id;
    const body = textAfter(layout, textStart ?? heading.heading.end, headings[i + 1]?.start ?? tail);
    const blocks = layout.blocks.filter((block) => block.end > body.start && block.start < body.end);
    const citing = blocks.filter((block) => citesItem(block, heading.number, context));
    const own = citing.length > 0 ? new Map([...days, ...citing.map((block) => [block, block.end] as const)]) : days;
    const sections = sectionsOf(layout, folded, lexicon, body, blocks, columns, own);
    return { ...heading, id, parent: heading.level > 1 ? parent : null, body, sections };
  });
  return withRepeatedLabels(items, context);
}

/** The text after a heading, without the colon or dash that closed the title. */
function textAfter(layout: Layout, from: number, end: number): Span {
  const skipped = /^[\s:,.–—-]{0,4}/u.exec(layout.text.slice(from, Math.min(end, from + 4)))?.[0].length ?? 0;
  return trimmed(layout.text, { start: Math.min(end, from + skipped), end: Math.max(end, from + skipped) });
}
