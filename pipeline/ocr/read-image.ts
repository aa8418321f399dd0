// Preprocesses a page image and runs the OCR passes on it.

import type { OcrLanguage } from '../config/ocr-languages.ts';
import type { Engine } from './engine/engine.ts';
import type { HocrLine, HocrWord, PixelBounds } from './engine/hocr.ts';
import { isHandwriting } from './inspect/handwriting.ts';
import { withBullets } from './postprocess/bullets.ts';
import { faintLines } from './postprocess/faint-text.ts';
import { withMissedText } from './postprocess/missed-text.ts';
import { withoutFootnoteMarks } from './postprocess/superscripts.ts';
import { voted } from './postprocess/voting.ts';
import { readWatermark } from './postprocess/watermark.ts';
import { tightenBounds } from './postprocess/word-bounds.ts';
import { normaliseBackground } from './preprocess/background.ts';
import { type Blob, blobsOf } from './preprocess/blobs.ts';
import { dewarped, straightLine, type Warp } from './preprocess/dewarp.ts';
import { cropped, deskewed, type GreyImage, type QuarterTurn, turned } from './preprocess/grey-image.ts';
import { type Ink, inkOf } from './preprocess/ink.ts';
import { hasInvertedText } from './preprocess/inverted-text.ts';
import { type Leader, leadersOf, withoutLeaders } from './preprocess/leaders.ts';
import {
  confidenceOf,
  detectRotation,
  isSideways,
  mayBeUpsideDown,
  type Reading,
  slopesOf,
} from './preprocess/orientation.ts';
import { restored } from './preprocess/restore.ts';
import { removeShading } from './preprocess/shading.ts';
import { deskewedSpread } from './preprocess/spread-skew.ts';
import { type PlacedImage, resolutionOf, scaledInPlace, turnedWithPage } from './render/placed-image.ts';
import { restoring } from './restore-thresholds.ts';
import { leaders as leaderThresholds, rendering } from './thresholds.ts';

/** A row of dots with the number it leads to. */
export interface ReadLeader extends Leader {
  readonly number: readonly HocrWord[];
}

export interface PageReading {
  /** As it was read: upright, straight and on white paper. */
  readonly placed: PlacedImage;
  /** The same page before its ink was evened out, for a second engine. Redactions are erased. */
  readonly grey: GreyImage;
  readonly ink: Ink;
  readonly lines: readonly HocrLine[];
  readonly leaders: readonly ReadLeader[];
  readonly watermark: readonly HocrWord[];
  readonly turn: QuarterTurn;
  /** Degrees. */
  readonly skew: number;
  /** Set if curved lines were straightened. Word boxes must then be moved back to where the page shows them. */
  readonly warp?: Warp | null;
  /** Set if OCR was unsure of the page. */
  readonly handwritten?: boolean;
}

/** `straight` is the image that was read, with its leaders. */
type FirstReading = PageReading & { readonly straight: GreyImage };

/** Each step is here because it was measured to help; `bench/ocr.ts` measures them all. */
export async function readImage(
  asDrawn: PlacedImage,
  engine: Engine,
  languages: readonly OcrLanguage[],
): Promise<PageReading> {
  const clean = cleaned(asDrawn);
  const first = await readOriented(clean, { engine, resolution: resolutionOf(clean), languages });
  return confidenceOf(first.lines) < restoring.doubtful ? readAgain(first, engine, languages) : first;
}

/** Reads the page twice more if it has faults that can be removed, and lets the three readings vote. */
async function readAgain(first: FirstReading, engine: Engine, languages: readonly OcrLanguage[]): Promise<PageReading> {
  const resolution = resolutionOf(first.placed);
  const blobs = blobsOf(first.ink);
  const confidence = confidenceOf(first.lines);
  const handwritten = isHandwriting(blobs, resolution, confidence);
  const images = handwritten || confidence < restoring.hopeless ? null : restored(first.straight, blobs, resolution);
  if (images === null) return { ...first, handwritten };
  const { sharp, soft, warp } = images;
  const second = await readStraight({ ...first.placed, image: sharp }, { engine, resolution, languages });
  const third = await engine.read(withoutLeaders(soft, second.leaders), resolution, languages);
  const others = [third, first.lines.map((line) => (warp ? straightLine(line, warp) : line))];
  const lines = voted(second.lines, others);
  const isBetter = sureLetters(lines) > sureLetters(first.lines);
  const grey = warp ? dewarped(first.grey, warp) : first.grey;
  return isBetter ? { ...first, ...second, grey, lines, warp, handwritten } : { ...first, handwritten };
}

