// Finds ink that is too faint. Correction tape leaves a trace of it that an engine can read, and a reader hardly sees.
import type { PixelBounds } from '../engine/hocr.ts';
import type { Print } from './print.ts';
import { tape as t, unreadPlaces } from './thresholds.ts';
import { partsOf } from './traces.ts';

/**
 * Also if only a stretch of it is faint, since an engine can join a covered word to its neighbour. A part without any
 * trace of ink counts only if `bareCounts`.
 */
export function isTaped({ page, contrast, height }: Print, bounds: PixelBounds, bareCounts: boolean): boolean {
  const parts = partsOf(page, bounds, t.part * Math.min(height, bounds[3] - bounds[1]));
  if (parts.every(({ most }) => isFaint(most, contrast))) return true;
  const faint = parts.map(({ most }) => (bareCounts || most >= unreadPlaces.trace.least) && isFaint(most, contrast));
  const isStretch = (at: number): boolean => faint.slice(at, at + t.stretch).filter(Boolean).length === t.stretch;
  return 2 * faint.filter(Boolean).length > faint.length || faint.some((_, at) => isStretch(at));
}

/** Whether most lines begin, or most lines end, beside their ink. So do those of a text layer that is out of place. */
export function reachesIntoMargin({ page, words, contrast, height }: Print): boolean {
  return [-1, 1].some((side) => {
    const outermost = words.filter(([left, top, , bottom]) => {
      const middle = (top + bottom) / 2;
      return !words.some(([from, above, , below]) => side * (from - left) > 0 && above < middle && below > middle);
    });
    const bare = outermost.filter((bounds) =>
      isFaint(partsOf(page, bounds, t.part * height).at(side < 0 ? 0 : -1)?.most ?? 0, contrast),
    );
    return 2 * bare.length > outermost.length;
  });
}

export function isFaint(contrast: number, usual: number): boolean {
  return contrast < t.contrast * usual;
}
