// Joins the printed lines of footnotes, margin notes and translations into runs of text.
import { writeCanonical } from '#extractors/layout/canonical.ts';
import type { Block, FurnitureKind, Layout, Line } from '#extractors/layout/model.ts';
import { endsBroken, repeatsMark } from '#extractors/layout/word-breaks.ts';
import { lineSpan } from '#extractors/privacy/publication/open-lines.ts';
import type { Part, Run } from './parts.ts';

/** The furniture that says something of its own. The rest is repeated on each page, struck out, or no part of the minutes. */
const noteKinds: readonly FurnitureKind[] = ['footnote', 'margin', 'translation'];

/** `text` is the canonical text as it may be exported. */
export function noteRuns(layout: Layout, text: string): Run[] {
  return noteKinds.map((kind) => {
    const lines = layout.furniture.filter((each) => each.kind === kind).map(({ line }) => line);
    return { item: null, parts: partsOf(kind === 'margin' ? withoutLineNumbers(lines) : lines, layout, text) };
  });
}

/** The line numbers of a page are one line of furniture, whose words stand below each other. A page may have just one. */
function withoutLineNumbers(lines: readonly Line[]): readonly Line[] {
  const isNumbers = ({ words }: Line): boolean =>
    words.every(({ word }) => !word.turned && /^\d{1,4}$/u.test(word.text));
  const isColumn = ({ words, box, size }: Line): boolean => words.length > 1 && box[3] > 2 * size;
  return lines.some((line) => isNumbers(line) && isColumn(line)) ? lines.filter((line) => !isNumbers(line)) : lines;
}

/** Furniture has printed lines and no paragraphs, so each page counts as one. */
function partsOf(lines: readonly Line[], layout: Layout, text: string): Part[] {
  const joined = (lines.some((line) => endsBroken(line.text)) ? asParagraph(lines, layout) : lines).map(lineSpan);
  return lines.flatMap((line, index) => {
    const { start, end } = joined[index] ?? lineSpan(line);
    const continues = joined[index - 1]?.end === start;
    // A joined line may have lost the hyphen at its end, and a repeated one at its start.
    const from = lineSpan(line).start + (continues && repeatsMark(line.text) ? 1 : 0);
    const space = lines[index - 1]?.page === line.page ? ' ' : '\n';
    return [{ text: continues ? '' : space }, { text: text.slice(from, from + end - start), start: from }];
  });
}

/** Copies of the lines, with the offsets that they would have as a paragraph after the body, whose spelling decides. */
function asParagraph(lines: readonly Line[], { blocks }: Layout): Line[] {
  const copyOf = (own: readonly Line[]): Block => ({
    lines: own.map((line) => ({ ...line, words: line.words.map((word) => ({ ...word })) })),
    ...{ cell: null, print: null, contents: false, start: 0, end: 0 },
  });
  const paragraph = copyOf(lines);
  writeCanonical([...blocks.map((block) => copyOf(block.lines)), paragraph], []);
  return paragraph.lines;
}
