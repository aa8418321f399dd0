// Checks what a transcription says of its regions: which are furniture, which are table cells, and what is redacted.
import type { Box } from '#schemas/pages.ts';
import { maskedName } from '#schemas/redacted-text.ts';
import type { TranscribedLine, TranscribedPage, TranscribedRegion, TranscribedWord } from './model.ts';

export interface StatedRegion extends TranscribedRegion {
  /** The number of its table row on the page. */
  readonly row?: number;
  /** Its lines as they are stored. */
  readonly written: readonly TranscribedLine[];
}

export interface StatedPage extends TranscribedPage {
  readonly regions: StatedRegion[];
}

const maxPageNumberLength = 10;
/** A header or footer has at most so many lines, and none is a sentence of so many words. */
const running = { lines: 2, sentenceWords: 5 } as const;

/** Its words keep their order within each region, and the cells of a table follow each other row by row. */
export function statedPage(page: TranscribedPage): StatedPage {
  const count = (regions: readonly TranscribedRegion[]): number => regions.flatMap(({ lines }) => lines).length;
  // Some programs take a page for margins when they miss its print space.
  const hasFurniture = count(page.regions.filter(({ furniture }) => furniture)) <= Math.max(3, count(page.regions) / 2);
  const cells = page.regions.filter(({ cell }) => cell).sort(byCell);
  const rows = [...Map.groupBy(cells, ({ cell }) => cell?.slice(0, 2).join()).values()];
  const ordered = rows.flatMap((own, row) => own.map((cell) => ({ ...cell, row }))).values();
  const regions = page.regions
    .map((region) => (region.cell ? (ordered.next().value ?? region) : region))
    .map((region) => ({
      ...region,
      written: region.lines,
      furniture: hasFurniture ? checkedFurniture(region) : undefined,
      lines: region.lines.map((line) => withBlackened(line, line.box ?? region.box, page.blackened ?? [])),
    }));
  return { ...page, regions };
}

function byCell({ cell: one = [0, 0, 0] }: TranscribedRegion, { cell: other = [0, 0, 0] }: TranscribedRegion): number {
  return one[0] - other[0] || one[1] - other[1] || one[2] - other[2];
}

/** A page number is always public, so a longer text never counts as one. OCR programs put text in the page's margins. */
function checkedFurniture({ furniture, lines }: TranscribedRegion): TranscribedRegion['furniture'] {
  const texts = lines.map(({ words }) => words.map(({ text }) => text).join(' '));
  if (furniture === 'page-number' && texts.some(({ length }) => length > maxPageNumberLength)) return 'margin';
  const isSentence = (text: string): boolean =>
    text.split(' ').length >= running.sentenceWords && /\p{Ll}{3}\.$/u.test(text);
  return furniture === 'running-line' && (lines.length > running.lines || texts.some(isSentence))
    ? undefined
    : furniture;
}

/** A word without a box is redacted if an area touches its line, or if its place is unknown. */
function withBlackened(line: TranscribedLine, box: Box | undefined, areas: readonly Box[]): TranscribedLine {
  if (areas.length === 0) return line;
  const isCovered = (place = box): boolean => place === undefined || areas.some((area) => overlaps(area, place));
  return { ...line, words: line.words.map((word) => (isCovered(word.box) ? { ...word, blackened: true } : word)) };
}

/** The boxes of neighbouring lines touch, so only the middle half of the height counts. */
export function overlaps([left, top, wide, high]: Box, [x, y, width, height]: Box): boolean {
  return left < x + width && x < left + wide && top < y + 0.75 * height && y + 0.25 * height < top + high;
}

export function hasBlackening({ blackened, regions }: TranscribedPage): boolean {
  const words = regions.flatMap(({ lines }) => lines.flatMap((line) => line.words));
  return blackened !== undefined || words.some((word) => word.blackened);
}

/** A redacted word keeps its punctuation, so that sentences and lists still end. */
export function shownText({ text, spelled = text, blackened }: TranscribedWord): string {
  return blackened ? maskedName + (/[.,;:)]{1,2}$/u.exec(text)?.[0] ?? '') : spelled;
}
