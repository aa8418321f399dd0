// The outline that a file gives of itself, in a table of contents or in bookmarks, as far as its pages confirm it.
import { memoised } from '#extractors/text/memoised.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { type Layout, type Line, right } from '../model.ts';
import { type ContentsRow, contentsLists, type RowReading } from './contents-rows.ts';
import { findTitle, linesByPage, type PrintedTitle, type Search } from './titles.ts';

const t = {
  /** What may have to be added to a listed page, where the cover or the list is not counted. */
  pageShifts: [0, 1, 2, -1],
  /** Pages of an annex that is bound in after an item, and is not counted. */
  annexPages: 60,
  /** Points by which an entry of a lower level is indented. */
  indentPt: 10,
  /** Lines above a heading that still opens its page: its number and its case number. */
  leadLines: 3,
  /** The share of the headings that open a page, where each item is on a new one. */
  openingShare: 0.8,
  /** The share of a page's height above which its text ends before a page break. */
  shortPage: 0.75,
  /** The share of a page's width within which a label ends. */
  shortLine: 0.6,
} as const;

export interface OutlineEntry {
  /** Null for a bookmark, whose words are hidden text. */
  readonly row: (ContentsRow & RowReading) | null;
  /** Null if its page prints no heading. */
  readonly printed: PrintedTitle | null;
  /** The offset at which it starts; null if it has no text. */
  readonly start: number | null;
  /** Lower levels have greater numbers. */
  readonly depth: number;
}

/** The entries of the table of contents. Empty if there is none, or the pages contradict it. */
export const confirmedContents: (layout: Layout) => readonly OutlineEntry[] = memoised((layout: Layout) => {
  const printedIn = (entries: readonly OutlineEntry[]): number => entries.filter(({ printed }) => printed).length;
  for (const rows of contentsLists(layout)) {
    const following = (rows.at(-1)?.page ?? 0) + 1 - (rows[0]?.target ?? 0);
    const [best] = [...new Set([...t.pageShifts, following])]
      .flatMap((shift) => [placed(rows, shift, 0, layout), placed(rows, shift, t.annexPages, layout)])
      .filter((entries) => entries.length > 0)
      .sort((a, b) => printedIn(b) - printedIn(a));
    if (best) return best;
  }
  return [];
});

/** Empty if the pages contradict the rows. Each item may be followed by up to `annexPages` that are not counted. */
function placed(rows: readonly ContentsRow[], shift: number, annexPages: number, layout: Layout): OutlineEntry[] {
  const lines = linesByPage(layout);
  const [first, last] = [rows[0], rows.at(-1)];
  if (!first || !last || first.target + shift < last.page || last.target + shift > layout.pages.length + 1) return [];
  let from = last.blocks.at(-1)?.end ?? 0;
  let added = shift;
  const found: (Omit<OutlineEntry, 'depth'> & { row: RowReading })[] = [];
  for (const [i, row] of rows.entries()) {
    const page = row.target + added;
    const { reading, printed } = headingOf(row, { page, from, mayBeCut: row.mayBeCut }, i > 0 ? annexPages : 0, layout);
    if (!printed && annexPages > 0) return [];
    if (printed) [from, added] = [printed.end, printed.line.page - row.target];
    const top = rows[i + 1]?.target === row.target ? undefined : lines.get(page)?.[0];
    const start = printed?.from ?? top?.words[0]?.start ?? null;
    found.push({ row: { ...row, ...reading }, printed, start });
  }
  const indents = found.map(({ row }) => row.indent).sort((a, b) => a - b);
  const steps = indents.filter((indent, i) => indent - (indents[i - 1] ?? -Infinity) > t.indentPt);
  const entries = found.map((each) => ({ ...each, depth: steps.findLastIndex((step) => step <= each.row.indent) }));
  const isNext = first.target + shift === last.page + 1;
  if (entries.every(({ printed }) => printed))
    return rows.length > 1 || (isNext && shift === 0) || first.hasLeaders ? entries : [];
  const isList =
    rows.some(({ hasLeaders }) => hasLeaders) || 2 * entries.filter((each) => each.printed).length > rows.length;
  return isList && isNext && shift === 0 && opensPages(entries, layout) ? fromPageTops(entries, layout) : [];
}

