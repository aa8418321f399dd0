// Describes the lines of a scanned page to the renderer, which compares them with the ink.
import { picturesOf } from '#extractors/judgement/pictures.ts';
import { judgementThresholds } from '#extractors/judgement/thresholds.ts';
import type { Line, PlacedWord } from '#extractors/layout/model.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { Quad, Scan, ScanLine } from '../pdf-writer/messages.ts';
import type { PageGeometry } from './page-geometry.ts';

/** In word heights. It takes in the punctuation and the spaces around a word. */
const wordMargin = 0.35;

const isRead = ({ word }: PlacedWord): boolean => word.confidence !== undefined;

/** A word of a hidden text layer or a transcription, whose place nobody has checked. */
export const isStated = (placed: PlacedWord): boolean => placed.word.hidden !== undefined && !isRead(placed);

/** Real text on a picture of stationery is no scan. */
export function isScan(page: PageModel, lines: readonly Line[]): boolean {
  const words = lines.flatMap((line) => line.words);
  if (words.some(isStated)) return true;
  return picturesOf(page).share >= judgementThresholds.pagePicture && 2 * words.filter(isRead).length >= words.length;
}

/** Replaces the image with these lines in type. Each is set as a whole, since the boxes of its words may not fit them. */
export function typesetScan(lines: readonly ScanLine[], fontSize: number): Scan {
  const whole = lines.map((line) => {
    const written = line.words.map(({ text, isMasked }) => (isMasked ? '█' : text)).join(' ');
    const text = written.replaceAll(/█(?: ?█){0,1000}/gu, '[…]');
    return { ...line, words: [{ quad: line.quad, isMasked: false, text }] };
  });
  return { lines: whole, redacted: [], hides: 'all', fontSize };
}

export function scanLineOf(
  { words, page }: Line,
  { around, quadOf, quadsAround }: PageGeometry,
  isOpen: boolean,
  isMasked: (word: PlacedWord) => boolean,
): ScanLine {
  const turns = (words[0]?.word.turned ?? 0) / 90;
  const alongText = (part: readonly PlacedWord[]): Quad => {
    const corners = quadOf(around(part, 0), part.every(isRead));
    return [...corners.slice(turns), ...corners.slice(0, turns)];
  };
  const isEstimated = words.some(({ word }) => word.lineBox !== undefined);
  return {
    quad: alongText(words),
    part: page,
    isOpen,
    placement: isEstimated ? 'estimated' : words.some(isStated) ? 'stated' : 'measured',
    areas: words.flatMap((word) => quadsAround([word], wordMargin)),
    words: words.map((word) => ({
      quad: alongText([word]),
      isMasked: isMasked(word),
      text: isOpen && !isMasked(word) ? word.word.text : '',
    })),
  };
}
