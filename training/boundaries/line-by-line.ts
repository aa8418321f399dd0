// Typesets a transcribed year line by line, in the ways in which users import one. These files are only scored.
import { layOut } from '#extractors/layout/lay-out.ts';
import { rowTextOf } from '#extractors/meetings/rows.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { plainTextPages } from '#pipeline/readers/formats/sandboxed/plain-text.ts';
import { a4, pitch, type TextPage, type TypedLine } from '#pipeline/readers/formats/sandboxed/text-pdf.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { parseSource } from '../data/markup.ts';
import { randomStyle } from '../data/styles.ts';
import { typeset } from '../data/typeset.ts';
import type { LabelledVolume } from './bind.ts';

const imported = (text: string): TextPage[] => plainTextPages(Buffer.from(text));
const filled = (lines: readonly string[]): string[] => lines.filter((line) => line.trim() !== '');

const typesettings: Record<string, (lines: readonly string[]) => TextPage[]> = {
  'text file': (lines) => imported(lines.join('\n')),
  'no blank lines': (lines) => imported(filled(lines).join('\n')),
  'double spacing': (lines) => imported(filled(lines).join('\n\n')),
  'plain PDF': plainPdf,
};

/** `openings` are line numbers. */
export function lineByLine(
  lines: readonly string[],
  openings: readonly number[],
  organisation: string,
): LabelledVolume[] {
  const lettersIn = (text: string): number => text.replaceAll(/[^a-z\d]/giu, '').length;
  const offsets = openings.map((number) => lettersIn(lines.slice(0, number - 1).join('')));
  return Object.entries(typesettings).map(([name, pagesOf]) => {
    const pages = pagesOf(lines);
    const text = rowTextOf(layOut(documentOf(pages)));
    let end = 0;
    const placed = pages.flatMap((page, i) =>
      page.lines.map((line) => {
        end += lettersIn(line.text);
        return { page: i + 1, top: line.baseline - a4.size / 2, end };
      }),
    );
    const rows = offsets.map((offset) => {
      const { page = 0, top = 0 } = placed.find((line) => line.end > offset) ?? {};
      return text.rows.findIndex(({ lines: [line] }) => (line.page - page || line.baseline - top) > 0);
    });
    const meetings = [...new Set([0, ...rows])].map((row) => ({ row, date: null }));
    return { set: `transcribed, ${name}`, organisation, isScoredOnly: true, text, meetings };
  });
}

/** No line wraps, and a blank one is half as high as the others. */
function plainPdf(lines: readonly string[]): TextPage[] {
  const pages: TypedLine[][] = [];
  let baseline = Infinity;
  for (const text of lines.map((line) => line.trim())) {
    baseline += a4.size * (text === '' ? 0.5 : 1.17);
    if (text === '') continue;
    if (baseline > a4.height - 3 * a4.margin) {
      pages.push([]);
      baseline = a4.margin;
    }
    pages.at(-1)?.push({ text, x: a4.margin, baseline });
  }
  return pages.map((own) => ({ ...a4, lines: own }));
}

/** The words that reading these pages from a PDF would give. */
function documentOf(typed: readonly TextPage[]): ReadDocument {
  const { info, pages } = typeset(parseSource('blank'), { ...randomStyle(chanceOf(0), false), isScan: false }).document;
  const [blank] = pages;
  if (!blank) throw new Error('The typesetter gave no page.');
  const [size, step] = [a4.size, pitch * a4.size];
  return {
    info: { ...info, pageCount: typed.length },
    pages: typed.map(({ width, height, lines }, i) => ({
      ...{ ...blank, number: i + 1, width, height },
      styles: [{ font: 'Courier', size, bold: false, italic: false, colour: '#000000' }],
      words: lines.flatMap(({ text, x, baseline }) =>
        Array.from(text.matchAll(/\S{1,200}/gu), ({ 0: word, index }): (typeof blank.words)[number] => ({
          text: word,
          box: [x + index * step, baseline - 0.8 * size, word.length * step, size],
          baseline,
          style: 0,
        })),
      ),
    })),
  };
}
