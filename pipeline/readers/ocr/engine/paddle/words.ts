// Groups the characters of a line into words, and gives each word the box of its ink.
import { type Blob, blobsOf } from '#pipeline/readers/ocr/preprocess/blobs.ts';
import { cropped, type GreyImage, white } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { type Ink, thresholdOf, withoutRules } from '#pipeline/readers/ocr/preprocess/ink.ts';
import { boundsOf, type HocrLine, type HocrWord, type PixelBounds } from '../hocr.ts';
import { withHeavyStops } from './heavy-stops.ts';
import { type ReadCharacter, sureSpace } from './recognition.ts';
import { type LineRegion, topOfColumn } from './strip.ts';
import { type TapedCharacter, withTape } from './tape-edges.ts';

/** Columns of the strip without ink; `end` is exclusive. */
interface Gap {
  readonly start: number;
  readonly end: number;
}

/**
 * The model leaves out spaces. Each pair is a gap in letter widths, and the probability from which it is a space.
 * Within a number the gaps are wider, because a 1 takes as much room as any other digit.
 */
const missedSpaces = {
  text: [
    [0.5, 0.05],
    [0.9, 0],
  ],
  number: [
    [0.5, 0.25],
    [1.2, 0],
  ],
} as const;
/** Of the strip's height: ink at its edge that stays this far from the middle belongs to the next line. */
const neighbourDistance = 0.2;
/** In letter widths: how far ink may be from the position of a word's first or last character. */
const reach = 1.3;
/** Later stages expect Tesseract's scale, on which a clean word has this confidence. */
const fullConfidence = 0.96;
/** Of the strip's height: the columns beside a character that count for its threshold, and the rows that do not. */
const thresholdArea = { beside: 0.2, edge: 0.22 } as const;
/** Of the strip's height: a longer stroke is an underline. */
const longestStroke = 1.5;
const longestWord = 100;

/** Null if there are no characters. */
export function lineOf(characters: readonly ReadCharacter[], strip: GreyImage, region: LineRegion): HocrLine | null {
  const ink = ownInk(strip, characters);
  const blobs = blobsOf(ink);
  const row = baselineRow(ink, blobs);
  const pitch = pitchOf(characters, strip.height);
  const groups: { characters: ReadCharacter[]; start: number; end: number }[] = [];
  for (const character of withTape(withHeavyStops(withoutFillers(characters), blobs, row), pitch, strip)) {
    const group = groups.at(-1);
    const gap = widestGap(ink, group?.characters.at(-1)?.x ?? character.x, character.x);
    const end = Math.min(strip.width, Math.ceil(character.x + reach * pitch));
    if (group && !startsWord(character, group.characters, gap, pitch)) {
      group.characters.push(character);
      group.end = end;
      continue;
    }
    if (group) group.end = Math.min(group.end, gap.start);
    const start = Math.max(group ? gap.end : 0, Math.floor(character.x - reach * pitch));
    groups.push({ characters: [character], start, end });
  }
  const words = groups.map(
    ({ characters: own, start, end }): HocrWord => ({
      text: textOf(own),
      bounds: onPage(inkBounds(ink, start, Math.max(start + 1, end)), region),
      confidence: confidenceOf(own),
      variants: own.flatMap((character, at) =>
        character.variants.map(({ text, probability }) => ({
          text: textOf(own.with(at, { ...character, text })),
          probability,
        })),
      ),
    }),
  );
  if (words.length === 0) return null;
  const bounds = boundsOf(words);
  const baselineAt = (x: number): number => topOfColumn(region, x - region.left) + row;
  return { bounds, baseline: [baselineAt(bounds[0]), baselineAt(bounds[2])], words };
}

function startsWord(character: TapedCharacter, before: readonly ReadCharacter[], gap: Gap, pitch: number): boolean {
  if (character.spaceBefore >= sureSpace) return true;
  // Ink under tape is too faint for its gaps to be measured.
  if (character.tape !== null) return character.tape === 'edge';
  const last = before.at(-1);
  if (!last || character.x - last.x <= pitch) return false;
  const isInNumber = /\d[.,:]?\d$/u.test([...before.slice(-2), character].map(({ text }) => text).join(''));
  return missedSpaces[isInNumber ? 'number' : 'text'].some(
    ([width, probability]) => gap.end - gap.start >= width * pitch && character.spaceBefore >= probability,
  );
}

/** That of its least likely letter or digit. Doubt between two kinds of dash or quotation mark does no harm. */
function confidenceOf(characters: readonly ReadCharacter[]): number {
  const letters = characters.filter(({ text }) => /[\p{L}\p{N}]/u.test(text));
  const lowest = Math.min(...(letters.length > 0 ? letters : characters).map(({ probability }) => probability));
  return Math.round(100 * fullConfidence * lowest) / 100;
}

