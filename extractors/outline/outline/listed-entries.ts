// Chooses the entries of a table of contents or of the bookmarks that may be the items, level by level.
import { type NumberMark, numberMark } from '#extractors/layout/number-marks.ts';
import type { OutlineEntry } from '#extractors/layout/outline/outline.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { headsPeople } from '../headings/header-labels.ts';
import { namesSession } from '../headings/item-references.ts';
import type { SourceText } from '../model.ts';
import { labelRole } from '../sections/labels.ts';
import { itemSections } from './labelled-items.ts';

/** The share of section labels from which a level divides the items instead of naming them. */
const labelShare = 0.3;

export interface Entry extends OutlineEntry {
  /** Its number, if most entries of its level have one. */
  readonly mark: NumberMark | null;
}

/** Each level above the section labels. An entry that is numbered like "4.1" gets the depth 2, and the others 1. */
export function levelsOf(outline: readonly OutlineEntry[], source: SourceText): Entry[][] {
  const { layout, folded, lexicon } = source;
  const all = outline.map((entry): Entry => {
    const { row, printed } = entry;
    const start = row ? (row.lead ?? row.title).start : printed?.from;
    return {
      ...entry,
      mark: start === undefined ? null : markAt({ start, end: (row?.title ?? printed)?.end ?? 0 }, source),
    };
  });
  const titleOf = ({ row, printed }: Entry): string => sliceOf(folded, row?.title ?? printed ?? { start: 0, end: 0 });
  const isLabel = (entry: Entry): boolean =>
    !entry.mark &&
    !titleOf(entry).includes(' ') &&
    itemSections.includes(labelRole(titleOf(entry), lexicon) ?? 'other');
  const isDivider = (entry: Entry, i: number): boolean =>
    !entry.mark &&
    entry.printed !== null &&
    namesSession(titleOf(entry), lexicon) &&
    !/\p{L}/u.test(layout.text.slice(entry.printed.end, all[i + 1]?.start ?? layout.bodyEnd));
  const named = all.filter((each, i) => !isLabel(each) && !isDivider(each, i));
  const levels: Entry[][] = [];
  for (const [depth, level] of [...Map.groupBy(all, (each) => each.depth)].sort(([a], [b]) => a - b)) {
    if (level.filter(isLabel).length > labelShare * level.length) break;
    const own = named.filter((each) => each.depth === depth);
    const isNumbered = 2 * own.filter(({ mark }) => mark).length >= own.length;
    // A bookmark such as "Summary" among titles without numbers may be an item or a label.
    if (!isNumbered && level.some((each) => !each.row && isLabel(each))) break;
    const isHeader = (each: Entry): boolean =>
      !each.mark && ((!each.row && (isNumbered || !each.printed)) || headsPeople(titleOf(each), lexicon));
    const first = own.find((each) => !isHeader(each));
    if (!first) continue;
    const entries = own.slice(own.indexOf(first));
    // Below the parts of an agenda, entries are sub-items. The text of an unprinted bookmark would go to the item above.
    const isBelowParts = named.some((each) => each.depth < depth && (each.start ?? 0) > (first.start ?? Infinity));
    if (isBelowParts || entries.some(({ row, printed }) => !row && !printed)) break;
    levels.push(
      entries.map((each) =>
        isNumbered ? { ...each, depth: partsOf(each) > partsOf(first) ? 2 : 1 } : { ...each, mark: null, depth: 1 },
      ),
    );
  }
  return levels;
}

const partsOf = ({ mark }: Entry): number => (mark?.numeral === 'arabic' ? mark.value.length : 1);

export function markAt(span: Span, { layout, folded, lexicon }: SourceText): NumberMark | null {
  const spaced = (text: string): string => sliceOf(text, span).replaceAll(/^§|\t/gu, ' ');
  return numberMark(spaced(folded), lexicon, spaced(layout.text));
}
