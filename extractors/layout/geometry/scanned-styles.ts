// Corrects the font styles of scanned words, which OCR only estimates.
import type { PageModel, Rule, TextStyle, Word } from '../../../schemas/pages.ts';
import { right, typewriterFont } from '../model.ts';
import { scanThresholds as t } from './thresholds.ts';
import { bodySize } from './watermarks.ts';

/** Marks struck-through words, and gives typewritten text its single size. Other pages are returned unchanged. */
export function withScannedStyles(page: PageModel): PageModel {
  if (page.ocrConfidence === null) return page;
  const scanned = page.words.filter(({ confidence }) => confidence !== undefined);
  const size = bodySize(page, scanned);
  const isTyped = page.layerFinding !== 'text-picture' && isTypewritten(scanned);
  const styles = isTyped ? page.styles.map((style) => typed(style, size)) : page.styles;
  const struck = new Set(page.rules.flatMap((rule) => struckBy(rule, scanned, size)));
  if (struck.size === 0) return { ...page, styles };
  return {
    ...page,
    styles: [...styles, ...styles.map((style): TextStyle => ({ ...style, struck: true }))],
    words: page.words.map((word) => (struck.has(word) ? { ...word, style: word.style + styles.length } : word)),
  };
}

/** Uneven strokes make lines measure a point more or less, which would split their paragraph. */
function typed(style: TextStyle, size: number): TextStyle {
  return Math.abs(style.size - size) <= t.sizeError * size ? { ...style, size, font: typewriterFont } : style;
}

/** Whether all letters have the same width. */
function isTypewritten(words: readonly Word[]): boolean {
  const pitches = words
    .filter(({ text }) => /^\p{L}{5,30}$/u.test(text))
    .map(({ text, box }) => box[2] / text.length)
    .sort((a, b) => a - b);
  const median = pitches[pitches.length >> 1] ?? 0;
  const alike = pitches.filter((pitch) => Math.abs(pitch - median) <= t.pitchError * median);
  return pitches.length >= t.minWords && alike.length >= t.pitchShare * pitches.length;
}

/** The words that a rule runs through from end to end. */
function struckBy({ x1, y1, x2, y2 }: Rule, words: readonly Word[], em: number): Word[] {
  if (y1 !== y2) return [];
  const crossed = words.filter(({ baseline, box }) => {
    const height = (baseline - y1) / em;
    const covered = Math.min(x2, right(box)) - Math.max(x1, box[0]);
    return height >= t.strikeHeight[0] && height <= t.strikeHeight[1] && covered >= t.strikeCover * box[2];
  });
  const width = crossed.reduce((sum, { text, box }) => sum + (/[\p{L}\p{N}]/u.test(text) ? box[2] : 0), 0);
  return width >= t.strikeCover * (x2 - x1) ? crossed : [];
}
