// A page's picture into its lines: cleaned, turned upright, straightened, and read.

import type { Engine } from './engine/engine.ts';
import type { DotBounds, PrintedLine, ReadWord } from './engine/hocr.ts';
import type { OcrLanguage } from './languages.ts';
import { withBullets } from './postprocess/bullets.ts';
import { paleLines } from './postprocess/faint-text.ts';
import { withUnread } from './postprocess/missed-text.ts';
import { drawnIn } from './postprocess/word-bounds.ts';
import { onWhitePaper } from './preprocess/background.ts';
import { type Blob, blobsOf } from './preprocess/blobs.ts';
import { cutOut, type GreyImage, type QuarterTurn, straightened, turned } from './preprocess/grey-image.ts';
import { type Ink, inkOf } from './preprocess/ink.ts';
import { hasLightLetters } from './preprocess/inverted-text.ts';
import { type Leader, leadersOf, withoutLeaders } from './preprocess/leaders.ts';
import { liesSideways, mayStandOnHead, type Reading, slopesOf, wayUp } from './preprocess/orientation.ts';
import { type PlacedImage, resolutionOf, scaledInPlace, turnedWithPage } from './render/placed-image.ts';
import { leaders as leaderThresholds, pictures } from './thresholds.ts';

/** A row of dots with the number it leads to. */
export interface ReadLeader extends Leader {
  readonly number: readonly ReadWord[];
}

export interface PageReading {
  /** As it was read: upright, straight and on white paper. */
  readonly placed: PlacedImage;
  readonly ink: Ink;
  readonly lines: readonly PrintedLine[];
  readonly leaders: readonly ReadLeader[];
  readonly turn: QuarterTurn;
  /** Degrees. */
  readonly skew: number;
}

/** Each step is here because it was measured to help; `bench/recognition.ts` measures them all. */
export async function readPicture(
  asDrawn: PlacedImage,
  engine: Engine,
  languages: readonly OcrLanguage[],
): Promise<PageReading> {
  const drawn = scaledInPlace(asDrawn, resolutionOf(asDrawn) < pictures.coarse ? pictures.enlarged : 1);
  const resolution = resolutionOf(drawn);
  const clean = { ...drawn, picture: onWhitePaper(drawn.picture, resolution) };
  const reading = { engine, resolution, languages };
  const slopes = slopesOf(clean.picture, resolution);
  if (liesSideways(slopes)) {
    const turn = (await wayUp(turned(clean.picture, 90), reading)) === 0 ? 90 : 270;
    return readUpright(turnedWithPage(clean, turn), turn, slopes.down.degrees, reading);
  }
  const first = await readUpright(clean, 0, slopes.across.degrees, reading);
  const overturned = mayStandOnHead(first.lines) && (await wayUp(clean.picture, reading)) === 180;
  return overturned ? readUpright(turnedWithPage(clean, 180), 180, slopes.across.degrees, reading) : first;
}

/** `upright` lies on its page as it was turned; its lines fall by `skew` degrees whichever way up they are. */
async function readUpright(
  upright: PlacedImage,
  turn: QuarterTurn,
  skew: number,
  { engine, languages }: Reading,
): Promise<PageReading> {
  const resolution = resolutionOf(upright);
  const straight = skew === 0 ? upright.picture : straightened(upright.picture, skew);
  const ink = inkOf(straight);
  const blobs = blobsOf(ink);
  const leaders = leadersOf(blobs, resolution);
  const placed = { ...upright, picture: withoutLeaders(straight, leaders) };
  const reading = { engine, resolution, languages };
  const lightLetters = hasLightLetters(ink, blobs, resolution);
  const first = drawnIn(await engine.read(placed.picture, resolution, languages, { lightLetters }), ink);
  const targets: ReadWord[][] = [];
  for (const { target } of leaders)
    targets.push(target === null ? [] : (await readAlone(straight, target, reading)).flatMap(({ words }) => words));
  const others = blobs.filter((blob) => !leaders.some(({ target }) => target !== null && touches(blob, target)));
  const read = await withUnread(first, others, resolution, async (part) =>
    drawnIn(await readAlone(straight, part, reading), ink),
  );
  const pale = await paleLines(straight, ink, read, resolution, (picture, part) => readAlone(picture, part, reading));
  const lines = [...withBullets(read, blobs, resolution), ...pale];
  return {
    placed,
    ink,
    lines,
    leaders: leaders.map((leader, index) => ({ ...leader, number: targets[index] ?? [] })),
    turn,
    skew,
  };
}

function touches({ left, top, right, bottom }: Blob, [from, above, to, below]: DotBounds): boolean {
  return left < to && right > from && top < below && bottom > above;
}

/** A small part of a picture, read as one line. */
async function readAlone(
  picture: GreyImage,
  part: DotBounds,
  { engine, resolution, languages }: Reading,
): Promise<readonly PrintedLine[]> {
  const cut = cutOut(picture, part, leaderThresholds.margin);
  const [shiftX, shiftY] = [part[0] - leaderThresholds.margin, part[1] - leaderThresholds.margin];
  const moved = ([left, top, right, bottom]: DotBounds): DotBounds => [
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
