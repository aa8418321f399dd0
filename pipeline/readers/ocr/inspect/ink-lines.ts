// Finds the lines of writing in an image without reading them: ink that is blurred along the lines forms a ridge on each.
import type { GreyImage } from '../preprocess/grey-image.ts';
import type { Ink } from '../preprocess/ink.ts';
import { darkest, lightest } from '../preprocess/morphology.ts';

/** Pixels of the image's longer side. Photographs state no reliable resolution, so lengths are measured by this. */
export const workingSide = 1_600;

type Path = [x: number, y: number][];

export interface InkLines {
  readonly width: number;
  readonly height: number;
  /** The usual distance from one line to the next. */
  readonly spacing: number;
  /** Points along the middle of each line, from left to right. A wide gap divides a line. */
  readonly lines: Path[];
}

/** Pixels: half the width of the thickest stroke, and the longest straight one. */
const stroke = { radius: 5, length: 60 } as const;
/** Ink is darker than its paper by `least`, and by a share of what the darker strokes are. That leaves out show-through. */
const contrast = { least: 0.12, share: 0.4, paper: 0.45 } as const;
/** Pixels. */
const spacings = { min: 12, usual: 36, max: 120, strip: 100 } as const;
/** In line spacings. */
const ridge = { cell: 0.25, blurAcross: 0.75, blurDown: 0.16, step: 0.2, band: 0.25, gap: 1.5 } as const;
/** The share of ink on a ridge: at least, and relative to the stronger ridges. */
const density = { least: 0.015, share: 0.2 } as const;

export function inkLines(image: GreyImage): InkLines {
  const ink = strokesOf(image);
  const spacing = spacingOf(ink);
  const cell = Math.round(ridge.cell * spacing);
  const columns = profilesOf(ink, cell);
  const band = Math.round(ridge.band * spacing);
  const lines = ridgesOf(blurred(columns, spacing), spacing).flatMap((path) => {
    const pieces: Path[] = [];
    for (const [column, y] of path) {
      if (sum(columns[column]?.subarray(Math.max(0, y - band), y + band)) < 4 * band * density.least) continue;
      const x = column * cell;
      if (x - (pieces.at(-1)?.at(-1)?.[0] ?? -Infinity) > ridge.gap * spacing) pieces.push([[x, y]]);
      pieces.at(-1)?.push([Math.min(ink.width, x + cell), y]);
    }
    return pieces.filter(({ length }) => length > 2);
  });
  return { width: ink.width, height: ink.height, spacing, lines };
}

const sum = (values: Float32Array | undefined): number => values?.reduce((all, value) => all + value, 0) ?? 0;

function quantile(values: Uint8Array | Float32Array, share: number): number {
  return values.toSorted()[Math.floor(share * values.length)] ?? 0;
}

/** Thin, dark marks on light paper, without ruled lines and the edges of the sheet. */
export function strokesOf(image: GreyImage): Ink {
  const { width, height } = image;
  const paper = darkest(lightest(image, stroke.radius), stroke.radius).pixels;
  const sampled = (values: Uint8Array): Uint8Array =>
    new Uint8Array(values.length / 7).map((_, at) => values[7 * at] ?? 0);
  const dark = contrast.paper * quantile(sampled(paper), 0.9);
  const depths = paper.map((grey, at) => (grey > dark ? Math.max(0, 255 * (1 - (image.pixels[at] ?? 0) / grey)) : 0));
  const least = 255 * contrast.least;
  const threshold = Math.max(
    least,
    contrast.share *
      quantile(
        sampled(depths).filter((depth) => depth > least),
        0.8,
      ),
  );
  const pixels = depths.map((depth) => (depth > threshold ? 1 : 0));
  const eraseRuns = (start: number, step: number, count: number): void => {
    for (let at = 0, run = 0; at <= count; at += 1)
      if (at < count && (depths[start + at * step] ?? 0) > threshold / 2) run += 1;
      else {
        if (run > stroke.length) for (; run > 0; run -= 1) pixels[start + (at - run) * step] = 0;
        run = 0;
      }
  };
  for (let y = 0; y < height; y += 1) eraseRuns(y * width, 1, width);
  for (let x = 0; x < width; x += 1) eraseRuns(x, width, height);
  return { width, height, pixels };
}

