// Recognises the stroke of a dark marker that is running dry. Its light streaks make it look like paper with heavy print.
import type { PixelBounds } from '../engine/hocr.ts';
import { cropped, type GreyImage, white } from '../preprocess/grey-image.ts';
import { darkest } from '../preprocess/morphology.ts';
import { quantileOf } from '../preprocess/shaded-areas.ts';
import { streaks as t } from './thresholds.ts';

/** `usualHeight` is that of the page's words, in pixels. */
export function isStreaked(page: GreyImage, bounds: PixelBounds, usualHeight: number): boolean {
  const [left, top, right, bottom] = bounds;
  // The lowercase letters of heavy print fill their own box.
  const height = Math.max(usualHeight, bottom - top);
  const limit = t.dark * paperAround(page, bounds, height);
  const width = Math.round(t.part * height);
  // The parts of a short word reach beyond it, to one side and to the other. It must be dark itself.
  const spare = right - left - width;
  if (spare < 0 && darkShare(cropped(page, bounds, 0), limit) < t.darkShare) return false;
  const steps = Math.max(1, Math.ceil(Math.abs(spare) / height));
  return Array.from({ length: steps + 1 }, (_, at) => left + Math.round((at * spare) / steps))
    .map((from) => cropped(page, [from, bottom - height, from + width, bottom], 0))
    .some((part) => darkShare(part, limit) >= t.darkShare && (hasFilm(part, limit) || hasLines(part, limit)));
}

/** Whether a square is dark, but unlike an even marker, often interrupted. */
export function hasLightStreaks(page: GreyImage, bounds: PixelBounds): boolean {
  const square = cropped(page, bounds, 0);
  const { width, pixels } = square;
  const limit = t.dark * paperAround(page, bounds, width);
  const starts = (way: number): number =>
    pixels.filter((grey, at) => grey < limit && (pixels[at - way] ?? white) >= limit).length;
  return darkShare(square, limit) >= t.darkShare && Math.max(starts(1), starts(width)) >= t.crossings * width;
}

function paperAround(page: GreyImage, [left, top, right, bottom]: PixelBounds, height: number): number {
  const reach = Math.round(t.paper.reach * height);
  const around: PixelBounds = [
    Math.max(0, left - reach),
    Math.max(0, top - reach),
    Math.min(page.width, right + reach),
    Math.min(page.height, bottom + reach),
  ];
  return quantileOf(cropped(page, around, 0).pixels, t.paper.quantile);
}

function darkShare({ pixels }: GreyImage, limit: number): number {
  let dark = 0;
  for (let at = 0; at < pixels.length; at += 1) if ((pixels[at] ?? white) < limit) dark += 1;
  return dark / Math.max(1, pixels.length);
}

/** A marker that lets the letters through is a dark grey beside their black, whatever the shape of its streaks. */
function hasFilm(part: GreyImage, limit: number): boolean {
  const ink = quantileOf(part.pixels, t.film.ink) + (t.film.gap * limit) / t.dark;
  const nearby = darkest(part, Math.max(1, Math.round(t.film.edge * part.height))).pixels;
  const film = part.pixels.filter((grey, at) => grey < limit && (nearby[at] ?? 0) > ink);
  return film.length >= t.film.share * part.pixels.length;
}

/**
 * Streaks as black as the letters run straight through them. Steep ones cannot be told from their stems. Rules, and a
 * banner with light letters, have dark lines only above and below them.
 */
function hasLines(part: GreyImage, limit: number): boolean {
  const bySlope = t.lines.slopes
    .flatMap((slope) => (slope === 0 ? [0] : [slope, -slope]))
    .map((slope) => darkSharesAlong(part, limit, slope));
  const shareOf = (lines: readonly boolean[]): number => lines.filter(Boolean).length / Math.max(1, lines.length);
  return t.patterns.some(({ filled, streaks }) => {
    const [best = []] = bySlope
      .map((shares) => shares.map((share) => share >= filled))
      .sort((one, other) => shareOf(other) - shareOf(one));
    return shareOf(best) >= t.lines.share && best.filter((isDark, at) => isDark && !best[at - 1]).length >= streaks;
  });
}

/** For each line of this slope that crosses the part from side to side or from top to bottom, its dark share. */
function darkSharesAlong({ width, height, pixels }: GreyImage, limit: number, slope: number): number[] {
  const spread = Math.max(height, Math.abs(slope) * width - height);
  return Array.from({ length: Math.floor(spread) }, (_, line) => {
    const middle = line + (height - spread) / 2;
    let [length, filled] = [0, 0];
    for (let x = 0; x < width; x += 1) {
      const y = Math.round(middle + slope * (x - width / 2));
      if (y < 0 || y >= height) continue;
      length += 1;
      if ((pixels[y * width + x] ?? white) < limit) filled += 1;
    }
    return filled / Math.max(1, length);
  });
}
