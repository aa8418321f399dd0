// Assembles glyphs, in painting order, into words with bounds and font style.

import type { Rule, SuspectGlyph } from '#schemas/pages.ts';
import type { Bounds } from '../matrix.ts';
import { gaps } from '../thresholds.ts';
import { joinAccents } from './accents.ts';
import { type ActualText, withActualTexts } from './actual-text.ts';
import { isControl, isSpace, wordText } from './characters.ts';
import { tagFootnoteMarks } from './footnote-marks.ts';
import { glyphIndex, type PrintedGlyph, type Run, type Suspect } from './glyphs.ts';
import { tagStruck } from './strikethrough.ts';
import { isBullet } from './symbol-fonts.ts';
import { fontsWithSpaces, wordsOf } from './word-breaks.ts';

export interface PrintedWord {
  readonly text: string;
  readonly run: Run;
  readonly start: number;
  readonly end: number;
  readonly bounds: Bounds;
  bold: boolean;
  /** Some of its glyphs are of a font without a Unicode mapping. */
  readonly garbled?: boolean;
  readonly role?: PrintedGlyph['role'];
  readonly suspects?: readonly Omit<SuspectGlyph, 'word'>[] | undefined;
}

export interface PrintedText {
  /** In painting order. */
  readonly glyphs: PrintedGlyph[];
  readonly actualTexts: ActualText[];
  spaced: boolean;
  characters: number;
  /** Number of dropped control characters, which indicate a wrong Unicode mapping. */
  controls: number;
  readonly max: number;
  /** The character limit was exceeded and the rest dropped. */
  full: boolean;
}

export function openText(maxCharacters: number): PrintedText {
  return { glyphs: [], actualTexts: [], spaced: false, characters: 0, controls: 0, max: maxCharacters, full: false };
}

/** Adds a glyph that reaches from `start` to `end` along its run's baseline. */
export function addGlyph(
  printed: PrintedText,
  run: Run,
  text: string,
  start: number,
  end: number,
  suspect?: Suspect,
  id?: string,
): void {
  if (isSpace(text)) {
    printed.spaced = true;
    return;
  }
  if (isControl(text) && id === undefined) {
    printed.controls += 1;
    return;
  }
  printed.characters += text.length;
  printed.full ||= printed.characters > printed.max;
  if (printed.full) return;
  printed.glyphs.push({
    text,
    start,
    end,
    em: run.em,
    spaced: printed.spaced,
    run,
    overprinted: false,
    role: null,
    suspect,
    id,
  });
  printed.spaced = false;
}

/** Runs once the page is complete, since accents and strike lines may be painted long after their letters. */
export function assembleWords(printed: PrintedText, rules: readonly Rule[]): PrintedWord[] {
  const glyphs = withActualTexts(printed.glyphs, printed.actualTexts);
  const near = glyphIndex(glyphs);
  const rows = rowsOf(joinAccents(glyphs, near));
  tagStruck(rows, rules, near);
  const spaced = fontsWithSpaces(rows);
  const words: PrintedWord[] = [];
  for (const row of rows) {
    tagFootnoteMarks(row, near);
    for (const [first, after] of wordsOf(row, ({ run }) => spaced.has(run.font))) {
      for (const part of byRole(row.slice(first, after))) addWord(words, part, after === row.length);
    }
  }
  return words;
}

/** `5-1³.` becomes `5-1.` and `³`. */
function byRole(glyphs: PrintedGlyph[]): Iterable<PrintedGlyph[]> {
  return glyphs.every(({ role }) => role === null) ? [glyphs] : Map.groupBy(glyphs, ({ role }) => role).values();
}

/** Groups consecutive glyphs that share a baseline. */
function rowsOf(glyphs: readonly PrintedGlyph[]): PrintedGlyph[][] {
  const rows: PrintedGlyph[][] = [];
  let row: PrintedGlyph[] = [];
  for (const glyph of glyphs) {
    const { run, text, start, end } = glyph;
    const before = row.at(-1);
    if (before === undefined || !sameRow(before.run, run) || !follows(before, run, start)) {
      glyph.spaced = false;
      row = [glyph];
      rows.push(row);
    } else if (text === before.text && Math.abs(start - before.start) < gaps.overprint * run.em) {
      before.overprinted ||= start !== before.start;
      before.end = Math.max(before.end, end);
    } else {
      glyph.spaced = glyph.spaced ? !touches(before, run, text, start) : row.length === 1 && isBullet(before.text);
      row.push(glyph);
    }
  }
  return rows;
}

/** Cosine; below it two directions differ by more than a degree. */
const sameDirection = 0.9998;