/** A bullet right after a letter or digit is a heavy full stop. The model lacks „ and reads it as commas. */
function textOf(characters: readonly ReadCharacter[]): string {
  const text = characters.map((character) => character.text).join('');
  return text
    .replace(/(?<=[\p{L}\p{N})])•/gu, '.')
    .replace(/^,[,"]?(?=\p{L})/u, '„')
    .slice(0, longestWord);
}

/** A row of dashes or dots leads from one word to the next, and counts as a space. */
function withoutFillers(characters: readonly ReadCharacter[]): ReadCharacter[] {
  const marked = characters
    .map(({ text }) => text)
    .join('')
    .replace(/[-_.–—]{4,}/g, (row) => ' '.repeat(row.length));
  return characters.flatMap((character, at) => {
    if (marked[at] === ' ') return [];
    return marked[at - 1] === ' ' ? { ...character, spaceBefore: 1 } : character;
  });
}

/** Each character has its own threshold, because a word may be pale or lie under highlighter. */
function inkByCharacter(strip: GreyImage, characters: readonly ReadCharacter[]): Ink {
  const { width, height } = strip;
  const pixels = new Uint8Array(width * height);
  const edges = [0, ...characters.slice(1).map(({ x }, at) => Math.round((x + (characters[at]?.x ?? x)) / 2)), width];
  const [around, edge] = [Math.round(thresholdArea.beside * height), Math.round(thresholdArea.edge * height)];
  for (const [at, right] of edges.slice(1).entries()) {
    const left = edges[at] ?? 0;
    const from = Math.max(0, left - around);
    const threshold = thresholdOf(cropped(strip, [from, edge, Math.min(width, right + around), height - edge], 0));
    for (let y = 0; y < height; y += 1)
      for (let x = y * width + left; x < y * width + right; x += 1)
        pixels[x] = Number((strip.pixels[x] ?? white) <= threshold);
  }
  return { width, height, pixels };
}

/** The ink of the line, without an underline and what reaches in from the lines above and below. */
function ownInk(strip: GreyImage, characters: readonly ReadCharacter[]): Ink {
  const ink = withoutRules(inkByCharacter(strip, characters), longestStroke * strip.height);
  const isForeign = ({ top, bottom }: Blob): boolean =>
    (top === 0 && bottom < (0.5 - neighbourDistance) * ink.height) ||
    (bottom === ink.height && top > (0.5 + neighbourDistance) * ink.height);
  for (const { left, top, right, bottom } of blobsOf(ink).filter(isForeign))
    for (let y = top; y < bottom; y += 1) ink.pixels.fill(0, y * ink.width + left, y * ink.width + right);
  return ink;
}

/** The usual distance from one character to the next. */
function pitchOf(characters: readonly ReadCharacter[], height: number): number {
  const steps = characters
    .flatMap(({ x, spaceBefore }, at) => (at > 0 && spaceBefore < sureSpace ? [x - (characters[at - 1]?.x ?? x)] : []))
    .sort((one, other) => one - other);
  const usual = steps.slice(0, Math.ceil(0.9 * steps.length));
  return usual.length < 3 ? height / 2 : usual.reduce((sum, step) => sum + step, 0) / usual.length;
}

/** Of the gaps that lie partly between two columns. If the letters touch, an empty one halfway between them. */
function widestGap(ink: Ink, from: number, to: number): Gap {
  const halfway = Math.round((from + to) / 2);
  let widest = { start: halfway, end: halfway };
  for (let x = Math.round(from), start = x; x < Math.round(to); x += 1) {
    if (hasInkInColumn(ink, x)) start = x + 1;
    else if (x + 1 - start > widest.end - widest.start) widest = { start, end: x + 1 };
  }
  return widest;
}

function hasInkInColumn({ width, height, pixels }: Ink, x: number): boolean {
  for (let y = 0; y < height; y += 1) if (pixels[y * width + x] === 1) return true;
  return false;
}

/** Around the ink of some columns. Without ink, all of them. */
function inkBounds({ width, height, pixels }: Ink, start: number, end: number): PixelBounds {
  let [left, top, right, bottom] = [end, height, start, 0];
  for (let y = 0; y < height; y += 1) {
    const row = pixels.subarray(y * width + start, y * width + end);
    if (!row.includes(1)) continue;
    [left, right] = [Math.min(left, start + row.indexOf(1)), Math.max(right, start + row.lastIndexOf(1) + 1)];
    [top, bottom] = [Math.min(top, y), y + 1];
  }
  return bottom === 0 ? [start, 0, end, height] : [left, top, right, bottom];
}

/** Most letters stand on it. */
function baselineRow(ink: Ink, blobs: readonly Blob[]): number {
  const bottoms = blobs
    .filter(({ top, bottom }) => top < ink.height / 2 && bottom > ink.height / 2)
    .map(({ bottom }) => bottom)
    .sort((one, other) => one - other);
  return bottoms[(bottoms.length - 1) >> 1] ?? Math.round(0.75 * ink.height);
}

function onPage([left, top, right, bottom]: PixelBounds, region: LineRegion): PixelBounds {
  const shifts = [topOfColumn(region, left), topOfColumn(region, right)];
  const above = Math.max(0, Math.min(...shifts) + top);
  return [region.left + left, above, region.left + right, Math.max(above + 1, Math.max(...shifts) + bottom)];
}