/** On its page, or at the top of one of the next. */
function headingOf(
  row: ContentsRow,
  search: Search,
  further: number,
  layout: Layout,
): { reading: RowReading; printed: PrintedTitle | null } {
  for (let page = search.page; page <= search.page + further; page++)
    for (const reading of row.readings) {
      const printed = findTitle(sliceOf(layout.text, reading.title), layout, { ...search, page });
      if (printed && (page === search.page || opensPage(printed.line, layout))) return { reading, printed };
    }
  return { reading: row.likeliest, printed: null };
}

/** Where each item is on a new page, its page shows where it starts, even without a heading. */
function opensPages(entries: readonly OutlineEntry[], layout: Layout): boolean {
  const lines = linesByPage(layout);
  const headed = entries.flatMap(({ printed }) =>
    printed && (printed.line.bold || opensPage(printed.line, layout)) ? printed : [],
  );
  if (headed.filter(({ line }) => opensPage(line, layout)).length < t.openingShare * headed.length) return false;
  const tops = entries.flatMap(({ row, printed, start }, i) => {
    const top = row && !printed && start !== null && lines.get(row.target)?.[0];
    if (!top) return [];
    // Its heading on a page of another item shows that the list is out of date.
    const end = entries[i + 1]?.row?.target ?? Infinity;
    const isElsewhere = [...lines.keys()].some((page) => {
      if (page <= row.page || (page >= row.target && page < end)) return false;
      const found = findTitle(sliceOf(layout.text, row.title), layout, { page, from: 0, mayBeCut: false });
      const isHeading = found?.line.bold && (opensPage(found.line, layout) || /^\D{0,10}\d/u.test(found.line.text));
      return isHeading && !headed.some(({ line }) => line === found.line);
    });
    const isContradicted = isElsewhere || entries[i - 1]?.printed?.line.page === top.page || /^\p{Ll}/u.test(top.text);
    return { top, isContradicted };
  });
  if (tops.some(({ isContradicted }) => isContradicted)) return false;
  const startsAnew = ({ page, box }: Line): boolean => {
    const { width = 0, height = 0 } = layout.pages[page - 1] ?? {};
    return right(box) < t.shortLine * width || (lines.get(page - 1)?.at(-1)?.baseline ?? 0) < t.shortPage * height;
  };
  return 2 * (headed.length + tops.filter(({ top }) => startsAnew(top)).length) >= headed.length + tops.length;
}

export function opensPage(line: Line, layout: Layout): boolean {
  return (linesByPage(layout).get(line.page)?.indexOf(line) ?? Infinity) <= t.leadLines;
}

/** Further down the page of an item without a heading, its title is only mentioned. */
function fromPageTops(entries: readonly OutlineEntry[], layout: Layout): OutlineEntry[] {
  return entries.map((entry, i) => {
    const { printed } = entry;
    const top = printed && linesByPage(layout).get(printed.line.page)?.[0];
    if (!top || top === printed.line || entries[i - 1]?.printed?.line.page === top.page) return entry;
    const isHeading = opensPage(printed.line, layout) && (printed.line.bold || /\d/u.test(top.text));
    return { ...entry, printed: isHeading ? printed : null, start: top.words[0]?.start ?? null };
  });
}

/** All bookmarks that point into these pages. Those whose words are not printed there have no start. */
export function bookmarkedEntries(layout: Layout): OutlineEntry[] {
  const pages = Map.groupBy(layout.origins.keys(), (i) => layout.origins[i]?.page);
  const reached: number[] = [];
  return layout.info.outline.flatMap(({ title, level, page }) => {
    const own = pages.get(page ?? 0);
    if (!own) return [];
    const from = Math.max(0, ...reached.slice(0, level + 1).filter(Boolean));
    const [printed = null] = own.flatMap((i) => findTitle(title, layout, { page: i + 1, from, mayBeCut: false }) ?? []);
    if (printed) reached[level] = printed.end;
    return { row: null, printed, start: printed?.from ?? null, depth: level };
  });
}