/** Unlike the mean confidence, this falls if text is lost. */
function sureLetters(lines: readonly HocrLine[]): number {
  return lines
    .flatMap(({ words }) => words)
    .reduce((sum, { text, confidence }) => sum + confidence * text.replaceAll(/[^\p{L}\p{N}]/gu, '').length, 0);
}

async function readOriented(clean: PlacedImage, reading: Reading): Promise<FirstReading> {
  const slopes = slopesOf(clean.image, reading.resolution);
  if (isSideways(slopes)) {
    const turn = (await detectRotation(turned(clean.image, 90), reading)) === 0 ? 90 : 270;
    return readUpright(turnedWithPage(clean, turn), turn, slopes.down.degrees, reading);
  }
  const first = await readUpright(clean, 0, slopes.across.degrees, reading);
  const upsideDown = mayBeUpsideDown(first.lines) && (await detectRotation(clean.image, reading)) === 180;
  return upsideDown ? readUpright(turnedWithPage(clean, 180), 180, slopes.across.degrees, reading) : first;
}

/** Enlarged if it is coarse, and on white paper. */
export function cleaned(asDrawn: PlacedImage): PlacedImage {
  const drawn = scaledInPlace(asDrawn, resolutionOf(asDrawn) < rendering.coarse ? rendering.enlarged : 1);
  return { ...drawn, image: normaliseBackground(drawn.image, resolutionOf(drawn)) };
}

/** `upright` lies on its page as it was rotated; its lines fall by `skew` degrees whichever way up they are. */
async function readUpright(
  upright: PlacedImage,
  turn: QuarterTurn,
  skew: number,
  { engine, languages }: Reading,
): Promise<FirstReading> {
  const resolution = resolutionOf(upright);
  const level =
    deskewedSpread(upright.image, resolution) ?? (skew === 0 ? upright.image : deskewed(upright.image, skew));
  const { image: straight, watermark } = removeShading(level, resolution);
  const reading = { engine, resolution, languages };
  return {
    ...(await readStraight({ ...upright, image: straight }, reading)),
    watermark: watermark ? await readWatermark(watermark, straight.width / watermark.width, reading) : [],
    straight,
    grey: level,
    turn,
    skew,
  };
}

async function readStraight(
  page: PlacedImage,
  reading: Reading,
): Promise<Pick<PageReading, 'placed' | 'ink' | 'lines' | 'leaders'>> {
  const { engine, resolution, languages } = reading;
  const straight = page.image;
  const ink = inkOf(straight);
  const blobs = blobsOf(ink);
  const leaders = leadersOf(blobs, resolution);
  const placed = { ...page, image: withoutLeaders(straight, leaders) };
  const invertedText = hasInvertedText(ink, blobs, resolution);
  const first = tightenBounds(await engine.read(placed.image, resolution, languages, { invertedText }), ink);
  const targets: HocrWord[][] = [];
  for (const { target } of leaders)
    targets.push(target === null ? [] : (await readAlone(straight, target, reading)).flatMap(({ words }) => words));
  const others = blobs.filter((blob) => !leaders.some(({ target }) => target !== null && touches(blob, target)));
  const read = await withMissedText(first, others, resolution, async (part) =>
    tightenBounds(await readAlone(straight, part, reading), ink),
  );
  const faintText = await faintLines(straight, ink, read, resolution, (image, part) => readAlone(image, part, reading));
  const unmarked = await withoutFootnoteMarks(read, blobs, (part) => readAlone(straight, part, reading));
  const lines = [...withBullets(unmarked, blobs, resolution), ...faintText];
  return {
    placed,
    ink,
    lines,
    leaders: leaders.map((leader, index) => ({ ...leader, number: targets[index] ?? [] })),
  };
}

function touches({ left, top, right, bottom }: Blob, [from, above, to, below]: PixelBounds): boolean {
  return left < to && right > from && top < below && bottom > above;
}

/** A small part of an image, read as one line. */
async function readAlone(
  image: GreyImage,
  part: PixelBounds,
  { engine, resolution, languages }: Reading,
): Promise<readonly HocrLine[]> {
  const cut = cropped(image, part, leaderThresholds.margin);
  const [shiftX, shiftY] = [part[0] - leaderThresholds.margin, part[1] - leaderThresholds.margin];
  const moved = ([left, top, right, bottom]: PixelBounds): PixelBounds => [
    left + shiftX,
    top + shiftY,
    right + shiftX,
    bottom + shiftY,
  ];
  const lines = await engine.read(cut, resolution, languages, { layout: 'line' });
  return lines.map(({ bounds, baseline, words }) => ({
    bounds: moved(bounds),
    baseline: [baseline[0] + shiftY, baseline[1] + shiftY],
    words: words.map((word) => ({ ...word, bounds: moved(word.bounds) })),
  }));
}
