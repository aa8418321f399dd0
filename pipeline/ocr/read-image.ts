// Preprocesses a page image, and reads it: a clean page as a whole, and a worn typescript line by line.

import type { OcrLanguage } from '../config/ocr-languages.ts';
import type { Engine } from './engine/engine.ts';
import type { HocrWord } from './engine/hocr.ts';
import { readWatermark } from './postprocess/watermark.ts';
import { normaliseBackground } from './preprocess/background.ts';
import { dewarped } from './preprocess/dewarp.ts';
import { deskewed, type GreyImage, type QuarterTurn, turned } from './preprocess/grey-image.ts';
import { withoutMarkers } from './preprocess/markers.ts';
import { detectRotation, isSideways, mayBeUpsideDown, type Reading, slopesOf } from './preprocess/orientation.ts';
import { removeShading } from './preprocess/shading.ts';
import { deskewedSpread, skewedHalves } from './preprocess/spread-skew.ts';
import { type LevelReading, readLevel } from './read-level.ts';
import { type PlacedImage, resolutionOf, scaledInPlace, turnedWithPage } from './render/placed-image.ts';
import { rendering } from './thresholds.ts';

export interface PageReading extends Omit<LevelReading, 'image'> {
  /** As it was read: upright, straight and on white paper. */
  readonly placed: PlacedImage;
  /** The same page before its ink was evened out, for a second engine. Redactions are erased. */
  readonly grey: GreyImage;
  /** Black where a marker may be meant to hide the text; null if there is no such place. */
  readonly doubtful: GreyImage | null;
  readonly watermark: readonly HocrWord[];
  readonly turn: QuarterTurn;
  /** Degrees. */
  readonly skew: number;
}

type CleanPage = PlacedImage & Pick<PageReading, 'doubtful'>;

/** Each step is here because it was measured to help; `bench/ocr.ts` measures them all. */
export async function readImage(
  asDrawn: PlacedImage,
  engine: Engine,
  languages: readonly OcrLanguage[],
): Promise<PageReading> {
  const clean = cleaned(asDrawn);
  const reading = { engine, resolution: resolutionOf(clean), languages };
  const slopes = slopesOf(clean.image, reading.resolution);
  if (isSideways(slopes)) {
    const turn = (await detectRotation(turned(clean.image, 90), reading)) === 0 ? 90 : 270;
    return readTurned(clean, turn, slopes.down.degrees, reading);
  }
  const first = await readTurned(clean, 0, slopes.across.degrees, reading);
  const upsideDown = mayBeUpsideDown(first.lines) && (await detectRotation(clean.image, reading)) === 180;
  return upsideDown ? readTurned(clean, 180, slopes.across.degrees, reading) : first;
}

/** Enlarged if it is coarse, without markers, and on white paper. */
export function cleaned(asDrawn: PlacedImage): CleanPage {
  const drawn = scaledInPlace(asDrawn, resolutionOf(asDrawn) < rendering.coarse ? rendering.enlarged : 1);
  const { image, doubtful } = withoutMarkers(drawn.image, resolutionOf(drawn));
  return { ...drawn, image: normaliseBackground(image, resolutionOf(drawn)), doubtful };
}

/** The lines of the page fall by `skew` degrees whichever way up they are. */
async function readTurned(
  { doubtful, ...page }: CleanPage,
  turn: QuarterTurn,
  skew: number,
  { engine, languages }: Reading,
): Promise<PageReading> {
  const upright = turnedWithPage(page, turn);
  const resolution = resolutionOf(upright);
  const reading = { engine, resolution, languages };
  const halves = skewedHalves(upright.image, resolution);
  const levelled = (image: GreyImage): GreyImage => {
    if (halves) return deskewedSpread(image, halves);
    return skew === 0 ? image : deskewed(image, skew);
  };
  const level = levelled(upright.image);
  const { image: unshaded, watermark } = removeShading(level, resolution);
  const { image, ...read } = await readLevel(unshaded, reading);
  const flat = (curved: GreyImage): GreyImage => (read.warp ? dewarped(curved, read.warp) : curved);
  return {
    ...read,
    placed: { ...upright, image },
    grey: flat(level),
    doubtful: doubtful && flat(levelled(turned(doubtful, turn))),
    watermark: watermark ? await readWatermark(watermark, level.width / watermark.width, reading) : [],
    turn,
    skew,
  };
}