/** For each vertical strip, the share of ink in each row. */
function profilesOf({ width, height, pixels }: Ink, strip: number): Float32Array[] {
  return Array.from({ length: Math.ceil(width / strip) }, (_, column) =>
    new Float32Array(height).map((_, y) => {
      let count = 0;
      for (let x = column * strip; x < Math.min(width, (column + 1) * strip); x += 1)
        count += pixels[y * width + x] ?? 0;
      return count / strip;
    }),
  );
}

/** The first clear peak in the autocorrelation of the strips. */
function spacingOf(ink: Ink): number {
  const strips = profilesOf(ink, spacings.strip).map((strip) => smoothed(strip, 2));
  const scores = Array.from({ length: spacings.max }, (_, lag) =>
    strips.reduce((all, strip) => all + sum(strip.subarray(lag).map((value, y) => value * (strip[y] ?? 0))), 0),
  );
  const rises = scores.map((score, lag) =>
    lag >= spacings.min && isPeak(scores, lag, 3) ? score - Math.min(...scores.slice(lag >> 1, lag)) : 0,
  );
  const best = Math.max(...rises);
  return best > 0.02 * (scores[0] ?? 0) ? rises.findIndex((rise) => rise > best / 3) : spacings.usual;
}

function isPeak(values: ArrayLike<number>, at: number, reach: number): boolean {
  const value = values[at] ?? 0;
  for (let by = 1; by <= reach; by += 1)
    if ((values[at - by] ?? Infinity) >= value || (values[at + by] ?? Infinity) > value) return false;
  return true;
}

/** A moving average, applied twice. */
function smoothed(values: Float32Array, radius: number): Float32Array {
  const averaged = (row: Float32Array): Float32Array => {
    let total = sum(row.subarray(0, radius));
    return row.map((_, at) => {
      total += (row[at + radius] ?? 0) - (row[at - radius - 1] ?? 0);
      return total / (2 * radius + 1);
    });
  };
  return averaged(averaged(values));
}

function blurred(columns: readonly Float32Array[], spacing: number): Float32Array[] {
  const transposed = (rows: readonly Float32Array[]): Float32Array[] =>
    Array.from(rows[0] ?? [], (_, at) => new Float32Array(rows.map((row) => row[at] ?? 0)));
  const rows = transposed(columns).map((row) => smoothed(row, Math.round(ridge.blurAcross / ridge.cell)));
  return transposed(rows).map((column) => smoothed(column, Math.round(ridge.blurDown * spacing)));
}

/** Follows the peaks from column to column. The x of a point is its column. */
function ridgesOf(columns: readonly Float32Array[], spacing: number): Path[] {
  const peaks = columns.map((column) =>
    [...column.keys()].filter((y) => (column[y] ?? 0) > density.least && isPeak(column, y, spacing / 2)),
  );
  const strengths = new Float32Array(peaks.flatMap((own, x) => own.map((y) => columns[x]?.[y] ?? 0)));
  const least = density.share * quantile(strengths, 0.75);
  const paths: Path[] = [];
  for (const [x, own] of peaks.entries()) {
    const open = paths.filter((path) => x - (path.at(-1)?.[0] ?? 0) <= ridge.gap / ridge.cell);
    for (const y of own.filter((each) => (columns[x]?.[each] ?? 0) > least)) {
      const path = open.find((each) => Math.abs((each.at(-1)?.[1] ?? 0) - y) <= ridge.step * spacing);
      if (path) path.push([x, y]);
      else paths.push([[x, y]]);
    }
  }
  return paths;
}
