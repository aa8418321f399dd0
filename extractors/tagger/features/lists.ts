// Groups the numbered paragraphs of a document into lists, which may be interrupted by other text and by other lists.
//
//   3. Roof          list A
//   1) to repair     list B
//   2) to pay        list B
//   4. Accounts      list A
import { type Block, firstLine } from '#extractors/layout/model.ts';
import { type NumberMark, numberMark } from '#extractors/layout/number-marks.ts';
import type { PreparedText } from '#extractors/outline/prepared-text.ts';
import type { Span } from '#extractors/text/span.ts';

/** The span is the paragraph. */
export interface ListEntry extends Span {
  readonly block: Block;
  readonly index: number;
  readonly mark: NumberMark;
  readonly value: number;
  /** All entries of its list, and its place among them. */
  readonly list: readonly ListEntry[];
  readonly rank: number;
}

/** An entry joins the list that costs least. */
const cost = {
  newList: 3.2,
  gap: 1,
  skippedNumber: 0.15,
  otherFont: 3,
  otherIndent: 1,
  otherPunctuation: 0.7,
  adjacent: -0.5,
} as const;
/** Only the lists that were continued last can be continued, which keeps the time linear. */
const maxOpenLists = 16;
/** Points. */
const maxIndentShift = 9;
/** Characters at the start of a paragraph that can hold its number. */
const markReach = 60;

const cache = new WeakMap<PreparedText['layout'], ListEntry[]>();

/** In printed order. */
export function listEntries({ layout, folded, lexicon }: PreparedText): ListEntry[] {
  const cached = cache.get(layout);
  if (cached) return cached;
  let open: ListEntry[][] = [];
  const entries = layout.blocks.flatMap((block, index) => {
    const { start, end } = block;
    const reach = Math.min(end, start + markReach);
    const mark = numberMark(folded.slice(start, reach), lexicon, layout.text.slice(start, reach));
    if (!mark) return [];
    const own = { start, end, block, index, mark, value: mark.value.at(-1) ?? 0 };
    const [best] = open
      .map((list) => ({ list, cost: costOf(own, list.at(-1)) }))
      .filter((each) => each.cost < cost.newList)
      .sort((a, b) => a.cost - b.cost || b.list.length - a.list.length);
    const list = best?.list ?? [];
    const entry = { ...own, list, rank: list.length };
    list.push(entry);
    open = [...open.filter((other) => other !== list), list].slice(-maxOpenLists);
    return [entry];
  });
  cache.set(layout, entries);
  return entries;
}

function costOf(next: Omit<ListEntry, 'list' | 'rank'>, last: ListEntry | undefined): number {
  if (!last || kindOf(next.mark) !== kindOf(last.mark) || next.value <= last.value) return Infinity;
  const [own, other] = [firstLine(next.block), firstLine(last.block)];
  const skipped = next.value - last.value - 1;
  return (
    (skipped > 0 ? cost.gap + cost.skippedNumber * skipped : 0) +
    cost.otherFont * Number(own.bold !== other.bold || Math.abs(own.size - other.size) > 0.1 * own.size) +
    cost.otherIndent * Number(Math.abs(own.box[0] - other.box[0]) > maxIndentShift) +
    cost.otherPunctuation * Number(next.mark.close !== last.mark.close) +
    cost.adjacent * Number(next.index === last.index + 1)
  );
}

function kindOf({ word, numeral, value }: NumberMark): string {
  return [word, numeral, ...value.slice(0, -1)].join();
}

/** From the start of a list's first entry to the end of its last. */
export function extentOf({ list }: ListEntry): Span {
  return { start: list[0]?.start ?? 0, end: list.at(-1)?.end ?? 0 };
}

/** For each entry, the nearest entry above it whose list goes on after the end of this one. */
export function parentsOf(entries: readonly ListEntry[]): Map<ListEntry, ListEntry> {
  const parents = new Map<ListEntry, ListEntry>();
  let open: ListEntry[] = [];
  for (const entry of entries) {
    open = open.filter((above) => above.list !== entry.list && extentOf(above).end > entry.start).slice(-maxOpenLists);
    const parent = open.findLast(({ list, rank }) => (list[rank + 1]?.start ?? 0) >= extentOf(entry).end);
    if (parent) parents.set(entry, parent);
    open.push(entry);
  }
  return parents;
}
