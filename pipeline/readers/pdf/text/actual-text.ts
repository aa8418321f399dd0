// Takes the letters of doubtful glyphs from the ActualText of their marked content (ISO 32000-1, 14.9.4).
//
//     /Span <</ActualText (fi)>> BDC (L) Tj EMC
//
// ActualText can say anything, also what was blacked out. So it never replaces letters that the font itself tells, and
// it is used only for a few glyphs that stand for the same few letters throughout the page.
import { isControl } from './characters.ts';
import type { PrintedGlyph } from './glyphs.ts';
import { isReadable, ligatures } from './ligatures.ts';

export interface ActualText {
  readonly text: string;
  /** The indices of its first glyph and of the one after its last. */
  readonly from: number;
  readonly to: number;
}

/** A letter with two accents, or the parts of a ligature. */
const maxGlyphs = 3;
/** Ems; the narrowest letters are wider. */
const minLetterWidth = 0.15;

/** Returns the glyphs with each usable span as one glyph, and without control characters. */
export function withActualTexts(glyphs: PrintedGlyph[], spans: readonly ActualText[]): PrintedGlyph[] {
  if (spans.length === 0) return glyphs;
  const usable = spans
    .filter(({ from, to }) => to > from && to - from <= maxGlyphs)
    .map(({ text, from, to }) => ({ text: text.normalize('NFC'), parts: glyphs.slice(from, to) }))
    .filter(({ text, parts }) => isReadable(text) && isCluster(parts, text) && isInDoubt(parts, text));
  const replacements = new Map<PrintedGlyph, PrintedGlyph[]>();
  for (const same of Map.groupBy(usable, ({ parts }) => parts.map(({ id }) => id).join()).values()) {
    if (new Set(same.map(({ text }) => text)).size > 1) continue;
    for (const { text, parts } of same) {
      const end = Math.max(...parts.map((part) => part.end));
      for (const [i, part] of parts.entries())
        replacements.set(part, i === 0 ? [{ ...part, text, end, suspect: undefined }] : []);
    }
  }
  return glyphs.flatMap((glyph) => replacements.get(glyph) ?? (isControl(glyph.text) ? [] : glyph));
}

/** Whether the glyphs are painted alike at one place, and are wide enough to show the text. */
function isCluster(parts: readonly PrintedGlyph[], text: string): boolean {
  const [first] = parts;
  if (first === undefined) return false;
  const { colour, invisible, em, across } = first.run;
  const isAlike = ({ run, start }: PrintedGlyph): boolean =>
    run.colour === colour &&
    run.invisible === invisible &&
    run.em === em &&
    Math.hypot(start - first.start, run.across - across) < 2 * em;
  const width = Math.max(...parts.map(({ end }) => end)) - first.start;
  return parts.every(isAlike) && width >= minLetterWidth * em * text.length;
}

/** A font may also give a ligature or an accent a letter that looks sound. */
function isInDoubt(parts: readonly PrintedGlyph[], text: string): boolean {
  const own = parts.map((part) => part.text).join('');
  if (parts.some(({ suspect, run }) => suspect || run.unmapped) || !isReadable(own)) return true;
  if (parts.length === 1) return ligatures.includes(text.normalize('NFKC'));
  return text.length === 1 && text.normalize('NFD').length === parts.length && text.normalize('NFD')[0] === own[0];
}
