// Counts glyphs that map to the same character as another glyph of their font, a sign of a wrong mapping.
//
// A font contains each glyph once. If two glyphs of different width both map to `t`, one is probably an
// unmapped ligature such as `ti` or `tt`:
//
//     printed  till  rättelse          named  tll  rätelse
import type { Glyph } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import { twins as t } from '../thresholds.ts';
import type { FontFace } from './font-face.ts';

/** Occurrences of each glyph; pdf.js creates one object per glyph and font. */
export type GlyphCounts = Map<FontFace, Map<Glyph, number>>;

export function countGlyph(counts: GlyphCounts, face: FontFace, glyph: Glyph): void {
  let ofFace = counts.get(face);
  if (ofFace === undefined) {
    ofFace = new Map();
    counts.set(face, ofFace);
  }
  ofFace.set(glyph, (ofFace.get(glyph) ?? 0) + 1);
}

/** Lowercase only: spaces have many widths, and capitals and digits often come in two sizes. */
const lowercaseLetter = /^\p{Ll}$/u;

/** Counts occurrences of glyphs that share a character with a more frequent glyph of another width. */
export function twinGlyphs(counts: GlyphCounts): number {
  let twins = 0;
  for (const [face, ofFace] of counts) {
    const byLetter = Map.groupBy(ofFace, ([glyph]) => face.textOf(glyph).text);
    for (const [letter, shown] of byLetter) if (lowercaseLetter.test(letter)) twins += twinsAmong(shown);
  }
  return twins;
}

function twinsAmong(shown: readonly (readonly [Glyph, number])[]): number {
  const main = shown.reduce<readonly [Glyph, number] | null>(
    (max, each) => (max === null || each[1] > max[1] ? each : max),
    null,
  );
  if (main === null) return 0;
  const others = shown.filter(([{ width }]) => Math.abs(width - main[0].width) > t.width);
  return others.reduce((sum, [, count]) => sum + count, 0);
}
