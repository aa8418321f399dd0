// Keeps initials in the margin from turning the prose beside them into a table.
//
//   The council agreed to ask three firms for
//   estimates, and to accept the lowest if it     AH/BE    →    The council agreed … the budget. / AH/BE
//   is within the budget.
import { isProse } from '../line-measures.ts';
import type { Block, Line } from '../model.ts';
import type { Row } from '../rows.ts';
import { wraps } from '../tables/table-rows.ts';
import { isUnfinished } from '../unfinished.ts';

/** `AH`, `A.H.`, `AH/BE`, `AH, BE`, but no roman numeral. */
const initials = /^(?![IVX]{1,4}\.?$)(?:\p{Lu}\.?){2,4}(?:(?: ?[/,&+] ?| )(?:\p{Lu}\.?){2,3}){0,3}$/u;

/** The initials of a page, by the line beside them. None if they interrupt no sentence, or stand below a table's header. */
export function marginInitials(rows: readonly Row[]): [text: Line, initials: Line][] {
  const found = rows.flatMap(({ lines }, at) => {
    const mark = lines.length === 2 ? lines.find(({ text }) => initials.test(text)) : undefined;
    const text = lines.find((line) => line !== mark);
    return mark && text && /\p{Ll}/u.test(text.text) ? { at, text, mark } : [];
  });
  if (!found[0] || (rows[found[0].at - 1]?.lines.length ?? 0) > 1) return [];
  const continues = (row: number): boolean => {
    const [above, line] = [row - 1, row].map((i) => rows[i]?.lines.find(({ text }) => !initials.test(text)));
    return above !== undefined && isProse(above) && (wraps(above, line) || isUnfinished(above));
  };
  // On the left of a paragraph's first line, they name its speaker and interrupt nothing.
  const interrupts = found.some(
    ({ at, text, mark }) => continues(at) || (mark.box[0] > text.box[0] && continues(at + 1)),
  );
  return interrupts ? found.map(({ text, mark }) => [text, mark]) : [];
}

export function withoutInitials(rows: readonly Row[], beside: ReadonlyMap<Line, Line>): Row[] {
  return rows.map((row) => {
    const text = row.lines.find((line) => beside.has(line));
    return text ? { ...row, lines: [text] } : row;
  });
}

/** Initials follow their paragraph as blocks of their own, unless they are printed before its first word. */
export function withInitials(block: Block, beside: ReadonlyMap<Line, Line>): Block[] {
  const blocks = [block];
  for (const [i, line] of block.lines.entries()) {
    const mark = beside.get(line);
    if (mark) blocks.splice(i === 0 && mark.box[0] < line.box[0] ? 0 : blocks.length, 0, { ...block, lines: [mark] });
  }
  return blocks;
}
