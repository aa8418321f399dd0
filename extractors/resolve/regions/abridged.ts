// Removes passages from a layout, and moves what is found in the rest back to the whole text.
import { hull, indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import { writeCanonical } from '#extractors/layout/canonical.ts';
import type { Layout, Line } from '#extractors/layout/model.ts';
import { memoised } from '#extractors/text/memoised.ts';
import type { Span } from '#extractors/text/span.ts';

interface Abridged {
  readonly layout: Layout;
  /** Copies annotations, candidates or regions with the offsets of the whole text. Shared objects stay shared. */
  restore<Found extends object>(found: Found): Found;
}

/** The fields that hold offsets. One at a removed passage moves after it if it starts something, and else before it. */
const startFields = new Set(['start', 'from', 'lead', 'textStart', 'under']);
const endFields = new Set(['end', 'to']);

/** `hidden` is sorted and disjoint, and takes whole lines. */
export function abridged(whole: Layout, hidden: readonly Span[]): Abridged {
  const copy = (line: Line) => ({ ...line, words: line.words.map((word) => ({ ...word, origin: word.start })) });
  const blocks = whole.blocks.flatMap((block) => {
    const lines = block.lines.filter(({ words }) => spansIn(hidden, hull(words)).length === 0).map(copy);
    return lines.length > 0 ? { ...block, lines } : [];
  });
  const furniture = whole.furniture.map((each) => ({ ...each, line: copy(each.line) }));
  const layout = { ...whole, blocks, furniture, ...writeCanonical(blocks, furniture) };
  const words = [...blocks.flatMap(({ lines }) => lines), ...furniture.map(({ line }) => line)].flatMap(
    (line) => line.words,
  );
  const offsetOf = (offset: number): number => {
    const word = words[indexAfter(words, offset)];
    return word ? word.origin + offset - word.start : Math.max(offset, whole.text.length);
  };
  const moved = (value: unknown, field = ''): unknown => {
    if (typeof value !== 'number') return value && typeof value === 'object' ? copyOf(value) : value;
    if (endFields.has(field)) return offsetOf(value - 1) + 1;
    return startFields.has(field) ? offsetOf(value) : value;
  };
  const copyOf = memoised((value: object): object => {
    if (Array.isArray(value)) return value.map((each) => moved(each));
    if (Object.getPrototypeOf(value) !== Object.prototype) return value;
    const own = Object.fromEntries(Object.entries(value).map(([field, each]) => [field, moved(each, field)]));
    // An empty span stays before the passage.
    return Number(own.start) > Number(own.end) ? { ...own, start: own.end } : own;
  });
  return { layout, restore: <Found extends object>(found: Found) => copyOf(found) as Found };
}
