// Finds the payee in a row of a list.
//
//   Cheque   Payee         For        Sum             Grants for 2031
//   1042     Holm Paving   Car park   £900.00         Chess club   £200
//            ^^^^^^^^^^^                              ^^^^^^^^^^
import { wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { PrintedSum } from '../amounts/sums.ts';
import { type ItemScope, paragraphsOf, wordsIn } from '../place.ts';
import { mayBePayee, namesGrants } from './mentions.ts';
import { type Name, nameAt } from './names.ts';
import { payeeWords } from './words.ts';

/** Characters above a list that hold the head of its columns. */
const headReach = 300;
/** Words of a cell that is a name and no description. */
const maxCellWords = 9;
/** Different letters that show a column of codes. */
const minCodes = 3;
/** One in this many codes may be out of order, as where a second list begins. */
const rowsPerDescent = 8;

const codePattern = /^\p{Lu}(?:-\p{Lu})? (?=\p{Lu})/u;

/** A paragraph beside its number or label is none. */
export function isTableRow({ line, list }: PrintedSum, { segmented }: ItemScope): boolean {
  const text = segmented.layout.text.slice(line.start, line.end);
  return list !== undefined || (text.includes('\t') && !/^[^\t]{1,20}\t[^\t]{80,2000}\.$/u.test(text));
}

export function payeeInRow(sum: PrintedSum, previous: PrintedSum | undefined, place: ItemScope): Name | undefined {
  const { segmented, segment } = place;
  const { text } = segmented.layout;
  const cells = textCells(withoutCode(rowOf(sum, previous, place), place), segmented);
  const column = payeeColumn(sum, place);
  const isGrant = namesGrants(segment.title, place);
  const [first] = cells;
  const headed = column === undefined ? undefined : cells[column];
  // The words of a justified cell may have been read as cells of their own.
  if (/^\p{Ll}/u.test(text.charAt(cells[1]?.start ?? -1)) && first && wordsIn(place, first) === 1) return undefined;
  const whole = headed ?? (isGrant && first && text[first.end] === '\t' ? first : undefined);
  if (whole && wordsIn(place, whole) <= maxCellWords) {
    const name = { ...whole, hasForm: false };
    return mayBePayee(name, place) ? name : undefined;
  }
  const names = cells.flatMap((cell) => {
    const name = nameAt(cell, segmented);
    return name && isNamed(name, cell, cells.length, place) && mayBePayee(name, place) ? name : [];
  });
  const name = names.find(({ hasForm }) => hasForm) ?? names.find(({ end }) => first && end <= first.end);
  return name && cells.length === 1 && !name.hasForm ? upToSurname(name, text) : name;
}

/** In "A. Holm Travel (July)", nothing divides the person from the purpose. */
function upToSurname(name: Name, text: string): Name {
  const [person] = /^(?:\p{Lu}\. ?){1,3}\p{Lu}\S{3,30}/u.exec(sliceOf(text, name)) ?? [];
  return person ? { ...name, end: name.start + person.length } : name;
}

/** "Mowing" has its capital as the first word of a row. "Holm Paving" and "SLCC" are names. */
function isNamed(name: Name, cell: Span, cells: number, { segmented: { layout } }: ItemScope): boolean {
  if (name.hasForm) return true;
  const printed = sliceOf(layout.text, name);
  const isSetOff = /^(?:$| ?[-–—(,:])/u.test(layout.text.slice(name.end, cell.end));
  // A row that has nothing but these words may as well give the purpose.
  const hasPurpose = cells > 1 || /\p{L}{3}/u.test(layout.text.slice(name.end, cell.end));
  const hasInitial = /^\p{Lu}\.? /u.test(printed) || name.start > cell.start;
  return hasInitial || (isSetOff && hasPurpose && / |^\p{Lu}{2}/u.test(printed));
}

/** The text before the sum. A sum in a line of its own continues the row above it. */
function rowOf({ line, start }: PrintedSum, previous: PrintedSum | undefined, place: ItemScope): Span {
  const { text } = place.segmented.layout;
  const hasWords = (from: number): boolean => /\p{L}{4}/u.test(text.slice(from, start));
  if (previous?.line === line && hasWords(previous.end)) return { start: previous.end, end: start };
  if (previous?.line === line || start > line.start) return { start: line.start, end: start };
  const above = text.lastIndexOf('\n', start - 2) + 1;
  const isWrapped = above >= (previous?.end ?? 0) && text.slice(above, start).includes('\t');
  return { start: isWrapped ? above : start, end: start };
}

/** In "B Anna Holm", the letter is a code and no initial if such letters run in alphabetical order before whole names. */
function withoutCode(row: Span, place: ItemScope): Span {
  const { text } = place.segmented.layout;
  const [code] = codePattern.exec(sliceOf(text, row)) ?? [];
  if (!code) return row;
  const coded = paragraphsOf(place, place.segment.body)
    .map((line) => sliceOf(text, line))
    .filter((line) => codePattern.test(line));
  const letters = coded.map((line) => line.charAt(0));
  const descents = letters.filter((letter, i) => letter < (letters[i - 1] ?? letter));
  const whole = coded.filter((line) => /^\S{1,3} [^\s,]{1,60} \p{Lu}/u.test(line));
  const areCodes =
    new Set(letters).size >= minCodes &&
    rowsPerDescent * descents.length <= letters.length &&
    2 * whole.length > coded.length;
  return areCodes ? { ...row, start: row.start + code.length } : row;
}

/** The cells that have words, without the numbers and dates before them. */
function textCells(row: Span, { layout: { text }, folded, lexicon }: ItemScope['segmented']): Span[] {
  return Array.from(text.slice(row.start, row.end).matchAll(/[^\t\n]{1,400}/gu)).flatMap(({ 0: cell, index }) => {
    const lead = /^(?:[^\p{L}\s]{0,20}\s){0,4}(?:\p{Ll}\) )?/u.exec(cell)?.[0].length ?? 0;
    const span = trimmed(text, { start: row.start + index + lead, end: row.start + index + cell.length });
    return /\p{L}\.?\p{L}/u.test(sliceOf(text, span)) &&
      !lexicon.language.payees.methods?.includes(sliceOf(folded, span))
      ? span
      : [];
  });
}

/** 0 if a head shows that the first column with words has the payees, and 1 if a column of purposes precedes them. */
function payeeColumn({ list, line }: PrintedSum, place: ItemScope): number | undefined {
  const { folded, lexicon } = place.segmented;
  const { columns, purposes } = payeeWords(lexicon);
  const end = list ?? line.start;
  for (const above of paragraphsOf(place, { start: Math.max(place.segment.body.start, end - headReach), end })) {
    const heads = textCells(above, place.segmented).map((cell) => sliceOf(folded, cell));
    const at = heads.findIndex((head) => wholeIn(columns, head));
    if (at >= 0 && heads.length > 1) return heads.slice(0, at).filter((head) => wholeIn(purposes, head)).length;
  }
  return undefined;
}
