// Separates a note in the margin from a line that comes closer to it than the cells of a table do.
//
//   The council resolved to have the roof repaired in the autumn  GR
//   term, and to close the stage until then.
import type { PageModel, Word } from '#schemas/pages.ts';
import { extentOf, gapsOf, wordsOfLines } from '../geometry/measures.ts';
import { lineOf } from '../lines.ts';
import { type Line, right } from '../model.ts';
import { noteThresholds as n, layoutThresholds as t } from '../thresholds.ts';

interface Row {
  readonly lines: Line[];
}

/** `AH`, `A.H.`, `AH/BE`, `AH, BE`, but no roman numeral. */
export function areInitials(text: string): boolean {
  return /^(?![IVX]{1,4}\.?$)(?:\p{Lu}\.?){2,4}(?:(?: ?[/,&+] ?| )(?:\p{Lu}\.?){2,3}){0,3}$/u.test(text);
}

/** Initials, `Clerk` or `Action: Cllr Holm`, but no label, number or sum. */
export function isNote({ text, words }: Pick<Line, 'text'> & { readonly words: readonly unknown[] }): boolean {
  return areInitials(text) || (words.length <= n.words && /^[([]?\p{Lu}\D{1,28}[\p{L}.)\]]$/u.test(text));
}

/** Given the rows of a page, returns them with each such note as a line of its own. */
export function splitAtMargins<R extends Row>(page: PageModel, rows: readonly R[]): R[] {
  const notes = rows.flatMap(({ lines }) => (lines.length > 1 ? lines.filter(isNote) : []));
  const parts = new Map<Line, { note: Line; text: Line }>();
  for (const { lines } of rows)
    for (const line of lines) {
      const own = isWide(line) && partsOf(page, line, notes);
      if (own) parts.set(line, own);
    }
  return rows.map((row, at) => {
    if (!row.lines.some((line) => parts.get(line))) return row;
    const others = rows
      .slice(Math.max(0, at - n.rows), at + n.rows + 1)
      .flatMap((other) => (other === row ? [] : other.lines.filter(isWide)))
      .map((line) => parts.get(line)?.text ?? line);
    const lines = row.lines.flatMap((line) => {
      const own = parts.get(line);
      if (!own || others.length === 0) return line;
      const { note, text } = own;
      if (others.every(({ box }) => note.box[0] > right(box))) return [text, note];
      return others.every(({ box }) => right(note.box) < box[0]) ? [note, text] : line;
    });
    return { ...row, lines };
  });
}

function isWide({ box, size }: Line): boolean {
  return box[2] > t.justifiedEm * size;
}

/** The widest gap of the line must be wider than a space. Unless other notes show the column, it must be far wider. */
function partsOf(page: PageModel, line: Line, notes: readonly Line[]): { note: Line; text: Line } | undefined {
  const gaps = gapsOf(line);
  if (gaps.every((gap) => gap <= t.gutterEm * line.size)) return undefined;
  const words = wordsOfLines([line]);
  const usual = gaps.toSorted((a, b) => a - b)[Math.floor((gaps.length - 1) / 2)] ?? 0;
  const isApart = (note: readonly Word[], at: number): boolean => {
    const gap = gaps[at - 1] ?? 0;
    if (gap <= t.gutterEm * line.size || gap <= t.gutterGap * usual) return false;
    if (!isNote({ text: note.map(({ text }) => text).join(' '), words: note })) return false;
    const { from, to } = extentOf(note);
    const isAligned = ({ box }: Line): boolean =>
      [box[0] - from, right(box) - to, (box[0] + right(box) - from - to) / 2].some((d) => Math.abs(d) < t.gutterPt);
    return notes.some(isAligned) || (!line.scanned && gap > n.loneGap * usual);
  };
  for (let count = 1; count <= n.words && count < words.length - 1; count++) {
    const [lead, at] = [words.slice(0, count), words.length - count];
    if (isApart(words.slice(at), at))
      return { note: lineOf(page, words.slice(at)), text: lineOf(page, words.slice(0, at)) };
    if (isApart(lead, count) && areInitials(lead.map(({ text }) => text).join(' ')))
      return { note: lineOf(page, lead), text: lineOf(page, words.slice(count)) };
  }
  return undefined;
}
