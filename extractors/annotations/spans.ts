// Compares spans, and gives the span of each kind of fact.
import type { ItemSegment, Segmented } from '../outline/model.ts';
import type { Span } from '../text/span.ts';

export function overlap(a: Span, b: Span): number {
  return Math.max(0, Math.min(a.end, b.end) - Math.max(a.start, b.start));
}

/** The Dice coefficient: 1 for equal spans, 0 for disjoint ones. */
export function spanDice(a: Span, b: Span): number {
  return (2 * overlap(a, b)) / Math.max(1, a.end - a.start + b.end - b.start);
}

export function sameSpan(a: Span, b: Span): boolean {
  return a.start === b.start && a.end === b.end;
}

export function byStart(a: Span, b: Span): number {
  return a.start - b.start;
}

/** The smallest span that covers all; empty if there are none. */
export function hull(spans: readonly Span[]): Span {
  let start = Number.POSITIVE_INFINITY;
  let end = 0;
  for (const span of spans) {
    if (span.start < start) start = span.start;
    if (span.end > end) end = span.end;
  }
  return { start: Math.min(start, end), end };
}

export function factSpan({ evidence }: { readonly evidence: readonly Span[] }): Span {
  return hull(evidence);
}

/** The title, or the heading if that is a number whose title is printed elsewhere, such as in the agenda. */
export function headingSpan({ title, heading, numberSpan }: ItemSegment): Span {
  return overlap(title, heading) > 0 || (!numberSpan && heading.end - heading.start <= 1) ? title : heading;
}

export function itemSpan({ heading, body }: ItemSegment): Span {
  return hull([heading, body]);
}

/** True for an item whose heading is printed only in the table of contents, where its title is. */
export function isUnheaded({ isListed, title, heading }: ItemSegment): boolean {
  return isListed === true && heading.end - heading.start <= 1 && overlap(title, heading) === 0;
}

/** An item is closed or opened with any of these. */
export function accessSpans(item: ItemSegment): Span[] {
  return isUnheaded(item) ? [itemSpan(item), item.title] : [itemSpan(item)];
}

/** What stands for an item that is closed: its text, or its row of the contents if it has none. */
export function closedSpan(item: ItemSegment): Span {
  return isUnheaded(item) && item.sections.length === 0 ? item.title : itemSpan(item);
}

/** Index of the first of the sorted, disjoint spans that ends after the offset; their number if there is none. */
export function indexAfter(spans: readonly Span[], offset: number): number {
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((spans[middle]?.end ?? 0) <= offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Those of the sorted, disjoint spans that overlap a range. */
export function spansIn<T extends Span>(spans: readonly T[], range: Span): T[] {
  const near = spans.slice(indexAfter(spans, range.start), indexAfter(spans, range.end) + 1);
  return near.filter((span) => overlap(span, range) > 0);
}

/** Characters per bucket of an overlap index. */
const bucketSize = 1024;

/** Returns a function that finds the entries overlapping a span, without scanning all of a long document. */
export function overlapIndex<T extends Span>(entries: readonly T[]): (span: Span) => T[] {
  const bucketOf = (offset: number): number => Math.floor(offset / bucketSize);
  const buckets: T[][] = [];
  for (const entry of entries)
    for (let i = bucketOf(entry.start); i <= bucketOf(entry.end); i++) {
      const bucket = buckets[i] ?? [];
      bucket.push(entry);
      buckets[i] = bucket;
    }
  return (span) => {
    const first = bucketOf(span.start);
    const last = bucketOf(span.end);
    const near =
      first === last ? (buckets[first] ?? []) : [...new Set(buckets.slice(Math.max(0, first), last + 1).flat())];
    return near.filter((each) => overlap(each, span) > 0);
  };
}

/** Given spans in order of preference, drops each that overlaps a preferred one. */
export function disjoint<T extends Span>(spans: readonly T[]): T[] {
  const kept: T[] = [];
  for (const span of spans) if (!kept.some((other) => overlap(other, span) > 0)) kept.push(span);
  return kept;
}

export const firstOffset = (spans: readonly Span[]): number => spans[0]?.start ?? 0;

/** The characters that two lists of disjoint spans have in common. */
export function sharedLength(one: readonly Span[], other: readonly Span[]): number {
  return one.reduce((total, a) => other.reduce((sum, b) => sum + overlap(a, b), total), 0);
}

/** The index of the item that holds an offset; -1 in the header and the closing. */
export function itemIndexAt(outline: Pick<Segmented, 'items' | 'tail'>, offset: number): number {
  const { tail, items } = outline;
  return offset < Math.max(tail.start, items.at(-1)?.body.end ?? 0) ? lastHeadingAt(outline, offset) : -1;
}

/** The index of the last item that starts at or before an offset; -1 if there is none. */
export function lastHeadingAt({ items }: Pick<Segmented, 'items'>, offset: number): number {
  return items.findLastIndex(({ heading }) => heading.start <= offset);
}

/** An offset that stays in an item if another source starts its heading a little later. */
export function offsetIn(outline: Pick<Segmented, 'items'>, index: number): number {
  const { start = 0, end = 0 } = outline.items[index]?.heading ?? {};
  return lastHeadingAt(outline, end - 1) === index ? end - 1 : start;
}

/** A span with up to `reach` characters of its line on either side. */
export function withinLine(text: string, { start, end }: Span, reach: number): Span {
  const before = text.slice(Math.max(0, start - reach), start);
  const after = text.slice(end, end + reach);
  const lineEnd = after.indexOf('\n');
  return {
    start: start - before.length + before.lastIndexOf('\n') + 1,
    end: end + (lineEnd < 0 ? after.length : lineEnd),
  };
}

/** In printed order, with those that overlap made one. */
export function united(spans: readonly Span[]): Span[] {
  const all: Span[] = [];
  for (const span of spans.toSorted(byStart))
    all.push(span.start < (all.at(-1)?.end ?? 0) ? hull([...all.splice(-1), span]) : hull([span]));
  return all;
}

/** The `under` of a fact that is printed outside its item. The others follow their text if the outline changes. */
export function underOf(start: number, item: number, segmented: Segmented): number | null | undefined {
  if (itemIndexAt(segmented, start) === item) return undefined;
  return item < 0 ? null : offsetIn(segmented, item);
}
