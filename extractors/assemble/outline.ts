// Builds the outline of a document, with the sections of its items, from heading annotations.

import type { HeadingAnnotation } from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import { indexAfter, overlap, sameSpan } from '../annotations/spans.ts';
import { tailStart } from '../outline/document/tail.ts';
import { bodyDays } from '../outline/headings/body-dates.ts';
import type { ItemHeading } from '../outline/items.ts';
import { itemsUnder } from '../outline/items.ts';
import { expectedKindOf } from '../outline/kind/expected.ts';
import type { ItemSegment, Segmented } from '../outline/model.ts';
import { withEnclosureLines } from '../outline/sections/enclosure-lines.ts';
import { itemOver, withStrayItems } from '../outline/stray-items.ts';
import { columnRoles } from '../outline/tables/column-roles.ts';
import { sliceOf } from '../text/span.ts';
import type { Annotated } from './draft.ts';

export interface Outline {
  readonly segmented: Segmented;
  /** One for each item. */
  readonly headings: readonly HeadingAnnotation[];
}

interface Heading extends ItemHeading, Pick<HeadingAnnotation, 'body'> {}

/** The drafts of one meeting mostly share their outline. */
const latest = new WeakMap<Segmented, { readonly key: string; readonly segmented: Segmented }>();

/** `segmented` is the rules' own object if the annotations confirm their outline. */
export function outlineOf({ segmented: ruled, annotations }: Annotated): Outline {
  const built = merge(annotations, 'heading').map((annotation) => ({
    annotation,
    ...headingAt(annotation, ruled.layout.text),
  }));
  const isSame = ({ title, heading, level, number }: Heading, i: number): boolean => {
    const item = ruled.items[i];
    return (
      item?.level === level && item.number === number && sameSpan(item.title, title) && sameSpan(item.heading, heading)
    );
  };
  if (built.length === ruled.items.length && built.every(isSame))
    return { segmented: ruled, headings: built.map(({ annotation }) => annotation) };
  built.sort((a, b) => a.heading.start - b.heading.start);
  const headings = built.map(({ annotation: _annotation, ...heading }) => heading);
  const key = JSON.stringify(headings);
  const cached = latest.get(ruled);
  const segmented = cached?.key === key ? cached.segmented : withOutline(ruled, headings);
  latest.set(ruled, { key, segmented });
  return { segmented, headings: built.map(({ annotation }) => annotation) };
}

function headingAt(annotation: HeadingAnnotation, text: string): Heading {
  const { amends, values } = annotation;
  if (amends?.role === 'heading') return withLevel(headingAt(amends, text), values?.level);
  const { start, end, from, to = end, number, correctedNumber, title, lead = from, textStart, ...own } = annotation;
  const heading = { start: Math.min(from, number?.start ?? from), end: from < end ? to : Math.max(from, to) };
  const parsed: Heading = {
    start: Math.min(heading.start, lead),
    number: correctedNumber ?? (number && sliceOf(text, number)),
    numberSpan: number,
    title: title ?? { start, end },
    heading,
    level: own.level,
    confidence: own.confidence,
    ...(textStart !== undefined && { textStart: Math.max(heading.start, textStart) }),
    ...(own.isListed && { isListed: true }),
    body: own.body,
  };
  return withLevel(parsed, values?.level);
}

/** An item to which a reviewer gives another level is part of the outline, and no longer just wraps a decision. */
function withLevel(heading: Heading, level = heading.level): Heading {
  return level === heading.level ? heading : { ...heading, level, body: undefined };
}

/** `all` are in printed order. */
function withOutline(segmented: Segmented, all: readonly Heading[]): Segmented {
  const { layout, folded, lexicon } = segmented;
  const first = all.findIndex(({ body }) => !body);
  const above = first < 0 ? all.filter(({ heading }) => heading.start < segmented.tail.start) : all.slice(0, first);
  const last = all.findLastIndex(({ body, heading }) => !body || heading.start < segmented.tail.start);
  const headings = all.slice(above.length, last + 1);
  const lastEnd = headings.at(-1)?.heading.end ?? 0;
  const tail =
    lastEnd <= segmented.tail.start
      ? segmented.tail.start
      : tailStart(layout, folded, lexicon, indexAfter(layout.blocks, lastEnd - 1));
  const days = bodyDays(layout, folded, lexicon);
  const columns = columnRoles(layout, folded, lexicon);
  const items = itemsUnder(headings.map(nested), tail, { layout, folded, lexicon, days, columns });
  const head = { start: 0, end: items[0]?.heading.start ?? tail };
  const isUndecided = segmented.kind === 'other' || segmented.kind === 'agenda';
  const outlined = {
    ...segmented,
    items,
    head,
    tail: { start: tail, end: layout.bodyEnd },
    kind: isUndecided ? expectedKindOf(segmented, head, items) : segmented.kind,
    announced: segmented.announced.filter((block) => !items.some(({ heading }) => overlap(heading, block) > 0)),
  };
  const stray = (own: Heading): ItemSegment => {
    const { start, end } = own.body ?? own.heading;
    const next = all[all.indexOf(own) + 1]?.heading.start ?? end;
    return itemOver(outlined, layout.blocks, { start, end: Math.max(start, Math.min(end, next)) }, own.title);
  };
  return withEnclosureLines(withStrayItems(outlined, above.map(stray), all.slice(last + 1).map(stray)));
}

/** An item cannot end inside its own heading, and a sub-item needs an item above it. */
function nested({ body: _body, ...heading }: Heading, i: number, all: readonly Heading[]): Heading {
  const hasParent = all.findIndex(({ level }, k) => level === 1 && k < i) >= 0;
  return {
    ...heading,
    start: Math.max(heading.start, all[i - 1]?.heading.end ?? 0),
    level: hasParent ? heading.level : 1,
  };
}
