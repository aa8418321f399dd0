// Writes words as invisible text at their places on the page, for searching and copying.
import { displayedBox } from '#extractors/layout/geometry/logical-pages.ts';
import { quarterTurn } from '#extractors/layout/geometry/rotation.ts';
import type { Layout, Line, PlacedWord } from '#extractors/layout/model.ts';
import { compose, identity, imageOf, type Matrix } from '#pipeline/readers/pdf/matrix.ts';
import { type GlyphlessFont, glyph } from '#pipeline/readers/pdf/writing/glyphless-font.ts';
import { numbers } from '#pipeline/readers/pdf/writing/objects.ts';
import type { Box } from '#schemas/pages.ts';

export interface TextLine {
  /** Clockwise degrees on the displayed page. */
  readonly turned: 0 | 90 | 180 | 270;
  /** Maps the boxes to where the words are printed. */
  readonly toPrinted: Matrix;
  readonly words: readonly { readonly text: string; readonly box: Box }[];
}

/** Gives the `toPrinted` matrix for a box of OCR words. */
export type Skew = (box: Box) => Matrix;

/** The name of the font in a page's resources. */
export const fontName = 'MinutebookText';

/** In font sizes. Readers take a narrower gap for kerning, and join the words. */
const minGap = 0.2;
/** The word of this rank in height gives the font size: OCR boxes are tight, and a few may be far too tall. */
const sizeQuantile = 0.8;
/**
 * In font sizes. Poppler splits slanted words, and lines whose baselines differ by half a size. So words are level, and
 * stay within `maxOffset` of the middle of their line, unless it falls by more than `maxLevelled`.
 */
const maxOffset = 0.2;
const maxLevelled = 1.5;
/** The cosine and sine of each direction. */
const directions = { 0: [1, 0], 90: [0, 1], 180: [-1, 0], 270: [0, -1] } as const;

/** Some words of a line, on the PDF page as displayed. */
export function textLineOf(
  layout: Layout,
  { page, box, source }: Line,
  words: readonly PlacedWord[],
  skew: Skew,
): TextLine {
  return {
    turned: quarterTurn(360 + (words[0]?.word.turned ?? 0) - (layout.origins[page - 1]?.turn ?? 0)),
    toPrinted: source === 'ocr' ? skew(displayedBox(layout, page, box)) : identity,
    words: words.map(({ word }) => ({ text: word.text, box: displayedBox(layout, page, word.box) })),
  };
}

/** The operators of a content stream. `toUser` maps the displayed page to user space. */
export function invisibleText(lines: readonly TextLine[], font: GlyphlessFont, toUser: Matrix): string {
  return `BT 3 Tr /${fontName} 1 Tf\n${lines.flatMap((line) => lineOperators(line, font, toUser)).join('\n')}\nET`;
}

function lineOperators({ turned, toPrinted, words }: TextLine, font: GlyphlessFont, toUser: Matrix): string[] {
  const [cos, sin] = directions[turned];
  const placed = words.map(({ text, box: [left, top, wide, high] }) => {
    const [x, y] = imageOf(toPrinted, [left + wide / 2, top + high / 2, left + wide / 2, top + high / 2]);
    const [length, height] = sin === 0 ? [wide, high] : [high, wide];
    const printed = text.replace(/\u00AD$/u, '-').replaceAll(/[\p{Cc}\u00AD\uFEFF\uFFFE\uFFFF]/gu, '');
    return { text: printed, start: x * cos + y * sin - length / 2, middle: y * cos - x * sin, length, height };
  });
  // One size for the line, since readers start a new line where the size changes.
  const heights = placed.map(({ height }) => height).sort((a, b) => a - b);
  const size = Math.max(1, heights[Math.floor(sizeQuantile * heights.length)] ?? 0);
  const middles = placed.map(({ middle }) => middle).sort((a, b) => a - b);
  const [highest = 0, lowest = 0] = [middles[0], middles.at(-1)];
  const [centre, reach] = [(highest + lowest) / 2, lowest - highest > maxLevelled * size ? Infinity : maxOffset * size];
  return placed.flatMap(({ text, start, middle, length }, index) => {
    if (text === '') return [];
    const room = (placed[index + 1]?.start ?? Infinity) - start - minGap * size;
    const advance = Math.max(1, length / 2, Math.min(length, room)) / [...text].length;
    const levelled = Math.min(centre + reach, Math.max(centre - reach, middle));
    const baseline = levelled + (size * (glyph.ascent + glyph.descent)) / 2000;
    const inLine: Matrix = [(1000 * advance) / glyph.width, 0, 0, -size, start, baseline];
    const matrix = compose(toUser, compose([cos, sin, -sin, cos, 0, 0], inLine));
    return [`${numbers(matrix)} Tm ${font.encode(`${text} `)} Tj`];
  });
}

export function inverse([a, b, c, d, e, f]: Matrix): Matrix {
  const determinant = a * d - b * c;
  const [ia, ib, ic, id] = [d / determinant, -b / determinant, -c / determinant, a / determinant];
  return [ia, ib, ic, id, -(ia * e + ic * f), -(ib * e + id * f)];
}
