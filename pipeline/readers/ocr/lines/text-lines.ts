// Finds the lines of print or type on a deskewed page without reading them, by chaining blobs of the size of letters.
import type { PixelBounds } from '../engine/hocr.ts';
import { type Blob, boundsAround } from '../preprocess/blobs.ts';
import { chaining as t } from './thresholds.ts';

/** A line of ink, or the part of one between two wide gaps. Lengths are in pixels. */
export interface TextLine {
  /** From left to right. */
  readonly letters: readonly Blob[];
  readonly bounds: PixelBounds;
  /** At the left and at the right end. */
  readonly baseline: readonly [number, number];
  /** The median height of its letters. */
  readonly size: number;
  /** Where the next word begins, if that has been read already. */
  readonly nextWord?: number;
}

interface Chain {
  readonly letters: Blob[];
  right: number;
  /** The median top and bottom of the most recent letters. */
  top: number;
  bottom: number;
}

/** The blobs that have the size of letters. `resolution` is in dpi. */
export function lettersAmong(blobs: readonly Blob[], resolution: number): Blob[] {
  return blobs.filter(
    ({ left, top, right, bottom }) =>
      bottom - top >= t.letter.min * resolution &&
      bottom - top <= t.letter.max * resolution &&
      right - left < t.widestBlob * resolution,
  );
}

/** From top to bottom. A letter without neighbours is a line of its own. */
export function textLinesOf(letters: readonly Blob[]): TextLine[] {
  if (letters.length > t.maxLetters) return [];
  const chains: Chain[] = [];
  let open: Chain[] = [];
  for (const letter of letters.toSorted((one, other) => one.left - other.left)) {
    open = open.filter(({ right, top, bottom }) => letter.left - right <= t.far.gap * (bottom - top));
    const chain = bestChain(letter, open);
    if (chain) extend(chain, letter);
    else {
      const started = { letters: [letter], right: letter.right, top: letter.top, bottom: letter.bottom };
      chains.push(started);
      open.push(started);
    }
  }
  return chains.map((chain) => lineOf(chain.letters)).sort((one, other) => one.baseline[0] - other.baseline[0]);
}

/** Of the chains that fit, the longest: a speck or a piece of a broken letter must not take the line over. */
function bestChain(letter: Blob, open: readonly Chain[]): Chain | undefined {
  let best: Chain | undefined;
  for (const chain of open) {
    const shared = Math.min(letter.bottom, chain.bottom) - Math.max(letter.top, chain.top);
    if (shared <= 0) continue;
    const [own, theirs] = [letter.bottom - letter.top, chain.bottom - chain.top];
    const fits = ({ gap, level }: typeof t.near | typeof t.far): boolean =>
      letter.left - chain.right <= gap * Math.min(own, theirs) && shared >= level * Math.min(own, theirs);
    if ((fits(t.near) || fits(t.far)) && chain.letters.length > (best?.letters.length ?? 0)) best = chain;
  }
  return best;
}

function extend(chain: Chain, letter: Blob): void {
  chain.letters.push(letter);
  const recent = chain.letters.slice(-t.recent);
  chain.right = Math.max(chain.right, letter.right);
  chain.top = median(recent.map(({ top }) => top));
  chain.bottom = median(recent.map(({ bottom }) => bottom));
}

/** The baseline runs through the median feet of the first and the last third, which descenders do not move. */
function lineOf(letters: readonly Blob[]): TextLine {
  const bounds = boundsAround(letters);
  const third = Math.ceil(letters.length / 3);
  const [first, last] = [footOf(letters.slice(0, third)), footOf(letters.slice(-third))];
  const slope = letters.length < t.slopeLetters ? 0 : (last.y - first.y) / Math.max(1, last.x - first.x);
  const start = median(letters.map(({ left, right, bottom }) => bottom - slope * ((left + right) / 2 - bounds[0])));
  return {
    letters,
    bounds,
    baseline: [start, start + slope * (bounds[2] - bounds[0])],
    size: median(letters.map(({ top, bottom }) => bottom - top)),
  };
}

function footOf(letters: readonly Blob[]): { x: number; y: number } {
  return {
    x: median(letters.map(({ left, right }) => (left + right) / 2)),
    y: median(letters.map(({ bottom }) => bottom)),
  };
}

/** The same line between other ends. */
export function extended(line: TextLine, left: number, right: number): TextLine {
  const bounds = [left, line.bounds[1], right, line.bounds[3]] as const;
  return { ...line, bounds, baseline: [baselineAt(line, left), baselineAt(line, right)] };
}

/** The height of a line's baseline in any column. */
export function baselineAt({ bounds, baseline }: Pick<TextLine, 'bounds' | 'baseline'>, x: number): number {
  return baseline[0] + ((baseline[1] - baseline[0]) * (x - bounds[0])) / Math.max(1, bounds[2] - bounds[0]);
}

export function quantile(values: readonly number[], share: number): number {
  return values.toSorted((one, other) => one - other)[Math.floor(share * values.length)] ?? 0;
}

/** Of an even number of values, the lower of the middle two. */
function median(values: readonly number[]): number {
  return values.toSorted((one, other) => one - other)[(values.length - 1) >> 1] ?? 0;
}
