// Keeps the cells of a table row in one item, so that no item takes the case number or the verdict of the next row.
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { isWorded } from '#extractors/outline/headings/heading.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isReference, type Row, rowsIn } from '../regions/rows.ts';
import { outcomeTables } from '../regions/tables.ts';
import { type Heading, numberOf, type Outline } from './outline.ts';

/** The confidence of a heading that only the structure shows. */
const structural = 0.7;

/** Where each row has a file number and a verdict, all rows are items if half of them are, or one with its number. */
export function filedRowsAreItems(headings: readonly Heading[], outline: Outline): Heading[] {
  const isFiled = (span: Span): boolean => isReference(sliceOf(outline.layout.text, span));
  const hasFileNumber = ({ entry, cells }: Row): boolean =>
    [...(entry ? [numberOf(entry)] : []), ...cells].some(isFiled);
  const added = outcomeTables(outline.rules.segmented).flatMap(({ rows }) => {
    const headed = rows.filter((row) => spansIn(headings, row).length > 0);
    const [like] = headed[0] ? spansIn(headings, headed[0]) : [];
    const column = headed[0]?.cells.find(({ start }) => start === like?.start);
    if (!like || !column || !rows.every(hasFileNumber)) return [];
    const isNumbered = like.number !== null && isFiled(like.number);
    if (2 * headed.length < rows.length && !isNumbered) return [];
    return rows.flatMap((row): Heading[] => {
      const title = row.cells.find(({ from, to }) => from < column.to && column.from < to)?.blocks[0];
      if (headed.includes(row) || !title || !isWorded(sliceOf(outline.layout.text, title))) return [];
      // The rows of a numbered list are left to `rowsAreAlike`, which gives them their numbers.
      if (row.entry && like.number && !isNumbered) return [];
      const own = { role: 'heading', source: 'tagger', confidence: structural } as const;
      return [{ ...own, ...hull([title]), from: title.start, number: null, level: like.level }];
    });
  });
  return [...headings, ...added];
}

/** A file number in the cell before a title belongs to its item, and not to the one above. */
export function itemStartsWithFileNumber(headings: readonly Heading[], outline: Outline): Heading[] {
  return headings.map((heading) => {
    const lead = leadOf(heading, headings, outline);
    return lead?.isFileNumber ? { ...heading, from: lead.start } : heading;
  });
}

/** So do other cells before it, such as an address. They are the start of its text. */
export function itemStartsWithRow(headings: readonly Heading[], outline: Outline): Heading[] {
  return headings.map((heading) => {
    const lead = leadOf(heading, headings, outline);
    return lead && !lead.isFileNumber ? { ...heading, from: lead.start, textStart: lead.start } : heading;
  });
}

interface Lead {
  readonly start: number;
  readonly isFileNumber: boolean;
}

/** What stands before the only heading of a row. Two columns of text, or cells of several paragraphs, are no such row. */
function leadOf(heading: Heading, headings: readonly Heading[], outline: Outline): Lead | undefined {
  const [row] = spansIn(rowsIn(outline.rules.segmented), heading);
  if (!row || heading.body || row.start >= Math.min(heading.from, heading.lead ?? Infinity)) return undefined;
  if (!row.cells.some(({ start }) => start === heading.from) || spansIn(headings, row).length > 1) return undefined;
  const before = row.cells.filter(({ end }) => end <= heading.from);
  const isFileNumber = before.every((cell) => isReference(sliceOf(outline.layout.text, cell)));
  const isShort = before.every(({ blocks }) => blocks.length === 1);
  return isShort && (isFileNumber || row.cells.length > 2) ? { start: row.start, isFileNumber } : undefined;
}
