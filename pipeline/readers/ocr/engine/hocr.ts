// Parses Tesseract's hOCR output into lines of words, in image pixels.

/** `[left, top, right, bottom]` in pixels. */
export type PixelBounds = readonly [number, number, number, number];

export interface HocrWord {
  readonly text: string;
  readonly bounds: PixelBounds;
  /** 0..1 */
  readonly confidence: number;
  /** From PP-OCR: the word with another form of one letter, such as å for a. */
  readonly variants?: readonly Variant[];
}

export interface Variant {
  readonly text: string;
  readonly probability: number;
}

export interface HocrLine {
  readonly bounds: PixelBounds;
  /** Baseline at the left and at the right end of the line. */
  readonly baseline: readonly [number, number];
  readonly words: readonly HocrWord[];
}

export const textOf = (words: readonly HocrWord[]): string => words.map(({ text }) => text).join(' ');

/** Whether the centre of one word is in the box of another. */
export function liesIn({ bounds: [left, top, right, bottom] }: HocrWord, { bounds }: HocrWord): boolean {
  const [x, y] = [(left + right) / 2, (top + bottom) / 2];
  return bounds[0] < x && x < bounds[2] && bounds[1] < y && y < bounds[3];
}

/** Around one or more words. */
export function boundsOf(words: readonly Pick<HocrWord, 'bounds'>[]): PixelBounds {
  const edge = (side: 0 | 1 | 2 | 3): number[] => words.map(({ bounds }) => bounds[side]);
  return [Math.min(...edge(0)), Math.min(...edge(1)), Math.max(...edge(2)), Math.max(...edge(3))];
}

/**
 *     <span class='ocr_line' … title="bbox 204 309 1457 339; baseline 0.002 -8; x_size 29; …">
 *      <span class='ocrx_word' … title='bbox 204 309 252 331; x_wconf 96'>The</span>
 *
 * One line of markup for each line and each word; the text is escaped as in HTML. The baseline is a slope and a height
 * over the bottom left corner of the line.
 */
export function linesOfHocr(hocr: string): readonly HocrLine[] {
  const lines: { bounds: PixelBounds; baseline: readonly [number, number]; words: HocrWord[] }[] = [];
  for (const markup of hocr.split('\n')) {
    const bounds = boundsIn(markup);
    if (bounds === null) continue;
    if (markup.includes("class='ocrx_word'")) {
      const word = wordIn(markup, bounds);
      if (word !== null) lines.at(-1)?.words.push(word);
    } else if (lineClasses.test(markup)) lines.push({ bounds, baseline: baselineIn(markup, bounds), words: [] });
  }
  return lines.filter(({ words }) => words.length > 0);
}

/** Tesseract calls lines by what it takes them for. */
const lineClasses = /class='ocr_(?:line|header|caption|textfloat)'/u;
const bbox = /bbox (\d{1,6}) (\d{1,6}) (\d{1,6}) (\d{1,6})/u;
const slope = /baseline (-?\d{0,4}\.?\d{0,8}) (-?\d{1,6})/u;
const wordText = /x_wconf (\d{1,3})[^>]{0,200}>([^<]{1,800})/u;

function boundsIn(markup: string): PixelBounds | null {
  const found = bbox.exec(markup);
  if (found === null) return null;
  const [, left, top, right, bottom] = found.map(Number);
  return [left ?? 0, top ?? 0, right ?? 0, bottom ?? 0];
}

function baselineIn(markup: string, [left, , right, bottom]: PixelBounds): readonly [number, number] {
  const [, rise = '0', height = '0'] = slope.exec(markup) ?? [];
  const start = bottom + Number(height);
  return [start, start + Number(rise) * (right - left)];
}

/** Longer words are rows of dots or dashes. */
const longestWord = 100;

function wordIn(markup: string, bounds: PixelBounds): HocrWord | null {
  const [, confidence, escaped] = wordText.exec(markup) ?? [];
  if (confidence === undefined || escaped === undefined) return null;
  const text = unescaped(escaped)
    .normalize('NFC')
    .replace(/[\s\p{Cc}]/gu, '')
    .slice(0, longestWord);
  return text === '' ? null : { text, bounds, confidence: Number(confidence) / 100 };
}

const entities: ReadonlyMap<string, string> = new Map([
  ['&amp;', '&'],
  ['&lt;', '<'],
  ['&gt;', '>'],
  ['&quot;', '"'],
  ['&#39;', "'"],
]);

function unescaped(text: string): string {
  return text.replace(/&(?:amp|lt|gt|quot|#39);/gu, (entity) => entities.get(entity) ?? entity);
}
