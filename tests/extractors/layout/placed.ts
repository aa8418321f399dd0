// Builds pages from lines at exact positions, for tests that depend on sizes, styles and baselines.
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { PageModel, TextStyle, Word } from '#schemas/pages.ts';
import { emptyInfo, emptyPageModel } from '#tests/empty-record.ts';

/** A character is half as wide as the font size, so `margin` to `edge` holds 60 of size 10. */
const margin = 50;
const edge = 350;

export interface Placed extends Partial<TextStyle> {
  readonly text: string;
  readonly x?: number;
  /** The baseline; by default 12 points below the previous line. */
  readonly y?: number;
  /** Stretches the spaces so that the line ends here. */
  readonly to?: number;
}

export type Lines = readonly (string | Placed)[];

/** Words are painted in the order of the lines. */
export function pageOf(lines: Lines, number = 1): PageModel {
  const [styles, words]: [TextStyle[], Word[]] = [[], []];
  let baseline = 228;
  for (const line of lines) {
    const {
      text,
      x = margin,
      y = baseline + 12,
      to,
      ...own
    }: Placed = typeof line === 'string' ? { text: line } : line;
    const style = { font: 'Test', size: 10, bold: false, italic: false, colour: '#000000', ...own };
    const advance = style.size / 2;
    const found = [...text.matchAll(/\S+/gu)];
    const stretch = to === undefined ? 0 : (to - x - text.length * advance) / (found.length - 1);
    baseline = y;
    styles.push(style);
    for (const [i, { 0: word, index }] of found.entries()) {
      const left = x + index * advance + i * stretch;
      const box: Word['box'] = [left, y - 0.8 * style.size, word.length * advance, style.size];
      words.push({ text: word, box, baseline, style: styles.length - 1 });
    }
  }
  return { ...emptyPageModel(number), width: 595, height: 842, textSource: 'text-layer', styles, words };
}

export function layoutOf(...pages: readonly (Lines | PageModel)[]): Layout {
  return layOut({
    info: emptyInfo(pages.length),
    pages: pages.map((page, i) => ('words' in page ? page : pageOf(page, i + 1))),
  });
}

/** The body: a string for each paragraph or table row, with tabs between cells. */
export function bodyOf(...pages: readonly (Lines | PageModel)[]): string[] {
  const { text, bodyEnd } = layoutOf(...pages);
  return text.slice(0, bodyEnd).split('\n');
}

export function full(text: string, x = margin): Placed {
  return { text, x, to: edge };
}

/** A justified paragraph, which shows where the text's edges are. */
export const prose: Lines = [
  full('The harbour master described the state of the old pier and'),
  full('the damage that the winter storms had done to its eastern'),
  full('side, where two of the piles have given way and the deck'),
  'has been closed.',
  '',
];
