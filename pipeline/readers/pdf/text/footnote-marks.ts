// Tags the superscripts that refer to notes.
//
//   5-1³   $950²   Renner¹˒²      ← footnote marks
//   40 m²   19³⁰   14ᵗʰ   ¹/₂     ← part of the word
import { gaps } from '../thresholds.ts';
import type { GlyphsNear, PrintedGlyph } from './glyphs.ts';

const superscriptDigits = new Set('⁰¹²³⁴⁵⁶⁷⁸⁹⁽⁾');
const numberOrSymbol = /^[([]?(?:[1-9]\d{0,2}(?:\)?[,–-]\d{1,3}){0,3}|[*†‡]{1,3})[)\]]?[.,]?$/u;
const letterOrRoman = /^\(?(?:[a-h]|[ivx]{1,4})\)?$/u;
/** Glyphs: more than the longest mark, and enough of the word before it to classify that. */
const context = 12;

/** Tags the marks of a row in place. A superscript that begins a line labels a note or paragraph, and stays. */
export function tagFootnoteMarks(row: readonly PrintedGlyph[], near: GlyphsNear): void {
  for (let at = 0; at < row.length; at += 1) {
    const base = at === 0 ? detachedBase(row, near) : row[at - 1];
    if (!base || !isRaised(row[at], base)) continue;
    let end = at + 1;
    while (isRaised(row[end], base)) end += 1;
    const mark = row.slice(at, end);
    const before = at === 0 ? lineEnd(base, near) : row.slice(Math.max(0, at - context), at);
    const next = row[end];
    if (isAdjacent(base, mark[0]) && isMark(textOf(mark).replaceAll(' ', ''), textOf(before), next?.text ?? '')) {
      for (const glyph of mark) glyph.role ??= 'footnoteMark';
      if (next && /\p{L}/u.test(next.text)) next.spaced = true;
    }
    at = end;
  }
  separateLabel(row);
}

function isRaised(glyph: PrintedGlyph | undefined, base: PrintedGlyph): boolean {
  if (!glyph) return false;
  if (glyph.text > '~' && superscriptDigits.has(glyph.text)) return !superscriptDigits.has(base.text);
  if (glyph.run.invisible || glyph.em > gaps.raisedSize * base.em || glyph.em < gaps.markSize * base.em) return false;
  const rise = (base.run.across - glyph.run.across) / base.em;
  return rise >= gaps.markRise && rise <= gaps.mark;
}

function isAdjacent(base: PrintedGlyph, mark: PrintedGlyph | undefined): boolean {
  const gap = ((mark?.start ?? Infinity) - base.end) / base.em;
  return gap > -gaps.overprint && gap < gaps.mark;
}

/** The glyph to the left of a mark that was painted separately from its line. */
function detachedBase(row: readonly PrintedGlyph[], near: GlyphsNear): PrintedGlyph | undefined {
  const [first] = row;
  if (!first || row.length > context || !numberOrSymbol.test(textOf(row))) return undefined;
  return near(first.run.along, first.run.across, first.start, first.start).findLast(
    (base) =>
      isAdjacent(base, first) &&
      isRaised(first, base) &&
      Math.abs(base.run.across - first.run.across) < gaps.mark * base.em,
  );
}

/** The last few glyphs of a line, up to `base`. */
function lineEnd({ run, start, em }: PrintedGlyph, near: GlyphsNear): PrintedGlyph[] {
  return near(run.along, run.across, start - em, start).filter(
    (glyph) => glyph.run.across === run.across && glyph.start <= start,
  );
}

function textOf(glyphs: readonly PrintedGlyph[]): string {
  const isApart = ({ spaced, start, em }: PrintedGlyph, i: number): boolean =>
    spaced || start - (glyphs[i - 1]?.end ?? start) > gaps.word * em;
  return glyphs
    .map((glyph, i) => (isApart(glyph, i) ? ` ${glyph.text}` : glyph.text))
    .join('')
    .normalize('NFKC');
}

function isMark(mark: string, before: string, after: string): boolean {
  // Raised letters after a plain number or a short word are ordinals and abbreviations.
  if (letterOrRoman.test(mark)) return /(?:\p{L}{4}[.,]?|\d[-–]\d{1,3}\.?|\d[.,]\d{3}|\p{Sc}\d{1,9})$/u.test(before);
  if (!numberOrSymbol.test(mark) || after === '/' || after === '⁄') return false;
  const isExponent = /^[23][.,]?$/u.test(mark) && /(?<![\p{L}.])(?:[kcdmN]?m|M|ft|yd|C[Oo])$/u.test(before);
  const isMinutes = /^[1-5][05]$/u.test(mark) && /(?:^|\s|\p{L}\.|\d\d[05][-–])(?:[01]?\d|2[0-3])[.:]?$/u.test(before);
  return !isExponent && !isMinutes;
}

/** `¹By show of hands`: the label of a note is a word of its own. */
function separateLabel(row: readonly PrintedGlyph[]): void {
  const text = row.slice(1, 4).find((glyph) => isRaised(row[0], glyph));
  if (text && /^\p{N}\p{L}/u.test(`${row[0]?.text}${text.text}`)) text.spaced = true;
}
