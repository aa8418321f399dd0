// Reads an upright, deskewed page with Tesseract: a clean one as a whole, and a worn typescript line by line.

import type { HocrLine, HocrWord, PixelBounds } from './engine/hocr.ts';
import { isHandwriting } from './inspect/handwriting.ts';
import { unreadLines } from './lines/coverage.ts';
import { lineReader } from './lines/line-reader.ts';
import { isPrint, pageLinesOf } from './lines/page-lines.ts';
import { readLines } from './lines/read-lines.ts';
import type { TextLine } from './lines/text-lines.ts';
import { withBullets } from './postprocess/bullets.ts';
import { withoutStrayMarks } from './postprocess/stray-marks.ts';
import { withoutFootnoteMarks } from './postprocess/superscripts.ts';
import { sureLetters } from './postprocess/voting.ts';
import { tightenBounds } from './postprocess/word-bounds.ts';
import { type Blob, blobsOf } from './preprocess/blobs.ts';
import { dewarped, type Warp } from './preprocess/dewarp.ts';
import { cropped, type GreyImage } from './preprocess/grey-image.ts';
import { type Ink, inkOf, thresholdOf, upTo } from './preprocess/ink.ts';
import { hasInvertedText } from './preprocess/inverted-text.ts';
import { type Leader, leadersOf, withoutLeaders } from './preprocess/leaders.ts';
import { confidenceOf, type Reading } from './preprocess/orientation.ts';
import { type Restored, restored } from './preprocess/restore.ts';
import { withoutUnderlines } from './preprocess/underlines.ts';
import { blurred } from './preprocess/uneven-ink.ts';
import { restoring as t } from './restore-thresholds.ts';
import { leaders as leaderThresholds } from './thresholds.ts';

/** A row of dots with the number it leads to. */
export interface ReadLeader extends Leader {
  readonly number: readonly HocrWord[];
}

export interface LevelReading {
  /** The image that was read, without its leaders. */
  readonly image: GreyImage;
  /** The same with all its greys, in which pale ink is looked for. */
  readonly flat: GreyImage;
  readonly ink: Ink;
  readonly lines: readonly HocrLine[];
  readonly leaders: readonly ReadLeader[];
  /** Set if curved lines were straightened. Word boxes must then be moved back to where the page shows them. */
  readonly warp?: Warp | null;
  /** Set if OCR was unsure of the page. */
  readonly handwritten?: boolean;
  /** Set by an engine that needs no languages, and detects them in what it has read. */
  readonly languages?: Reading['languages'];
  /** Set by an engine whose `lines` lack those that would show the page to be upside down. */
  readonly isUnsure?: boolean;
  /** Set by an engine that cannot read the script of the page: the models that should. */
  readonly needsTesseract?: Reading['languages'];
}

interface ReadingByLine extends LevelReading {
  /** The lines of ink, whether or not they were read. */
  readonly inkLines: readonly TextLine[];
}

/** An image with its dark pixels and their connected pieces. */
interface Binarised {
  readonly image: GreyImage;
  readonly ink: Ink;
  readonly blobs: readonly Blob[];
}

export async function readLevel(image: GreyImage, reading: Reading): Promise<LevelReading> {
  const page = binarised(image);
  const plain = withoutUnderlines(image, page.ink, page.blobs, reading.resolution);
  if (plain === image) return readPlain(page, reading);
  const read = await readPlain(binarised(plain), reading);
  // Underlines mark headings, so they are still listed among the page's rules.
  return { ...read, ink: read.warp ? inkOf(dewarped(image, read.warp)) : page.ink };
}

export function binarised(image: GreyImage): Binarised {
  const ink = inkOf(image);
  return { image, ink, blobs: blobsOf(ink) };
}

