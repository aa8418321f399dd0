// Typesets text at given positions on A4 pages. A character is half an em wide.
import type { PageModel, ReadDocument } from '#schemas/pages.ts';
import { emptyInfo, emptyPageModel } from '../empty-record.ts';

export interface Placed {
  readonly text: string;
  /** The left edge and the baseline, in points. */
  readonly x: number;
  readonly y: number;
  readonly size?: number;
  readonly bold?: boolean;
}

export interface PlacedPage extends Partial<Pick<PageModel, 'rules' | 'areas'>> {
  readonly texts: readonly Placed[];
}

export function widthOf(text: string, size = 10): number {
  return (text.length * size) / 2;
}

/** One line below the other; `!` at its start sets a line bold. */
export function column(lines: readonly string[], x: number, top: number, size = 10): Placed[] {
  return lines.map((line, i) => ({
    text: line.replace(/^!/u, ''),
    bold: line.startsWith('!'),
    x,
    y: top + 1.4 * size * i,
    size,
  }));
}

export function placedDocument(...pages: readonly PlacedPage[]): ReadDocument {
  return { info: emptyInfo(pages.length), pages: pages.map(pageOf) };
}

function pageOf({ texts, rules = [], areas = [] }: PlacedPage, index: number): PageModel {
  const styles: PageModel['styles'] = [];
  const words = texts.flatMap(({ text, x, y, size = 10, bold = false }): PageModel['words'] => {
    const known = styles.findIndex((own) => own.size === size && own.bold === bold);
    const style = known >= 0 ? known : styles.push({ font: 'Test', size, bold, italic: false, colour: '#000000' }) - 1;
    return Array.from(text.matchAll(/\S+/gu), ({ 0: word, index: at }) => ({
      text: word,
      box: [x + (at * size) / 2, y - 0.8 * size, widthOf(word, size), size],
      baseline: y,
      style,
    }));
  });
  return {
    ...emptyPageModel(index + 1),
    width: 595,
    height: 842,
    textSource: 'text-layer',
    styles,
    words,
    rules,
    areas,
  };
}
