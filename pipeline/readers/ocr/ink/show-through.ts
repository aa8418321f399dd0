// Tells the words that show through from another page from those that a weak ribbon has typed on this one.
import type { HocrLine, PixelBounds } from '../engine/hocr.ts';
import { baselineAt, quantile } from '../lines/text-lines.ts';
import { cropped, type GreyImage, white } from '../preprocess/grey-image.ts';
import { erased } from '../preprocess/leaders.ts';
import { quantileOf } from '../preprocess/shaded-areas.ts';
import { crowding, secondReading, showThrough as t } from './thresholds.ts';

type Line = Pick<HocrLine, 'bounds' | 'baseline'>;
/** A word that has been read, or a run of ink that has not. */
type Piece = Pick<HocrLine, 'bounds'>;

export interface PaleInk {
  readonly pale: ReadonlySet<Piece>;
  /** The part of it that is on another page. */
  readonly foreign: ReadonlySet<Piece>;
  /** The lines of that part that could also be on this one. */
  readonly uncertain: readonly Piece[];
}

interface Tone {
  /** Of 255: how much darker it is than the paper. */
  readonly depth: number;
  /** The share of that by which neighbouring pixels differ at its edges. Paper blurs what lies behind it. */
  readonly sharpness: number;
}

interface Measured extends Tone {
  readonly piece: Piece;
  readonly line: Line;
}

const medianOf = (all: readonly Tone[], key: keyof Tone): number =>
  quantile(
    all.map((tone) => tone[key]),
    0.5,
  );
const lengthOf = (all: readonly Measured[]): number =>
  all.reduce((sum, { piece: { bounds } }) => sum + bounds[2] - bounds[0], 0);
const byLine = (all: readonly Measured[]): [Line, Measured[]][] => [...Map.groupBy(all, ({ line }) => line)];

export function paleInkOf(
  page: GreyImage,
  read: readonly HocrLine[],
  unread: readonly Line[],
  capital: number,
): PaleInk {
  const measured = (piece: Piece, line: Line, image = page): Measured => ({
    piece,
    line,
    ...toneOf(image, piece.bounds),
  });
  const words = read.flatMap((line) => line.words.map((word) => measured(word, line)));
  const limit =
    t.pale *
    quantile(
      words.map(({ depth }) => depth),
      t.usualInk,
    );
  const dark = byLine(words).flatMap(([, own]) => (medianOf(own, 'depth') >= limit ? own : []));
  const rest = erased(page, unread.length > 0 ? dark.map(({ piece }) => piece.bounds) : []);
  const pale = [...words, ...unread.map((line) => measured(line, line, rest))].filter(({ depth }) => depth < limit);
  const piecesOf = (all: readonly Measured[]): Set<Piece> => new Set(all.map(({ piece }) => piece));
  const foreign = foreignInk(pale, dark, capital);
  const uncertain = byLine(foreign).filter(
    ([line, ink]) =>
      lengthOf(ink) >= t.overlap * capital &&
      medianOf(ink, 'sharpness') >= t.doubt.sharpness * medianOf(dark, 'sharpness') &&
      medianOf(ink, 'depth') >= t.doubt.depth * medianOf(dark, 'depth') &&
      !dark.some((other) => runsInto(line, line, other.line, capital)),
  );
  return { pale: piecesOf(pale), foreign: piecesOf(foreign), uncertain: uncertain.map(([line]) => line) };
}

/**
 * Another page shows through if pale ink runs into dark lines, or if much of it is very faint and blurred. Pale ink then
 * belongs to this page only if it is sharp. If that of the other page is sharp too, their margins tell them apart.
 */
function foreignInk(pale: readonly Measured[], dark: readonly Measured[], capital: number): Measured[] {
  const lines = byLine(dark).map(([line]) => line);
  const [depth, sharpness] = [medianOf(dark, 'depth'), medianOf(dark, 'sharpness')];
  const colliding = pale.filter(({ piece, line }) => lines.some((other) => runsInto(piece, line, other, capital)));
  const faint = pale.filter(
    (each) => each.depth < t.faint.depth * depth && each.sharpness < t.faint.sharpness * sharpness,
  );
  if (lengthOf(colliding) < t.overlap * capital && lengthOf(faint) < t.faint.length * capital) return [];
  const isBlurred = (all: readonly Measured[]): boolean => medianOf(all, 'sharpness') < t.sharp * sharpness;
  const sharesMargin = ({ bounds }: Line, others: readonly Measured[]): boolean =>
    others.some(({ line }) => Math.abs(line.bounds[0] - bounds[0]) < t.margin * capital);
  const isOwn = (line: Line, ink: readonly Measured[]): boolean =>
    lines.some((other) => continues(line, other, capital)) ||
    (sharesMargin(line, dark) && !sharesMargin(line, colliding)) ||
    (isBlurred(colliding) && lengthOf(ink) >= t.overlap * capital);
  return byLine(pale).flatMap(([line, ink]) => (isBlurred(ink) || !isOwn(line, ink) ? ink : []));
}

/** Measured in several places, since dark ink may cross it. */
function toneOf(page: GreyImage, bounds: PixelBounds): Tone {
  const [left = 0, top = 0, right = 0, bottom = 0] = bounds.map(Math.round);
  const count = Math.max(1, Math.round((right - left) / Math.max(1, 2 * (bottom - top))));
  const edge = (at: number): number => left + Math.round((at * Math.max(0, right - left)) / count);
  const tones = Array.from({ length: count }, (_, at): Tone => {
    const { pixels } = cropped(page, [edge(at), top, edge(at + 1), Math.max(top, bottom)], 0);
    const depth = white - quantileOf(pixels, secondReading.black);
    const width = edge(at + 1) - edge(at);
    const steps = pixels.map((grey, x) => (x % width === 0 ? 0 : Math.abs(grey - (pixels[x - 1] ?? grey))));
    return { depth, sharpness: quantileOf(steps, 1 - secondReading.black) / Math.max(1, depth) };
  });
  return tones.sort((one, other) => one.depth - other.depth)[count >> 1] ?? { depth: 0, sharpness: 0 };
}

function runsInto({ bounds }: Piece, line: Line, other: Line, capital: number): boolean {
  const gap = Math.max(bounds[0] - other.bounds[2], other.bounds[0] - bounds[2]) / capital;
  const distance = Math.abs(baselineAt(other, bounds[0]) - baselineAt(line, bounds[0])) / capital;
  return gap < t.beside && distance > crowding.distance.min && distance < t.reach;
}

function continues({ bounds, baseline }: Line, other: Line, capital: number): boolean {
  const gap = Math.max(bounds[0] - other.bounds[2], other.bounds[0] - bounds[2]) / capital;
  return gap < t.beside && Math.abs(baselineAt(other, bounds[0]) - baseline[0]) < t.level * capital;
}
