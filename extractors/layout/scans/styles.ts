// Corrects the font styles of scanned words, which OCR only estimates.
import type { PageModel, Rule, TextStyle, Word } from '#schemas/pages.ts';
import { bodySize } from '../geometry/watermarks.ts';
import { sizeOf } from '../lines.ts';
import { right, typewriterFont } from '../model.ts';
import { isScan, median, recognisedLines, typedPitch } from './scan.ts';
import { scanThresholds as t } from './thresholds.ts';

type Changes = Map<Word, Partial<TextStyle>>;

/** Gives the text of a scan one size, and marks struck-through words. Other pages are returned unchanged. */
export function withScannedStyles(page: PageModel): PageModel {
  if (page.ocrConfidence === null && !isScan(page)) return page;
  const changes: Changes = isScan(page) ? evenStyles(page) : new Map();
  const read = page.words.filter(({ confidence }) => confidence !== undefined);
  const size = bodySize(page, read);
  for (const word of page.rules.flatMap((rule) => struckBy(rule, read, size)))
    changes.set(word, { ...changes.get(word), struck: true });
  return restyled(page, changes);
}

/** Uneven strokes and specks make lines measure more or less, which would split their paragraph. Their pitch stays. */
function evenStyles(page: PageModel): Changes {
  const lines = recognisedLines(page);
  const typed = typedPitch(lines);
  const long = lines.filter(showsPitch);
  const pitch = typed ?? median(long.map(pitchOf));
  if (!pitch) return new Map();
  const stated = bodySize(page, (typed ? lines : long).flat());
  const size = trueSize(stated, pitch, typed !== undefined);
  const body = typed ? { size, font: typewriterFont, ...(hasFalseBold(page, lines) && { bold: false }) } : { size };
  const changes: Changes = new Map();
  for (const line of lines) {
    const own = pitchOf(line);
    const hasBodyPitch = (typed || showsPitch(line)) && Math.abs(own - pitch) <= t.samePitch * pitch;
    for (const word of line) {
      const error = typed ? t.sizeError : word.confidence === undefined ? t.layerSizeError : 0;
      const scaled = (sizeOf(page, word) * size) / stated;
      const possible = Math.min(scaled, Math.max(size, t.maxSizeInPitches * own));
      const isBody = hasBodyPitch || Math.abs(possible - size) <= error * size;
      changes.set(word, isBody ? body : { size: Math.round(possible * 10) / 10 });
    }
  }
  return changes;
}

/** The size that the pitch suggests, in half points. Fonts of print differ in width, so there a likely size stays. */
function trueSize(stated: number, pitch: number, isTyped: boolean): number {
  const size = Math.max(1, Math.round((2 * pitch) / (isTyped ? t.typedPitchEm : t.printedPitchEm)) / 2);
  return !isTyped && Math.max(stated / size, size / stated) <= t.plausibleSize ? stated : size;
}

function pitchOf(line: readonly Word[]): number {
  return line.reduce((sum, { box }) => sum + box[2], 0) / line.reduce((sum, { text }) => sum + text.length, 0);
}

/** In print, capitals and short lines are wider or narrower by chance. */
function showsPitch(line: readonly Word[]): boolean {
  const text = line.map((word) => word.text).join('');
  return (text.match(/\p{Ll}/gu)?.length ?? 0) >= Math.max(t.lineLetters, text.length / 2);
}

/** A harder keystroke looks bold. If that happens within prose, no bold on the page can be trusted. */
function hasFalseBold({ styles }: PageModel, lines: readonly Word[][]): boolean {
  const words = lines
    .map((line) => line.filter(({ text }) => /^\p{Ll}/u.test(text)))
    .flatMap((lowercase) => (lowercase.length >= t.proseWords ? lowercase : []));
  return words.filter(({ style }) => styles[style]?.bold).length > t.falseBoldShare * words.length;
}

function restyled(page: PageModel, changes: Changes): PageModel {
  const styles = [...page.styles];
  const indices = new Map(styles.map((style, i) => [JSON.stringify(style), i]));
  const words = page.words.map((word) => {
    const [own, change] = [page.styles[word.style], changes.get(word)];
    if (!own || !change) return word;
    const style = { ...own, ...change };
    const key = JSON.stringify(style);
    const index = indices.getOrInsertComputed(key, () => styles.push(style) - 1);
    return { ...word, style: index };
  });
  return { ...page, styles, words };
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
