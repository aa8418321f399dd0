// Turns and levels a page image, has one engine read it, and accounts for the ink that it leaves.

import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import type { Engine } from './engine/engine.ts';
import type { HocrWord } from './engine/hocr.ts';
import { type Account, accountForInk } from './ink/accounting.ts';
import { withoutSpecks } from './postprocess/stray-marks.ts';
import { readWatermark } from './postprocess/watermark.ts';
import { normaliseBackground } from './preprocess/background.ts';
import { dewarped } from './preprocess/dewarp.ts';
import { facingStripsOf, readStrip } from './preprocess/facing-strip.ts';
import { deskewed, type GreyImage, type QuarterTurn, turned } from './preprocess/grey-image.ts';
import { erased } from './preprocess/leaders.ts';
import { markedIn, type Unmarked } from './preprocess/marker-removal.ts';
import { isUnder, withoutMarkers } from './preprocess/markers.ts';
import { positive } from './preprocess/negative.ts';
import { detectRotation, isSideways, mayBeUpsideDown, type Reading, slopesOf } from './preprocess/orientation.ts';
import { deskewedSpread, skewedHalves } from './preprocess/spread-skew.ts';
import { withoutWatermark } from './preprocess/watermark-removal.ts';
import { type LevelReading, readLevel } from './read-level.ts';
import { type PlacedImage, resolutionOf, scaledInPlace, turnedWithPage } from './render/placed-image.ts';
import { rendering } from './thresholds.ts';

/** An upright and level page. What is blacked out has been erased from both images. */
export interface LevelPage {
  /** On white paper, and without highlighter. */
  readonly clean: GreyImage;
  /** As it was scanned, if the reader asks for that. */
  readonly grey: GreyImage;
}

/** An engine, and the steps that it needs. */
export interface PageReader {
  readonly engine: Engine;
  readonly readsGrey?: boolean;
  read(page: LevelPage, reading: Reading): Promise<LevelReading>;
}

export const tesseractReader = (engine: Engine): PageReader => ({
  engine,
  read: ({ clean }, reading) => readLevel(clean, reading),
});

interface FirstReading extends Omit<LevelReading, 'image'> {
  /** As it was read: upright, straight and on white paper. */
  readonly placed: PlacedImage;
  /** Upright and level, but not cleaned or straightened. */
  readonly scan: PlacedImage;
  /** Black where a marker may be meant to hide the text; null if there is no such place. */
  readonly doubtful: GreyImage | null;
  /** Words that are no part of the page's text, but that a mask must find: a watermark, or a strip of the facing page. */
  readonly watermark: readonly HocrWord[];
  readonly turn: QuarterTurn;
  /** Degrees. */
  readonly skew: number;
}

export type PageReading = FirstReading & Account;

interface CleanPage extends PlacedImage, Unmarked {
  /** Before it was cleaned. */
  readonly scan: GreyImage;
}

/** Each step is here because it was measured to help; `bench/ocr.ts` measures them all. */
export async function readImage(
  asDrawn: PlacedImage,
  reader: PageReader,
  languages: readonly OcrLanguage[],
): Promise<PageReading> {
  const clean = cleaned(asDrawn);
  const reading = { engine: reader.engine, resolution: resolutionOf(clean), languages };
  const first = await readUpright(clean, reader, reading);
  const lines = withoutSpecks(first.lines);
  if (first.handwritten || first.needsTesseract) return { ...first, lines, unreadLines: [], unreadWords: [] };
  return {
    ...first,
    ...(await accountForInk(first.flat, lines, { ...reading, languages: first.languages ?? languages })),
  };
}

/** Enlarged if it is coarse, without markers, and on white paper. */
export function cleaned(asDrawn: PlacedImage): CleanPage {
  const drawn = scaledInPlace(asDrawn, resolutionOf(asDrawn) < rendering.coarse ? rendering.enlarged : 1);
  const resolution = resolutionOf(drawn);
  const scan = positive(drawn.image, resolution);
  const unmarked = withoutMarkers(scan, resolution);
  return { ...drawn, ...unmarked, scan, image: normaliseBackground(unmarked.image, resolution) };
}

async function readUpright(clean: CleanPage, reader: PageReader, reading: Reading): Promise<FirstReading> {
  const slopes = slopesOf(clean.image, reading.resolution);
  const readAcross = async (): Promise<FirstReading> => {
    const first = await readTurned(clean, 0, slopes.across.degrees, reader, reading);
    const upsideDown =
      (first.isUnsure ?? mayBeUpsideDown(first.lines)) && (await detectRotation(clean.image, reading)) === 180;
    return upsideDown ? readTurned(clean, 180, slopes.across.degrees, reader, reading) : first;
  };
  if (!isSideways(slopes)) return readAcross();
  const turn = (await detectRotation(turned(clean.image, 90), reading)) === 0 ? 90 : 270;
  const sideways = await readTurned(clean, turn, slopes.down.degrees, reader, reading);
  if (hasText(sideways)) return sideways;
  // The stems of a single line can be sharper than the line itself.
  const across = await readAcross();
  // Unread lines are only noticed, and read once more, where they lie level.
  return hasText(across) ? across : sideways;
}

function hasText({ handwritten, needsTesseract, lines }: FirstReading): boolean {
  return handwritten === true || needsTesseract !== undefined || withoutSpecks(lines).length > 0;
}

/** Returns a function that levels any image of the size of the upright page. */
export function levelling(upright: PlacedImage, skew: number): (image: GreyImage) => GreyImage {
  const halves = skewedHalves(upright.image, resolutionOf(upright));
  if (halves) return (image) => deskewedSpread(image, halves);
  return (image) => (skew === 0 ? image : deskewed(image, skew));
}

/** The lines of the page fall by `skew` degrees whichever way up they are. */
async function readTurned(
  page: CleanPage,
  turn: QuarterTurn,
  skew: number,
  reader: PageReader,
  { engine, languages }: Reading,
): Promise<FirstReading> {
  const upright = turnedWithPage(page, turn);
  const resolution = resolutionOf(upright);
  const reading = { engine, resolution, languages };
  const levelled = levelling(upright, skew);
  const strips = facingStripsOf(upright.image, resolution);
  const { image: clean, watermark } = withoutWatermark(levelled(erased(upright.image, strips)), resolution);
  const grey = reader.readsGrey && !watermark ? levelled(erased(turned(page.redacted, turn), strips)) : clean;
  const { image, ...read } = await reader.read({ clean, grey }, reading);
  const facing = await Array.fromAsync(strips, (strip) => readStrip(levelled(upright.image), strip, reading));
  const doubtful = page.dark && levelled(turned(markedIn(page.dark, reader.readsGrey ? 'redacted' : 'image'), turn));
  return {
    ...read,
    placed: { ...upright, image },
    scan: { ...upright, image: levelled(turned(page.scan, turn)) },
    doubtful: doubtful && read.warp ? dewarped(doubtful, read.warp) : doubtful,
    watermark: [
      ...facing.flat().filter(({ bounds }) => !doubtful || !isUnder(doubtful, bounds)),
      ...(watermark ? await readWatermark(watermark, clean.width / watermark.width, reading) : []),
    ],
    turn,
    skew,
  };
}
