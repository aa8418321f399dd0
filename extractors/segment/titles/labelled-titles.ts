// Finds headings in table rows that start with a recurring label.
//
//   IN RE:    NEW BUSINESS
//   The clerk told the board of the bridge.
//   IN RE:    CLOSED MEETING
import { type Block, firstLine, type Layout, type Line } from '../../layout/model.ts';
import type { Candidate } from '../headings/heading.ts';
import { rowThresholds as t } from '../outline/row-thresholds.ts';
import { sameRow } from '../tables/lone-cells.ts';

/** Returns the styled cells that follow a label which recurs with different titles. */
export function labelledTitles({ text, blocks }: Layout): ReadonlySet<Block | undefined> {
  const rows = blocks.flatMap((label, i) => {
    const title = blocks[i + 1];
    if (!title || label.cell?.column !== 0 || title.cell?.column !== 1 || !sameRow(label, title)) return [];
    const [word, said] = [label, title].map(({ start, end }) => text.slice(start, end));
    return word?.endsWith(':') ? [{ word, said, title }] : [];
  });
  return new Set(
    [...Map.groupBy(rows, ({ word }) => word).values()]
      .filter((row) => {
        const different = new Set(row.map(({ said }) => said)).size;
        return different >= t.labelledTitles && row.every(({ title }) => isSetApart(firstLine(title)));
      })
      .flatMap((row) => row.flatMap(({ title }) => blocks.filter((block) => isSameCell(block, title)))),
  );
}

function isSameCell(a: Block, b: Block): boolean {
  return sameRow(a, b) && a.cell?.column === b.cell?.column;
}

/** Drops unnumbered candidates that have the style of the labelled ones but no label. */
export function besideLabels(candidates: readonly Candidate[], isLed: (candidate: Candidate) => boolean): Candidate[] {
  const styles = new Set(candidates.filter(isLed).map(formOf));
  return candidates.filter((candidate) => candidate.mark || isLed(candidate) || !styles.has(formOf(candidate)));
}

function formOf({ style, runIn }: Candidate): string {
  return [style.bold, style.caps, style.underlined, style.size, runIn].join(' ');
}

function isSetApart({ bold, underlined, text }: Line): boolean {
  return bold || underlined || (!/\p{Ll}{2}/u.test(text) && /\p{Lu}{3}/u.test(text));
}