function sameRow(one: Run, other: Run): boolean {
  if (one === other) return true;
  const cosine = one.along[0] * other.along[0] + one.along[1] * other.along[1];
  if (cosine < sameDirection || one.invisible !== other.invisible) return false;
  const larger = Math.max(one.em, other.em);
  const shift = Math.abs(one.across - other.across) / larger;
  if (shift <= gaps.baseline) return true;
  return shift <= gaps.raised && Math.min(one.em, other.em) <= larger * gaps.raisedSize;
}

/** Whether a glyph starts near where the last one ended, or over it, as fake bold does. */
function follows(last: PrintedGlyph, run: Run, start: number): boolean {
  const larger = Math.max(last.em, run.em);
  const gap = (start - last.end) / larger;
  if (gap > gaps.segment) return false;
  return gap >= gaps.backwards || start >= last.start - gaps.overprint * larger;
}

/**
 * `Rent` `talks`: a zero-width space, which browsers emit for an unused soft hyphen, does not split a word.
 * Invisible text is exempt because its glyph positions are approximate.
 */
function touches(before: PrintedGlyph, run: Run, text: string, start: number): boolean {
  if (run.invisible || before.run.font !== run.font || Math.abs(start - before.end) >= gaps.touching * run.em)
    return false;
  return oneCase.test(before.text + text);
}

/** `Leif` `Hansen` printed without a gap are still two words. */
const oneCase = /^(?:\p{Ll}[\p{Ll}-]|\p{Lu}[\p{Lu}-])$/u;

/** Characters; no word is longer. Bounds the work on a line without spaces. */
const maxSuspectOffset = 100;

/** Dashes, quotation marks and bullets. No font has glyph ids this high, so these codes are the characters. */
const plainSign = /^[\u2010-\u27bf]$/u;

function addWord(words: PrintedWord[], glyphs: readonly PrintedGlyph[], endsRow: boolean): void {
  const first = glyphs[0];
  const last = glyphs.at(-1);
  if (first === undefined || last === undefined) return;
  let raw = '';
  let { start } = first;
  let { end } = last;
  let overprinted = 0;
  let suspects: Omit<SuspectGlyph, 'word'>[] | undefined;
  for (const glyph of glyphs) {
    if (glyph.suspect && raw.length <= maxSuspectOffset) {
      suspects ??= [];
      const length = wordText(glyph.text).length;
      suspects.push({ ...glyph.suspect, at: wordText(raw + glyph.text).length - length, length });
    }
    raw += letterOf(glyph, endsRow && glyph === last);
    start = Math.min(start, glyph.start);
    end = Math.max(end, glyph.end);
    if (glyph.overprinted) overprinted += 1;
  }
  const text = wordText(raw);
  if (text === '') return;
  const run = mainRun(glyphs, first.run);
  const bold = run.bold || overprinted * 2 > glyphs.length;
  const garbled = glyphs.some((glyph) => glyph.run.unmapped && !plainSign.test(glyph.text));
  words.push({ text, run, start, end, bounds: placeOf(run, start, end), bold, role: first.role, suspects, garbled });
}

/** Ems; a soft hyphen narrower than this is invisible. */
const thinnestHyphen = 0.1;

/**
 * Many fonts use one glyph for `-` and for the soft hyphen, and map it to the latter. When visible within a
 * line, it is a hyphen: `Møller-Hansen`, not `MøllerHansen`.
 */
function letterOf({ text, start, end, em }: PrintedGlyph, endsRow: boolean): string {
  if (text !== '\u00ad' || endsRow) return text;
  return end - start >= thinnestHyphen * em ? '-' : '';
}

/** The run that most of the glyphs belong to. Raised glyphs do not count: `8ᵗʰ` is on the baseline of its digit. */
function mainRun(glyphs: readonly PrintedGlyph[], first: Run): Run {
  if (glyphs.every((glyph) => glyph.run === first)) return first;
  const counts = new Map<Run, number>();
  for (const { run } of glyphs) {
    if (first.across - run.across < gaps.markRise * first.em) counts.set(run, (counts.get(run) ?? 0) + 1);
  }
  let main = first;
  for (const [run, count] of counts) if (count > (counts.get(main) ?? 0)) main = run;
  return main;
}

/** Converts baseline coordinates to axis-aligned page bounds. */
function placeOf({ along: [dx, dy], across, ascent, descent }: Run, start: number, end: number): Bounds {
  const top = across - ascent;
  const bottom = across + descent;
  if (dx === 1) return [start, top, end, bottom];
  const x = [start * dx - top * dy, end * dx - top * dy, start * dx - bottom * dy, end * dx - bottom * dy];
  const y = [start * dy + top * dx, end * dy + top * dx, start * dy + bottom * dx, end * dy + bottom * dx];
  return [Math.min(...x), Math.min(...y), Math.max(...x), Math.max(...y)];
}