async function readPlain(page: Binarised, reading: Reading): Promise<LevelReading> {
  const worn = isHandwriting(page.blobs, reading.resolution, 0)
    ? null
    : restored(page.image, page.blobs, reading.resolution);
  const byLine = worn && (await readWorn(worn, reading));
  if (byLine && isMostlyRead(byLine)) return byLine;
  const whole = await readWhole(page, reading);
  const sureIn = ({ lines }: LevelReading): number => sureLetters(lines.flatMap(({ words }) => words));
  return byLine && !whole.handwritten && sureIn(byLine) > sureIn(whole) ? byLine : whole;
}

function isMostlyRead({ inkLines, lines }: ReadingByLine): boolean {
  return unreadLines(inkLines, lines).length < t.unreadShare * inkLines.filter(isPrint).length;
}

/** Tesseract's layout analysis scrambles worn type. */
async function readWorn({ flat, sharp, warp }: Restored, reading: Reading): Promise<ReadingByLine> {
  const { resolution } = reading;
  // Blurring joins the pieces of a broken letter.
  const soft = binarised(blurred(sharp, 1));
  const { ink } = soft;
  // It also joins letters with their underline.
  const plain = withoutUnderlines(soft.image, ink, soft.blobs, resolution);
  const blobs = plain === soft.image ? soft.blobs : blobsOf(upTo(thresholdOf(soft.image), plain));
  const { image, leaders, others } = await readLeaders({ image: sharp, ink, blobs }, reading);
  const found = pageLinesOf(others, resolution);
  const second = withoutLeaders(flat, leaders);
  const read = lineReader({ first: image, second }, found, reading);
  const lines = withoutStrayMarks(tightenBounds(await readLines(null, found, read), ink));
  return {
    image,
    flat: second,
    ink,
    inkLines: found.own,
    lines: withBullets(lines, blobs, resolution),
    leaders,
    warp,
    handwritten: false,
  };
}

/** Reads the whole page at once, and then each line that this leaves unsure or unread. */
async function readWhole(page: Binarised, reading: Reading): Promise<LevelReading> {
  const { engine, resolution, languages } = reading;
  const { ink, blobs } = page;
  const { image, leaders, others } = await readLeaders(page, reading);
  const invertedText = hasInvertedText(ink, blobs, resolution);
  const first = tightenBounds(await engine.read(image, resolution, languages, { invertedText }), ink);
  const confidence = confidenceOf(first);
  const handwritten = isHandwriting(blobs, resolution, confidence);
  const found = pageLinesOf(others, resolution);
  const isHopeless = handwritten || (first.length >= t.hopeless.lines && confidence < t.hopeless.confidence);
  const read = lineReader({ first: image, second: image }, found, reading);
  const all = isHopeless ? first : tightenBounds(await readLines(first, found, read), ink);
  const unmarked = await withoutFootnoteMarks(all, blobs, (part) => readAlone(page.image, part, reading));
  const lines = withBullets(confidence < t.poor ? withoutStrayMarks(unmarked) : unmarked, blobs, resolution);
  return { image, flat: image, ink, lines, leaders, ...(confidence < t.doubtful && { handwritten }) };
}

/** Reads the number after each row of dots. Returns the image and the blobs without both. */
export async function readLeaders(
  { image, blobs }: Binarised,
  reading: Reading,
): Promise<{ image: GreyImage; leaders: ReadLeader[]; others: Blob[] }> {
  const leaders: ReadLeader[] = [];
  for (const leader of leadersOf(blobs, reading.resolution)) {
    const lines = leader.target === null ? [] : await readAlone(image, leader.target, reading);
    leaders.push({ ...leader, number: lines.flatMap(({ words }) => words) });
  }
  const others = blobs.filter((blob) => !leaders.some(({ target }) => target !== null && touches(blob, target)));
  return { image: withoutLeaders(image, leaders), leaders, others };
}

function touches({ left, top, right, bottom }: Blob, [from, above, to, below]: PixelBounds): boolean {
  return left < to && right > from && top < below && bottom > above;
}

/** A small part of an image, read as one line. */
export async function readAlone(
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
