// Keeps a short note in the margin, such as who is to act, from turning the prose beside it into a table.
//
//   The council agreed to ask three firms for
//   estimates, and to accept the lowest if it     AH/BE    →    The council agreed … the budget. / AH/BE
//   is within the budget.
import { runsOf } from '#extractors/text/runs.ts';
import { endsSentence, isProse, opensEntry } from '../line-measures.ts';
import { type Block, type Line, right } from '../model.ts';
import type { Row } from '../rows.ts';
import { wraps } from '../tables/table-rows.ts';
import { noteThresholds as n, layoutThresholds as t } from '../thresholds.ts';
import { isUnfinished } from '../unfinished.ts';
import { areInitials, isNote } from './note-gaps.ts';

/** A line in the margin, and the line of text that it stands beside. */
export type Marginal = [note: Line, text: Line];

/** A row of text, with its note if it has one. */
interface TextRow {
  readonly text: Line | undefined;
  readonly note?: Line | undefined;
}

export interface Margins {
  /** Without the notes. Below the header of a table, a note stays a cell beside its whole paragraph. */
  readonly rows: readonly Row[];
  readonly notes: readonly Marginal[];
  /** The lines that continue a sentence beside a note. They may be narrower than the rest of the page. */
  readonly wrapped: readonly Line[];
}

/** Given the rows of a page, separates the notes. There are none unless one of them interrupts a sentence. */
export function marginalia(rows: readonly Row[]): Margins {
  const parted = rows.map((row, at) => partedRow(row, rows.slice(Math.max(0, at - n.rows), at + n.rows + 1)));
  const found = parted.flatMap(({ text, note }, at) => {
    const beside = note && (text ?? textBeside(note, parted, at));
    return note && beside ? { at, note, text: beside } : [];
  });
  if (found.length === 0) return { rows: rows.filter(({ lines }) => lines.length > 0), notes: [], wrapped: [] };
  const prose = proseOf(parted);
  const sides = [...Map.groupBy(found, ({ note, text }) => note.box[0] > text.box[0])].map(([isRight, all]) => {
    // Other words than initials may be a cell beside an entry of a list. On the left, they are usually a label.
    const sure = all.filter(
      ({ at, note, text }) =>
        areInitials(note.text) ||
        (prose.endsInSentence(text) && (isRight || (prose.continues(text) && isAlone(rows, at, note)))),
    );
    // On the left of a paragraph's first line, initials name its speaker and interrupt nothing.
    const interrupts = sure.some(
      ({ text }) => prose.continues(text) || (isRight && prose.continues(prose.below(text))),
    );
    const isInColumn = ({ box }: Line): boolean => sure.some(({ note }) => Math.abs(note.box[0] - box[0]) < t.indentPt);
    const own = interrupts ? all.filter((each) => sure.includes(each) || (isRight && isInColumn(each.note))) : [];
    const [first] = sure;
    const header = first && rows[first.at - 1]?.lines;
    const isTable = header !== undefined && header.length > 1 && !opensEntry(header[0]?.text ?? '');
    return { isTable, notes: own.map(({ note, text }): Marginal => [note, text]) };
  });
  const [cells = [], notes = []] = [true, false].map((kind) =>
    sides.flatMap((side) => (side.isTable === kind ? side.notes : [])),
  );
  const taken = new Set(notes.map(([note]) => note));
  const rest = rows
    .map((row) => ({ ...row, lines: row.lines.filter((line) => !taken.has(line)) }))
    .filter(({ lines }) => lines.length > 0);
  const noted = new Set(notes.map(([, text]) => text));
  const sentences = runsOf(
    rest.flatMap(({ lines }) => lines),
    (_, line) => prose.continues(line),
  );
  const wrapped = sentences.flatMap((lines) => (lines.some((line) => noted.has(line)) ? lines.slice(1) : []));
  return { rows: cells.length > 0 ? withWholeParagraphs(rest, cells, prose) : rest, notes, wrapped };
}

/** How the lines of text on a page go on. */
interface Prose {
  below(line: Line): Line | undefined;
  /** It continues the sentence of the line above. */
  continues(line: Line | undefined): boolean;
  /** It is in a paragraph that ends with punctuation, as the entries of a list do not. */
  endsInSentence(line: Line | undefined): boolean;
}

