// Groups the words of a page into regions and lines, in points on the page as displayed.
import { enclosing, type FurnitureKind, type Layout, type Line, type PlacedWord } from '#extractors/layout/model.ts';
import { cornersOf, geometryOf } from '#pipeline/public/pdf/page-geometry.ts';
import { runsOf } from '#pipeline/public/pdf/windows.ts';
import type { Skew } from '#pipeline/public/pdf-writer/invisible-text.ts';
import type { Quad } from '#pipeline/public/pdf-writer/messages.ts';
import { transcribedWords } from '#pipeline/readers/formats/transcriptions/line-words.ts';
import type { Box, PageModel } from '#schemas/pages.ts';
import { maskedName, redactedText } from '#schemas/redacted-text.ts';

export interface RegionLine {
  readonly outline: Quad;
  readonly baseline?: Quad | undefined;
  /** `outline` is null if the place of the word is only estimated. */
  readonly words: readonly {
    text: string;
    outline: Quad | null;
    bold?: boolean | undefined;
    struck?: boolean | undefined;
    blackened?: boolean;
  }[];
}

export interface Region {
  readonly kind: FurnitureKind | undefined;
  /** Of a table cell. */
  readonly row?: number | undefined;
  readonly lines: readonly RegionLine[];
}

export const outlineOf = ([x, y, width, height]: Box): Quad => cornersOf([x, y, x + width, y + height]);

/** With the transcriber's own regions, lines and marks. */
export function transcribedRegions(page: PageModel): Region[] {
  const regions = Map.groupBy(transcribedWords(page), ([, words]) => words[0]?.region);
  return Array.from(regions.values(), (lines) => {
    const first = lines[0]?.[1][0];
    return {
      kind: page.styles[first?.style ?? 0]?.furniture,
      row: first?.row,
      lines: lines.map(([index, words]) => ({
        outline: outlineOf(page.transcribedLines?.[index]?.box ?? enclosing(words.map(({ box }) => box))),
        baseline: page.transcribedLines?.[index]?.baseline,
        words: words.map(({ text, box, lineBox, style }) => ({
          ...page.styles[style],
          text,
          outline: lineBox ? null : outlineOf(box),
          blackened: text.includes(redactedText),
        })),
      })),
    };
  });
}

/** `masked` is the canonical text with `█` in place of each masked character. */
export function laidOutRegions(layout: Layout, lines: readonly Line[], skew: Skew, masked = ''): Region[] {
  const kinds = new Map(layout.furniture.map(({ kind, line }) => [line, kind]));
  const blocks = new Map(layout.blocks.flatMap((block) => block.lines.map((line) => [line, block])));
  const isMasked = ({ start, end }: PlacedWord): boolean => masked.slice(start, end).includes(redactedText);
  const lineOf = (line: Line): RegionLine => {
    const { around, quadOf } = geometryOf(layout, line.page, skew);
    const outline = (words: readonly PlacedWord[]): Quad => quadOf(around(words, 0), line.source === 'ocr');
    // One mark for a run of masked words, so that their number and lengths stay hidden.
    const words = runsOf(line.words, (one, next) => isMasked(one) && isMasked(next)).map((run) => ({
      text: run.some(isMasked) ? maskedName : (run[0]?.word.text ?? ''),
      outline: run.some(({ word }) => word.lineBox) ? null : outline(run),
      bold: layout.pages[line.page - 1]?.styles[run[0]?.word.style ?? 0]?.bold,
      struck: kinds.get(line) === 'struck',
    }));
    return { outline: outline(line.words), words };
  };
  const printed = lines.filter((line) => kinds.get(line) !== 'watermark');
  return Array.from(Map.groupBy(printed, (line) => blocks.get(line) ?? line).values(), (own) => ({
    kind: own[0] && kinds.get(own[0]),
    lines: own.map(lineOf),
  }));
}
