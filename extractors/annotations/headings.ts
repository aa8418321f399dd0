// Rebuilds the items of a document from heading annotations.
import { documentKindOf } from '../segment/document/kind.ts';
import { tailStart } from '../segment/document/tail.ts';
import { bodyDays } from '../segment/headings/body-dates.ts';
import { type ItemHeading, itemsUnder } from '../segment/items.ts';
import type { ItemSegment, Segmented } from '../segment/model.ts';
import { columnRoles } from '../segment/tables/column-roles.ts';
import { sliceOf } from '../text/span.ts';
import type { Annotation, HeadingAnnotation } from './annotation.ts';
import { mergeFacts, ruleOf } from './precedence.ts';
import { headingSpan, indexAfter, overlap } from './spans.ts';

/** Returns the same object if the annotations confirm the outline. */
export function withHeadings(segmented: Segmented, annotations: readonly Annotation[]): Segmented {
  const found = segmented.items.map(headingOf);
  const merged = mergeFacts(annotations, {
    role: 'heading',
    ruleFacts: found,
    spanOf: headingSpan,
    build: (annotation, confirmed) =>
      confirmed
        ? { ...confirmed, level: annotation.level, confidence: annotation.confidence }
        : annotatedHeading(annotation, segmented.layout.text),
  });
  const isSame = ({ title, level }: ItemHeading, i: number): boolean =>
    title === found[i]?.title && level === found[i].level;
  if (merged.length === found.length && merged.every(isSame)) return segmented;
  // The rules' items in the header or the closing wrap a stray decision, and extraction adds them again.
  const headings = merged.filter(
    ({ rule, heading }) => rule || (heading.start >= segmented.head.end && heading.start < segmented.tail.start),
  );
  return withOutline(segmented, headings);
}

/** `headings` are in printed order. */
export function withOutline(segmented: Segmented, headings: readonly ItemHeading[]): Segmented {
  const { layout, folded, lexicon } = segmented;
  const lastEnd = headings.at(-1)?.heading.end ?? 0;
  const tail =
    lastEnd <= segmented.tail.start
      ? segmented.tail.start
      : tailStart(layout, folded, lexicon, indexAfter(layout.blocks, lastEnd - 1));
  const days = bodyDays(layout, folded, lexicon);
  const columns = columnRoles(layout, folded, lexicon);
  const items = itemsUnder(headings.map(inOrder), tail, { layout, folded, lexicon, days, columns });
  const head = { start: 0, end: items[0]?.heading.start ?? tail };
  return {
    ...segmented,
    items,
    head,
    tail: { start: tail, end: layout.bodyEnd },
    kind: documentKindOf(layout, folded, lexicon, head, items),
    announced: segmented.announced.filter((block) => !items.some(({ heading }) => overlap(heading, block) > 0)),
  };
}

export function headingOf(item: ItemSegment, i: number, items: readonly ItemSegment[]): ItemHeading {
  const { id: _id, parent: _parent, body, sections: _sections, ...heading } = item;
  const inText = body.start < item.heading.end && { textStart: body.start };
  return { ...heading, ...inText, start: Math.min(item.heading.start, items[i - 1]?.body.end ?? Infinity) };
}

function annotatedHeading(annotation: HeadingAnnotation, text: string): ItemHeading {
  const { start, end, from, number, level, confidence } = annotation;
  return {
    start: from,
    number: number && sliceOf(text, number),
    numberSpan: number,
    title: { start, end },
    heading: { start: from, end },
    level,
    confidence,
    rule: ruleOf(annotation),
  };
}

/** An item cannot end inside its own heading, and a sub-item needs an item above it. */
function inOrder(heading: ItemHeading, i: number, all: readonly ItemHeading[]): ItemHeading {
  const hasParent = all.findIndex(({ level }, k) => level === 1 && k < i) >= 0;
  return {
    ...heading,
    start: Math.max(heading.start, all[i - 1]?.heading.end ?? 0),
    level: hasParent ? heading.level : 1,
  };
}
