// Finds the words of a scan's text layer that were blacked out, erased or marked over in its image.
import type { LayerWord } from '#extractors/judgement/inspection.ts';
import type { Box } from '#schemas/pages.ts';
import { coveredWords } from '../covers/covers.ts';
import { printOf } from '../covers/print.ts';
import { reachesIntoMargin } from '../covers/tape.ts';
import { cropped, type GreyImage, turned, white } from '../preprocess/grey-image.ts';
import { isUnder, withoutMarkers } from '../preprocess/markers.ts';
import { type PlacedImage, pixelsOfBox, resolutionOf, turnedWithPage } from '../render/placed-image.ts';
import { erasures as t } from './thresholds.ts';

export function erasedWords(
  placed: PlacedImage,
  words: readonly LayerWord[],
): { erasedWords: number[]; misaligned?: true } {
  const maxDark = Math.min(t.dark, t.darkOfPaper * paperOf(placed.image));
  const states = words.map((word) => stateOf(placed, word, maxDark));
  const misaligned = states.filter((state) => state === 'bare').length > t.maxBare * words.length;
  // An estimated box may lie on another word of its line, or in a gap, so such a line is judged as a whole.
  const units = Map.groupBy(words.keys(), (index) => words[index]?.line ?? index);
  const erased = [...units.values()].flatMap((unit) => {
    const lettered = unit.filter((index) => words[index]?.hasLetters);
    const isBare = lettered.length > 0 && lettered.every((index) => states[index] === 'bare');
    return unit.some((index) => states[index] === 'blacked-out') || (isBare && !misaligned) ? unit : [];
  });
  return { erasedWords: erased, ...(misaligned && { misaligned }) };
}

/** The words under tape, or under a marker that could be highlighter or a redaction. */
export function markedWords(placed: PlacedImage, words: readonly LayerWord[]): { markedWords?: number[] } {
  if (words.length === 0) return {};
  const { doubtful } = withoutMarkers(placed.image, resolutionOf(placed));
  // An estimated box may lie in a gap, and those of a misaligned layer on bare paper.
  const exact = words.filter(
    (word) => word.hasLetters && word.line === undefined && stateOf(placed, word, 0) !== 'bare',
  );
  const isSideways = 2 * exact.filter(({ sideways }) => sideways).length > exact.length;
  const level = exact.filter(({ sideways }) => sideways === isSideways);
  const boxes = level.map(
    ({ box }): Box => (isSideways ? [placed.pageHeight - box[1] - box[3], box[0], box[3], box[2]] : box),
  );
  const print = printOf(turnedWithPage(placed, isSideways ? 90 : 0), boxes);
  const covered = new Set(coveredWords(print, !reachesIntoMargin(print)).map((index) => level[index]));
  const isMarked = (word: LayerWord): boolean =>
    covered.has(word) || (doubtful !== null && isUnder(doubtful, pixelsOfBox(placed, word.box)));
  return { markedWords: words.flatMap((word, index) => (isMarked(word) ? index : [])) };
}

/** The grey of the lightest parts, which are paper however much is blacked out. */
function paperOf({ pixels }: GreyImage): number {
  const length = Math.ceil(pixels.length / t.sampleStep);
  const sample = new Uint8Array(length).map((_, index) => pixels[index * t.sampleStep] ?? white).sort();
  return sample[Math.floor(t.paperQuantile * sample.length)] ?? white;
}

function stateOf(
  placed: PlacedImage,
  { box, sideways, hasLetters }: LayerWord,
  maxDark: number,
): 'printed' | 'blacked-out' | 'bare' {
  const [left, top, right, bottom] = pixelsOfBox(placed, box);
  if (right <= left || bottom <= top) return 'printed';
  const height = sideways ? right - left : bottom - top;
  // A short word under a long box shows only if the strip reaches beyond it.
  const reach = Math.ceil(t.minRun * height);
  const { width: columns, height: rows } = placed.image;
  const [start, end] = sideways ? [top, bottom] : [left, right];
  const [from, to] = [Math.max(0, start - reach), Math.min(sideways ? rows : columns, end + reach)];
  const strip = sideways
    ? turned(cropped(placed.image, [left, from, right, to], 0), 270)
    : cropped(placed.image, [from, top, to, bottom], 0);
  const band = cropped(strip, [0, Math.floor(t.band[0] * height), strip.width, Math.ceil(t.band[1] * height)], 0);
  const covered = darkLength(band, start - from, end - from, reach, maxDark);
  if (covered >= Math.min(t.share * (end - start), t.length * height)) return 'blacked-out';
  return hasLetters && isUniform(cropped(band, [start - from, 0, end - from, band.height], 0)) ? 'bare' : 'printed';
}

/** How many columns from `start` to `end` lie in dark runs of at least `minRun` columns. */
function darkLength(band: GreyImage, start: number, end: number, minRun: number, maxDark: number): number {
  let [length, runStart] = [0, 0];
  for (let x = 0; x <= band.width; x += 1) {
    if (x < band.width && isSolid(band, x, maxDark)) continue;
    if (x - runStart >= minRun) length += Math.max(0, Math.min(x, end) - Math.max(runStart, start));
    runStart = x + 1;
  }
  return length;
}

function isSolid({ width, height, pixels }: GreyImage, x: number, maxDark: number): boolean {
  const needed = t.solid * height;
  let possible = height;
  for (let y = 0; y < height && possible >= needed; y += 1)
    if ((pixels[y * width + x] ?? white) > maxDark) possible -= 1;
  return possible >= needed;
}

function isUniform({ pixels }: GreyImage): boolean {
  let [darkest, lightest] = [white, 0];
  for (let at = 0; at < pixels.length; at += 1) {
    const grey = pixels[at] ?? white;
    darkest = Math.min(darkest, grey);
    lightest = Math.max(lightest, grey);
    if (lightest - darkest >= t.contrast) return false;
  }
  return true;
}
