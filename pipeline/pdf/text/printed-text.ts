// Assembles glyphs, in painting order, into words with bounds and font style.

import type { Bounds } from '../matrix.ts';
import { gaps } from '../thresholds.ts';
import { accented, isAccent, isControl, isSpace, wordText } from './characters.ts';
import { wordsOf } from './word-breaks.ts';

/** Properties shared by the glyphs of one text-showing operator. */
export interface Run {
  readonly font: string;
  readonly bold: boolean;
  readonly italic: boolean;
  /** The font has no Unicode mapping, so the characters are guesses. */
  readonly unmapped: boolean;
  /** Height of the font as displayed, in points. */
  readonly em: number;
  readonly ascent: number;
  readonly descent: number;
  /** Unit vector along the baseline, in display space. */
  readonly along: readonly [number, number];
  /** Baseline offset perpendicular to that vector. */
  readonly across: number;
  /** Visible colour; null for a pattern. */
  readonly colour: string | null;
  /** Invisible because of its rendering mode, layer or transparency. */
  readonly invisible: boolean;
  readonly clip: Bounds;
  readonly order: number;
}

interface PrintedGlyph {
  text: string;
  readonly start: number;
  end: number;
  readonly em: number;
  readonly spaced: boolean;
  readonly run: Run;
  overprinted: boolean;
}

export interface PrintedWord {
  readonly text: string;
  readonly run: Run;
  readonly start: number;
  readonly end: number;
  readonly bounds: Bounds;
  bold: boolean;
}

export interface PrintedText {
  readonly words: PrintedWord[];
  /** Glyphs of the current row: one baseline, left to right. */
  row: PrintedGlyph[];
  spaced: boolean;
  characters: number;
  /** Number of dropped control characters, which indicate a wrong Unicode mapping. */
  controls: number;
  readonly max: number;
  /** The character limit was exceeded and the rest dropped. */
  full: boolean;
}

export function openText(maxCharacters: number): PrintedText {
  return { words: [], row: [], spaced: false, characters: 0, controls: 0, max: maxCharacters, full: false };
}

/** Adds a glyph that reaches from `start` to `end` along its run's baseline. */
export function addGlyph(printed: PrintedText, run: Run, text: string, start: number, end: number): void {
  if (isSpace(text)) {
    printed.spaced = true;
    return;
  }
  if (isControl(text)) {
    printed.controls += 1;
    return;
  }
  printed.characters += text.length;
  printed.full ||= printed.characters > printed.max;
  if (printed.full) return;
  const last = printed.row.at(-1);
  if (last !== undefined && (!sameRow(last.run, run) || !follows(last, run, start))) endRow(printed);
  const before = printed.row.at(-1);
  if (before !== undefined && mergesInto(before, run, text, start, end)) return;
  const spaced = printed.spaced && !(before !== undefined && touches(before, run, text, start));
  printed.row.push({ text, start, end, em: run.em, spaced, run, overprinted: false });
  printed.spaced = false;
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

/** Whether a glyph starts near where the last one ended, or over it, as accents and fake bold do. */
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

/** Merges an overprinted glyph, or an accent with its letter. */
function mergesInto(before: PrintedGlyph, run: Run, text: string, start: number, end: number): boolean {
  if (text === before.text && Math.abs(start - before.start) < gaps.overprint * run.em) {
    before.overprinted ||= start !== before.start;
    before.end = Math.max(before.end, end);
    return true;
  }
  if (isAccent(text)) return joinAccent(before, before.text, text, start, end);
  if (isAccent(before.text)) return joinAccent(before, text, before.text, start, end);
  return false;
}

function joinAccent(before: PrintedGlyph, letter: string, accent: string, start: number, end: number): boolean {
  const shared = Math.min(before.end, end) - Math.max(before.start, start);
  const width = Math.min(before.end - before.start, end - start);
  const joined = shared >= width * gaps.accentOverlap && shared > 0 ? accented(letter, accent) : null;
  if (joined === null) return false;
  before.text = joined;
  before.end = Math.max(before.end, end);
  return true;
}

/** Ends the current row and splits it into words. */
export function endRow(printed: PrintedText): void {
  const { row } = printed;
  for (const [first, after] of wordsOf(row)) addWord(printed, row.slice(first, after), after === row.length);
  printed.row = [];
  printed.spaced = false;
}

function addWord(printed: PrintedText, glyphs: readonly PrintedGlyph[], endsRow: boolean): void {
  const [first] = glyphs;
  const last = glyphs.at(-1);
  if (first === undefined || last === undefined) return;
  let [raw, start, end, overprinted] = ['', first.start, last.end, 0];
  for (const glyph of glyphs) {
    raw += letterOf(glyph, endsRow && glyph === last);
    start = Math.min(start, glyph.start);
    end = Math.max(end, glyph.end);
    if (glyph.overprinted) overprinted += 1;
  }
  const text = wordText(raw);
  if (text === '') return;
  const run = mainRun(glyphs, first.run);
  const bold = run.bold || overprinted * 2 > glyphs.length;
  printed.words.push({ text, run, start, end, bounds: placeOf(run, start, end), bold });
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

/** The run that most of the glyphs belong to. */
function mainRun(glyphs: readonly PrintedGlyph[], first: Run): Run {
  if (glyphs.every((glyph) => glyph.run === first)) return first;
  const counts = new Map<Run, number>();
  for (const { run } of glyphs) counts.set(run, (counts.get(run) ?? 0) + 1);
  let main = first;
  for (const [run, count] of counts) if (count > (counts.get(main) ?? 0)) main = run;
  return main;
}

/** Converts baseline coordinates to axis-aligned page bounds. */
function placeOf({ along: [dx, dy], across, ascent, descent }: Run, start: number, end: number): Bounds {
  const [top, bottom] = [across - ascent, across + descent];
  if (dx === 1) return [start, top, end, bottom];
  const x = [start * dx - top * dy, end * dx - top * dy, start * dx - bottom * dy, end * dx - bottom * dy];
  const y = [start * dy + top * dx, end * dy + top * dx, start * dy + bottom * dx, end * dy + bottom * dx];
  return [Math.min(...x), Math.min(...y), Math.max(...x), Math.max(...y)];
}
