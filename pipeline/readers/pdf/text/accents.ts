// Joins separately drawn accents to the letters under them: TeX prints `Å` as `˚` and `A`.
import { gaps } from '../thresholds.ts';
import { accented, isAccent } from './characters.ts';
import { centreOf, type GlyphsNear, type PrintedGlyph } from './glyphs.ts';

/** Changes the letters in place, and returns the glyphs without the joined accents. Painting order is irrelevant. */
export function joinAccents(glyphs: readonly PrintedGlyph[], near: GlyphsNear): PrintedGlyph[] {
  return glyphs.filter((glyph, i) => {
    if (!isAccent(glyph.text)) return true;
    const { run, start, end } = glyph;
    const next = glyphs[i + 1];
    const fits = (other: PrintedGlyph | undefined): boolean => other !== undefined && isOver(glyph, other);
    const letter = [glyphs[i - 1], next].find(fits) ?? near(run.along, run.across, start, end).find(fits);
    if (!letter) return true;
    letter.text = accented(letter.text, glyph.text) ?? letter.text;
    if (next === letter) letter.spaced ||= glyph.spaced;
    return false;
  });
}

function isOver(accent: PrintedGlyph, letter: PrintedGlyph): boolean {
  if (Math.abs(accent.run.across - letter.run.across) > gaps.accentRise * letter.em) return false;
  if (accent.run.invisible !== letter.run.invisible) return false;
  const shared = Math.min(accent.end, letter.end) - Math.max(accent.start, letter.start);
  const width = Math.min(accent.end - accent.start, letter.end - letter.start);
  // A combining diacritic has no width and is drawn to the left of its position.
  const x = centreOf(accent) - gaps.word * letter.em;
  const overlaps = width > 0 ? shared >= gaps.accentOverlap * width : x > letter.start && x < letter.end;
  return overlaps && /\p{L}/u.test(letter.text) && accented(letter.text, accent.text) !== null;
}
