// Converts OCR lines in pixels to page words in points, with horizontal baselines and font styles.

import { rounded } from '#pipeline/readers/pdf/matrix.ts';
import type { Box, TextStyle } from '#schemas/pages.ts';
import type { HocrLine, HocrWord, PixelBounds } from '../engine/hocr.ts';
import { maxUnread, type OcrWord } from '../ocr-page.ts';
import { curvedBounds } from '../preprocess/dewarp.ts';
import { isUnder } from '../preprocess/markers.ts';
import type { PageReading } from '../read-image.ts';
import type { ReadLeader } from '../read-level.ts';
import { boxOfPixels, type PlacedImage, pointOf } from '../render/placed-image.ts';
import { noise } from '../thresholds.ts';
import { fixConfusables } from './confusable-characters.ts';
import { sizesOf } from './line-sizes.ts';
import { boldWords } from './stroke-width.ts';

export interface PageWords {
  readonly words: OcrWord[];
  readonly styles: TextStyle[];
  readonly unreadInk?: Box[];
  readonly unreadWords?: Box[];
}

export function wordsInPoints(reading: PageReading): PageWords {
  const { lines, leaders, placed, watermark, warp, doubtful, unreadLines, unreadWords } = reading;
  const onPage = (bounds: PixelBounds): Box => boxOfPixels(placed, ...(warp ? curvedBounds(bounds, warp) : bounds));
  const whole = withLeaders(
    lines.map((line) => fixConfusables(line, lines)),
    leaders,
  );
  const sizes = sizesOf(whole);
  const bold = boldWords(whole, sizes, placed.image);
  const styles: TextStyle[] = [];
  const words = whole.flatMap((line, index) => {
    const size = inPoints(sizes[index] ?? 0, placed);
    const [, level] = pointOf(placed, 0, (line.baseline[0] + line.baseline[1]) / 2);
    return line.words.map(({ text, bounds, confidence }, at): OcrWord => {
      const style = placeOf(
        { font: '', size, bold: bold[index]?.[at] ?? false, italic: false, colour: '#000000' },
        styles,
      );
      return {
        text: text.replaceAll('ſ', 's'),
        box: onPage(bounds),
        baseline: rounded(level),
        style,
        confidence,
        ...(doubtful && isUnder(doubtful, bounds) && { underMarker: true }),
      };
    });
  });
  const style = styles.length;
  for (const { text, bounds, confidence } of watermark) {
    const box = boxOfPixels(placed, ...bounds);
    styles[style] = {
      font: '',
      size: Math.round(box[3]),
      bold: false,
      italic: false,
      colour: '#000000',
      watermark: true,
    };
    words.push({ text, box, baseline: rounded(box[1] + box[3]), style, confidence });
  }
  return {
    words,
    styles,
    ...(unreadLines.length > 0 && { unreadInk: unreadLines.slice(0, maxUnread).map(onPage) }),
    ...(unreadWords.length > 0 && { unreadWords: unreadWords.slice(0, maxUnread).map(onPage) }),
  };
}

/** Half points: what scanning leaves of a size is not finer. */
function inPoints(pixels: number, { scaleY }: PlacedImage): number {
  return Math.round((pixels / scaleY) * 2) / 2;
}

function placeOf(style: TextStyle, styles: TextStyle[]): number {
  const known = styles.findIndex(({ size, bold }) => size === style.size && bold === style.bold);
  return known >= 0 ? known : styles.push(style) - 1;
}

/** Rows of dots, and the numbers they lead to, are words of the line they stand on. */
function withLeaders(lines: readonly HocrLine[], leaders: readonly ReadLeader[]): readonly HocrLine[] {
  const added = new Map<HocrLine, HocrWord[]>();
  for (const leader of leaders) {
    const line = lineUnder(leader, lines);
    if (line !== null) added.set(line, [...(added.get(line) ?? []), ...wordsOf(leader)]);
  }
  return lines.map((line) => {
    const more = added.get(line) ?? [];
    return more.length === 0 ? line : { ...line, words: [...line.words, ...more].sort(byPlace) };
  });
}

/** Of the lines that end about where the dots begin, the one whose baseline is nearest. */
function lineUnder({ bounds }: ReadLeader, lines: readonly HocrLine[]): HocrLine | null {
  const distance = ({ baseline }: HocrLine): number => Math.abs(bounds[3] - (baseline[0] + baseline[1]) / 2);
  const fitting = lines.filter((line) => {
    const height = line.bounds[3] - line.bounds[1];
    return distance(line) < noise.leaderShift * height && line.bounds[2] < bounds[0] + noise.leaderOverlap * height;
  });
  return fitting.toSorted((one, other) => distance(one) - distance(other))[0] ?? null;
}

function wordsOf({ bounds, dots, number }: ReadLeader): HocrWord[] {
  return [{ text: '.'.repeat(Math.min(dots, noise.maxDots)), bounds, confidence: 1 }, ...number];
}

function byPlace(one: HocrWord, other: HocrWord): number {
  return one.bounds[0] - other.bounds[0];
}
