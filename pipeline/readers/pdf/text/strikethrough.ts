// Tags the glyphs that a line is drawn through, by the page itself or by a strike-out annotation.
import type { Rule } from '#schemas/pages.ts';
import { strikes as t } from '../thresholds.ts';
import { centreOf, type GlyphsNear, type PrintedGlyph, type Run } from './glyphs.ts';

/** Tags single glyphs, since tracked changes print the new figure directly after the old one. */
export function tagStruck(rows: readonly (readonly PrintedGlyph[])[], rules: readonly Rule[], near: GlyphsNear): void {
  if (rules.length === 0) return;
  const runs = rows.flatMap((row) => row[0]?.run ?? []);
  for (const rule of rules) {
    const run = runs.find((candidate) => isAtMidHeight(rule, candidate));
    if (run) for (const glyph of struckBy(rule, run, near)) glyph.role = 'struck';
  }
}

function isAtMidHeight({ x1, y1, y2, width }: Rule, { along, across, em, invisible }: Run): boolean {
  if (invisible || em > t.largestPt || along[y1 === y2 ? 1 : 0] !== 0 || width > t.thickest * em) return false;
  const height = (across - (y1 * along[0] - x1 * along[1])) / em;
  return height >= t.height[0] && height <= t.height[1];
}

function struckBy(rule: Rule, { along, across }: Run, near: GlyphsNear): PrintedGlyph[] {
  const ends = [rule.x1 * along[0] + rule.y1 * along[1], rule.x2 * along[0] + rule.y2 * along[1]];
  const [from, to] = [Math.min(...ends), Math.max(...ends)];
  const crossed = near(along, across, from, to)
    .filter((glyph) => centreOf(glyph) > from && centreOf(glyph) < to && isAtMidHeight(rule, glyph.run))
    .sort((a, b) => a.start - b.start);
  const [first, last] = [crossed[0], crossed.at(-1)];
  if (!first || !last || Math.max(first.start - from, to - last.end) > t.overhang * first.em) return [];
  return crossed.reduce((sum, { start, end }) => sum + end - start, 0) >= t.covered * (to - from) ? crossed : [];
}
