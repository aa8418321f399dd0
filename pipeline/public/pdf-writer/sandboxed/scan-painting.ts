// Reduces a scan to the ink that its public text accounts for.
import { type Canvas, createCanvas, type SKRSContext2D } from '@napi-rs/canvas';
import { normaliseBackground } from '#pipeline/readers/ocr/preprocess/background.ts';
import { greyOf } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { type Ink, upTo } from '#pipeline/readers/ocr/preprocess/ink.ts';
import type { PageShape, Quad, Scan, ScanLine } from '../messages.ts';
import { colours, fill, inPoints, medianColour, trace } from './painting.ts';
import { scanAreas } from './scan-areas.ts';

/** Of 255, on paper made white. Faint writing is darker, and the printed lines of a minute book are lighter. */
const maxInkGrey = 190;
/** Points: the side of the squares that stand for hidden ink. They are too coarse to show a letter. */
const squareSize = 12;
/** The share of ink from which a square is marked. The tip of a long letter has less. */
const minSquareInk = 0.06;
/** The share of the image's width that a strip of the facing page may take. */
const maxStripShare = 0.25;
/** The font size of a typeset line, as a share of the height of its box. */
const typeSize = 0.8;

/** Null if the masked ink cannot be told from the rest. */
export function publicInk(source: Canvas, page: PageShape, scan: Scan): Canvas | null {
  const { hides } = scan;
  const scale = source.width / page.width;
  const grey = greyOf(source.data(), source.width, source.height, 4);
  const ink = upTo(maxInkGrey, normaliseBackground(grey, 72 * scale));
  const { shown, masked, isAligned } = scanAreas(ink, scale, scan);
  if (!isAligned && hides === 'unread') return null;
  const windows = hides === 'unread' ? shown : [withoutStrips(page, shown)];
  const result = inPoints(createCanvas(source.width, source.height), page);
  const middle = rectangle(0.4 * page.width, 0.3 * page.height, 0.6 * page.width, 0.7 * page.height);
  fill(
    result,
    rectangle(-1, -1, page.width + 1, page.height + 1),
    medianColour(source.getContext('2d'), middle, scale),
  );
  for (const square of hiddenSquares(ink, page, [...windows, ...masked])) fill(result, square, colours.unread);
  result.save();
  trace(result, windows);
  result.clip();
  result.resetTransform();
  if (windows.length > 0) result.drawImage(source, 0, 0);
  result.restore();
  for (const quad of masked) fill(result, quad, colours.masked);
  return result.canvas;
}

function rectangle(left: number, top: number, right: number, bottom: number): Quad {
  return [
    [left, top],
    [right, top],
    [right, bottom],
    [left, bottom],
  ];
}

function withoutStrips({ width, height }: PageShape, shown: readonly Quad[]): Quad {
  const columns = shown.flat().map(([x]) => x);
  const left = columns.reduce((min, x) => Math.min(min, x), maxStripShare * width);
  const right = columns.reduce((max, x) => Math.max(max, x), (1 - maxStripShare) * width);
  return rectangle(left, 0, right, height);
}

/** The squares with ink outside the `known` areas, so that a reader sees that something is left out. */
function hiddenSquares({ width, height, pixels }: Ink, page: PageShape, known: readonly Quad[]): Quad[] {
  const context = inPoints(createCanvas(width, height), page);
  for (const quad of known) fill(context, quad, colours.masked);
  const covered = context.canvas.data();
  const side = (squareSize * width) / page.width;
  const across = Math.ceil(width / side);
  const counts = new Uint32Array(across * Math.ceil(height / side));
  for (let at = pixels.indexOf(1); at !== -1; at = pixels.indexOf(1, at + 1)) {
    const square = Math.floor(Math.floor(at / width) / side) * across + Math.floor((at % width) / side);
    if (covered[4 * at + 3] === 0) counts[square] = (counts[square] ?? 0) + 1;
  }
  return Array.from(counts).flatMap((count, square) => {
    const [x, y] = [squareSize * (square % across), squareSize * Math.floor(square / across)];
    return count < minSquareInk * side * side ? [] : [rectangle(x, y, x + squareSize, y + squareSize)];
  });
}

/** Sets the public lines in type on an empty canvas, in place of the image. */
export function typeset(canvas: Canvas, page: PageShape, { lines, fontSize = Infinity }: Scan): Canvas {
  const context = inPoints(canvas, page);
  fill(context, rectangle(-1, -1, page.width + 1, page.height + 1), colours.paper);
  for (const line of lines) if (line.isOpen) for (const word of line.words) setWord(context, word, fontSize);
  return canvas;
}

function setWord(context: SKRSContext2D, { quad, text }: ScanLine['words'][number], maxSize: number): void {
  const [[x0, y0] = [0, 0], [x1, y1] = [0, 0], , [x3, y3] = [0, 0]] = quad;
  context.save();
  context.translate((x0 + x3) / 2, (y0 + y3) / 2);
  context.rotate(Math.atan2(y1 - y0, x1 - x0));
  const font = `${Math.min(maxSize, typeSize * Math.hypot(x3 - x0, y3 - y0)).toFixed(1)}px Label`;
  Object.assign(context, { font, fillStyle: colours.masked, textBaseline: 'middle' });
  context.fillText(text, 0, 0, Math.max(1, Math.hypot(x1 - x0, y1 - y0)));
  context.restore();
}
