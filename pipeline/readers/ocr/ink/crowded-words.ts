// Finds the words that were read but have no certain place in a sentence: an insertion, or a stamp over the text.
//
//             ikke
//    Det blev/godkendt.
import { boundsOf, type HocrLine, type PixelBounds, textOf } from '../engine/hocr.ts';
import { baselineAt, quantile } from '../lines/text-lines.ts';
import { capitalHeight } from './leftover.ts';
import { crowding as t } from './thresholds.ts';

/** The bounds of each reach to the line that it crowds. */
export function crowdedWords(all: readonly HocrLine[]): PixelBounds[] {
  const lines = all
    .filter(({ words }) => /[\p{L}\p{N}]{2}/u.test(textOf(words)))
    .map((line) => ({ line, bounds: boundsOf(line.words), capital: capitalHeight([line]) }));
  const neighbours = lines.map(({ line, bounds }) => {
    const x = (bounds[0] + bounds[2]) / 2;
    return lines
      .filter((other) => other.line !== line && other.bounds[0] < x && x < other.bounds[2])
      .map((other) => ({ ...other, drop: baselineAt(other.line, x) - baselineAt(line, x) }));
  });
  const spacings = neighbours.map((others) => Math.min(...others.map(({ drop }) => drop).filter((drop) => drop > 0)));
  const spacing = quantile(spacings.filter(Number.isFinite), 0.4);
  return lines.flatMap(({ line: { words }, bounds }, at): PixelBounds[] => {
    const mayBeInserted = words.length <= t.insertion.words && /^[\p{Ll}\d]/u.test(textOf(words));
    const host = neighbours[at]?.find(({ line, drop, capital, bounds: [left] }) => {
      if (line.words.length <= words.length || Math.abs(drop) < t.distance.min * capital) return false;
      const isInserted =
        mayBeInserted &&
        Math.abs(drop) < t.insertion.spacing * spacing &&
        bounds[0] > left + t.insertion.indent * capital;
      return isInserted || Math.abs(drop) < t.distance.max * capital;
    });
    return host ? [[bounds[0], bounds[1] + Math.min(0, host.drop), bounds[2], bounds[3] + Math.max(0, host.drop)]] : [];
  });
}