function proseOf(rows: readonly TextRow[]): Prose {
  const lines = rows.filter(({ text, note }) => text || !note).map(({ text }) => text);
  const places = new Map(lines.map((line, i) => [line, i]));
  const next = (line: Line, step: number): Line | undefined => lines[(places.get(line) ?? Infinity) + step];
  const endsInSentence = (line: Line | undefined): boolean =>
    line !== undefined &&
    (endsSentence(line.text) || (continuesBelow(line, next(line, 1)) && endsInSentence(next(line, 1))));
  return {
    below: (line) => next(line, 1),
    endsInSentence,
    continues(line) {
      const above = line && next(line, -1);
      if (!above || !isProse(above)) return false;
      const isOpen = / \p{Ll}{1,30},?$/u.test(above.text.slice(-32)) && continuesBelow(above, line);
      return wraps(above, line) || isUnfinished(above) || (isOpen && endsInSentence(line));
    },
  };
}

/** Makes one row of each paragraph that has a note. */
function withWholeParagraphs(rows: readonly Row[], marginals: readonly Marginal[], prose: Prose): Row[] {
  const notes = new Set(marginals.map(([note]) => note));
  const runs = runsOf(rows, (_, { lines }) => lines.every((line) => notes.has(line) || prose.continues(line)));
  return runs.flatMap((run) => {
    const [first, lines] = [run[0], run.flatMap((row) => row.lines)];
    if (!first || run.length < 2 || !lines.some((line) => notes.has(line))) return run;
    return { ...first, lines, foot: run.at(-1)?.baseline ?? first.baseline };
  });
}

function continuesBelow(above: Line | undefined, line: Line | undefined): boolean {
  return Boolean(above && line && isProse(above) && line.baseline - above.baseline < t.cellPitchEm * line.size);
}

/** A row has no text if it has several cells, or only a note. */
function partedRow({ lines }: Row, near: readonly Row[]): TextRow {
  const isOutside = (line: Line): boolean => {
    const prose = near.flatMap((row) => row.lines).filter(({ box, size }) => box[2] > t.justifiedEm * size);
    return prose.length > 0 && prose.every(({ box }) => line.box[0] > right(box) || right(line.box) < box[0]);
  };
  const note = lines.findLast((line) =>
    lines.length === 2 && areInitials(line.text) ? true : isNote(line) && isOutside(line),
  );
  const [text, more] = lines.filter((line) => line !== note);
  if (more || (note && text && !/\p{Ll}/u.test(text.text))) return { text: undefined };
  return { text, note };
}

/** For a note in a row of its own: it stands between two lines, or is the second line of a note. */
function textBeside(note: Line, rows: readonly TextRow[], at: number): Line | undefined {
  const [above, below] = [rows[at - 1], rows[at + 1]];
  const isNear = (line: Line | undefined, em: number): boolean =>
    line !== undefined && Math.abs(line.baseline - note.baseline) < em * line.size;
  if (isNear(above?.note, t.cellPitchEm)) return above?.text;
  return [above?.text, below?.text].find((line) => isNear(line, 1));
}

/** The lines of a note stay together: "Approved" says the opposite without the "Not" above it. */
function isDirectlyBelow(above: Line, { page, box, baseline, size }: Line): boolean {
  const isInColumn = box[0] < right(above.box) && above.box[0] < right(box);
  return page === above.page && isInColumn && baseline - above.baseline < t.cellPitchEm * size;
}

/** No line stands directly above it, as the first line of a label would. */
function isAlone(rows: readonly Row[], at: number, note: Line): boolean {
  return rows
    .slice(Math.max(0, at - 2), at)
    .every(({ lines }) => lines.every(({ box }) => box[0] > right(note.box) || right(box) < note.box[0]));
}

/** Joins each paragraph to the one above if it begins with one of the `wrapped` lines. An entry of a list stays apart. */
export function withWrappedLines(paragraphs: readonly Line[][], wrapped: ReadonlySet<Line>): Line[][] {
  return runsOf(paragraphs, (_, [line]) => line !== undefined && wrapped.has(line) && !opensEntry(line.text)).map(
    (run) => run.flat(),
  );
}

/** Notes follow their paragraph as blocks of their own, unless they are printed before its first word or are a label. */
export function withNotes(block: Block, notesAt: ReadonlyMap<Line, readonly Marginal[]>): Block[] {
  const own = block.lines.flatMap((line) => notesAt.get(line) ?? []);
  const leads = ([note, text]: Marginal): boolean =>
    note.box[0] < text.box[0] && (text === block.lines[0] || !areInitials(note.text));
  const blocksOf = (isLeading: boolean): Block[] => {
    const lines = own.filter((each) => leads(each) === isLeading).map(([note]) => note);
    return runsOf(lines, isDirectlyBelow).map((note) => ({
      ...block,
      lines: note,
      // A label in bold heads its paragraph.
      isNote: !(isLeading && note[0]?.bold),
    }));
  };
  return [...blocksOf(true), block, ...blocksOf(false)];
}
