// Pages of words → the laid-out document: furniture apart, blocks in reading order, one canonical text.
import type { PageModel, ReadDocument, Word } from '../../schemas/pages.ts';
import { readWords } from '../judgement/scan-layer.ts';
import { writeCanonical } from './canonical.ts';
import { markContents } from './contents.ts';
import { type RowPart, withContinuedTables } from './continued-tables.ts';
import { findFurniture } from './furniture.ts';
import { logicalPages } from './geometry/logical-pages.ts';
import { overlaysOf, withoutStruck, wordsIn } from './geometry/overlays.ts';
import { withScannedStyles } from './geometry/scanned-styles.ts';
import { partedAtHeads } from './inner-heads.ts';
import { levelled } from './level.ts';
import { withoutFillers } from './line-fillers.ts';
import { lineNumbers } from './line-numbers.ts';
import { lineOf } from './lines.ts';
import { captionParts } from './margin-captions.ts';
import { numbersItems, withMarginNotes } from './margin-notes.ts';
import type { Block, CellPlace, Furniture, FurnitureKind, Layout, Line, PageStamp, PrintColumn } from './model.ts';
import type { PageRows } from './page-labels.ts';
import {
  goesOnOverBreak,
  goesOnTranscribed,
  paragraphsOf,
  rightEdgeOf,
  transcribedParagraphsOf,
} from './paragraphs.ts';
import { parallelText } from './parallel-text.ts';
import { type PrintPart, printColumns } from './print-columns.ts';
import { withRecurringHeadings } from './recurring-headings.ts';
import { type Region, regionsOf } from './regions.ts';
import { type Row, rowsOf } from './rows.ts';
import { type SideColumn, sideColumns } from './side-columns.ts';
import { withSuperscripts } from './superscripts.ts';
import { isTranscribed, type TextColumn } from './transcriptions.ts';

/** Lays out a read document. Pure: the same pages give the same layout. */
export function layOut({ info, pages: pdfPages }: ReadDocument & Pick<Layout, 'info'>): Layout {
  const logical = logicalPages(pdfPages, info.slice?.origins);
  const pages = logical.pages
    .map(withScannedStyles)
    .map((page, i) => levelled(page, logical.origins[i]?.slope))
    .map(withSuperscripts);
  const visibleOn = perPage(readWords);
  const overlays = overlaysOf(pages, visibleOn).map((own, i) => {
    const [page, origin] = [pages[i], logical.origins[i]];
    const isIndex = info.slice?.indexPages.some((index) => index.page === origin?.page && index.side === origin.side);
    return page && isIndex ? [...own, ...indexLines(page, without(visibleOn(page), wordsIn(own)))] : own;
  });
  const found = findBlocks(
    pages,
    perPage((page) => without(visibleOn(page), wordsIn(overlays[page.number - 1] ?? []))),
    logical.origins.map((origin) => info.slice?.sharedStamps.filter(({ page }) => page === origin.page) ?? []),
  );
  const { blocks: kept, furniture } = withoutStruck(pages, found.blocks, [...found.furniture, ...overlays.flat()]);
  const blocks = withRecurringHeadings(partedAtHeads(pages, withoutFillers(pages, kept)));
  markContents(blocks, pages.length);
  const hidden = hiddenWords(pdfPages, perPage(readWords));
  return {
    info,
    pdfPages,
    pages,
    origins: logical.origins,
    blocks,
    furniture,
    hidden,
    ...writeCanonical(blocks, furniture),
  };
}

function indexLines(page: PageModel, words: readonly Word[]): Furniture[] {
  const upright = words.filter(({ turned }) => !turned);
  return rowsOf(page, upright).flatMap(({ lines }) => lines.map((line): Furniture => ({ kind: 'index', line })));
}

/** Groups words into blocks in reading order, and separates what is printed in the margins. */
function findBlocks(
  pages: readonly PageModel[],
  wordsOn: (page: PageModel) => readonly Word[],
  stamps: readonly (readonly PageStamp[])[],
): Pick<Layout, 'blocks' | 'furniture'> {
  const numbers = lineNumbers(pages, wordsOn);
  const textWords = perPage((page) => without(wordsOn(page), numbers.get(page.number)));
  const uprightWords = perPage((page) => textWords(page).filter((word) => !word.turned));
  const parallel = parallelText(pages, uprightWords);
  const columns = parallel?.parts ?? printColumns(pages, uprightWords);
  const printed = columns.size > 0 ? columns : captionParts(pages, uprightWords);
  const sides = sideColumns(
    pages.filter((page) => !printed.has(page.number)),
    textWords,
  );
  const pageParts = pages.map((page) =>
    rowParts(page, printed.get(page.number) ?? [besideOf(uprightWords(page), sides.get(page.number))]),
  );
  const pageRows = pages.map((page, i) => allRows(page, pageParts[i] ?? []));
  const kinds = new Map([...volumeFurniture(pageRows, stamps), ...findFurniture(pageRows)]);
  const continued = withContinuedTables(pages, pageParts, kinds);
  const furniture: Furniture[] = [];
  const parts: BodyPart[] = [];
  let tables = 0;
  pages.forEach((page, i) => {
    const rows = pageRows[i]?.rows ?? [];
    furniture.push(
      ...furnitureOf(
        page,
        wordsOn(page),
        rows.flatMap((row) => row.lines),
        kinds,
        sides.get(page.number),
        numbers.get(page.number),
      ),
    );
    for (const [k, part] of (continued[i] ?? []).entries()) {
      const body = part.rows
        .map((row) => ({ ...row, lines: row.lines.filter((line) => !kinds.has(line)) }))
        .filter((row) => row.lines.length > 0);
      const side = k === 0 ? sides.get(page.number) : undefined;
      const notes = side && !side.running && numbersItems(side.lines) ? side.lines : null;
      const regions = [...(notes ? [] : sideRegion(side)), ...regionsOf(part.page ?? page, body)];
      const edge = rightEdgeOf(body.flatMap((row) => row.lines));
      const columns = part.heading ? [] : regions.flatMap((region) => columnsOf(region, edge, () => tables++));
      const caption = part.heading ? oneBlock(body) : [];
      parts.push({ columns, caption, edge, notes, print: part.column, followsBreak: k === 0 || part.column !== null });
    }
  });
  return { blocks: blocksOf(parts, pages[0]?.width ?? 0), furniture: [...furniture, ...(parallel?.translation ?? [])] };
}

/** The text of a page or of a column of print, before it is divided into paragraphs. */
interface BodyPart {
  readonly columns: readonly BodyColumn[];
  /** Set instead of `columns` for a heading in the margin. */
  readonly caption: Block[];
  readonly edge: number;
  readonly notes: SideColumn['lines'] | null;
  readonly print: PrintColumn | null;
  readonly followsBreak: boolean;
}

interface BodyColumn extends TextColumn {
  readonly cell: CellPlace | null;
}

function blocksOf(parts: readonly BodyPart[], pageWidth: number): Block[] {
  const transcribed = isTranscribed(
    parts.flatMap(({ columns }) => columns),
    pageWidth,
  );
  const blocks: Block[] = [];
  for (const { columns, caption, edge, notes, print, followsBreak } of parts) {
    const paragraphs = columns.flatMap(({ lines, edge, cell }) =>
      (transcribed ? transcribedParagraphsOf(lines) : paragraphsOf(lines, edge)).map(
        (own): Block => ({ lines: own, cell, print, contents: false, start: 0, end: 0 }),
      ),
    );
    const own = [...caption, ...paragraphs];
    if (followsBreak) joinOverBreak(blocks, own, edge, transcribed);
    blocks.push(...(notes ? withMarginNotes(own, notes) : own));
  }
  return blocks;
}

/**
 * Parts of two pages cannot show that a line is running. Only the outermost rows count, and never the meeting's first,
 * because formulaic minutes also repeat their titles and items from page to page.
 */
function volumeFurniture(
  pages: readonly PageRows[],
  stamps: readonly (readonly PageStamp[])[],
): [Line, FurnitureKind][] {
  return pages.flatMap(({ rows }, i) => {
    const running = stamps[i]?.filter(({ kind }) => kind === 'page-number' || kind === 'running-line') ?? [];
    const outermost = rows.filter((_, at) => (at === 0 ? i > 0 : at === rows.length - 1));
    return outermost
      .flatMap(({ lines }) => lines)
      .flatMap((line): [Line, FurnitureKind][] => {
        const stamp = running.find(
          ({ text, baseline }) => line.text === text && Math.abs(line.baseline - baseline) < line.size / 2,
        );
        return stamp ? [[line, stamp.kind]] : [];
      });
  });
}

/** Several rules ask for the same words of a page. */
function perPage(wordsOf: (page: PageModel) => readonly Word[]): (page: PageModel) => readonly Word[] {
  const known = new Map<PageModel, readonly Word[]>();
  return (page) => {
    const words = known.get(page) ?? wordsOf(page);
    known.set(page, words);
    return words;
  };
}

function without(words: readonly Word[], others: ReadonlySet<Word> | undefined): readonly Word[] {
  return others?.size ? words.filter((word) => !others.has(word)) : words;
}

/** The whole page as one part, without a column at its side. */
function besideOf(words: readonly Word[], side: SideColumn | undefined): PrintPart {
  return { words: without(words, side?.words), column: null };
}

function rowParts(page: PageModel, parts: readonly PrintPart[]): RowPart[] {
  return parts.map(({ words, ...part }) => ({ ...part, rows: rowsOf(page, words) }));
}

function allRows(page: PageModel, parts: readonly RowPart[]): PageRows {
  const rows = parts.flatMap((part) => part.rows);
  const sorted = parts.length > 1 ? rows.toSorted((a, b) => a.baseline - b.baseline) : rows;
  return { page: page.number, height: page.height, rows: sorted };
}

function hiddenWords(
  pages: readonly PageModel[],
  wordsOn: (page: PageModel) => readonly Word[],
): { page: number; word: Word }[] {
  return pages.flatMap((page) => {
    if (wordsOn(page).length === page.words.length) return [];
    const read = new Set(wordsOn(page));
    return page.words.filter((word) => !read.has(word)).map((word) => ({ page: page.number, word }));
  });
}

function furnitureOf(
  page: PageModel,
  words: readonly Word[],
  lines: readonly Line[],
  kinds: ReadonlyMap<Line, FurnitureKind>,
  side: SideColumn | undefined,
  numbers: ReadonlySet<Word> | undefined,
): Furniture[] {
  const running = lines.flatMap((line) => {
    const kind = kinds.get(line);
    return kind ? [{ kind, line }] : [];
  });
  const turned = words.filter((word) => word.turned);
  const runs = [turned, [...(numbers ?? [])]].filter((words) => words.length > 0);
  const margins = [...(side?.running ? side.lines : []), ...runs.map((words) => lineOf(page, words))];
  return [...running, ...margins.map((line): Furniture => ({ kind: 'margin', line }))];
}

/** All lines of some rows as one block. */
function oneBlock(rows: readonly Row[]): Block[] {
  const lines = rows.flatMap((row) => row.lines);
  return lines.length > 0 ? [{ lines, cell: null, print: null, caption: true, contents: false, start: 0, end: 0 }] : [];
}

function columnsOf(region: Region, edge: number, nextTable: () => number): BodyColumn[] {
  if (region.kind === 'flow') {
    const own = rightEdgeOf(region.lines);
    return [{ lines: region.lines, edge: region.column ? own : Math.max(edge, own), cell: null }];
  }
  const table = nextTable();
  const edges = Array.from({ length: region.columns }, (_, c) =>
    rightEdgeOf(region.rows.flatMap((row) => row[c] ?? [])),
  );
  return region.rows.flatMap((cells, row) =>
    cells.map((lines, column) => ({
      lines,
      edge: edges[column] ?? edge,
      cell: { table, row, column, columns: region.columns },
    })),
  );
}

/** A column at the side is read before the text beside it, where it stands for the first time. */
function sideRegion(side: SideColumn | undefined): Region[] {
  return side && !side.running ? [{ kind: 'flow', lines: [...side.lines], column: true }] : [];
}

/** Moves the head of a page's or column's first block into the last block of the one before, where a sentence runs on. */
function joinOverBreak(before: readonly Block[], page: Block[], edge: number, transcribed: boolean): void {
  const last = before.at(-1);
  const first = page[0];
  if (!last || !first || first.cell || last.cell) return;
  const goesOn = transcribed
    ? goesOnTranscribed(last.lines, first.lines, page[1]?.lines[0])
    : goesOnOverBreak(last.lines, first.lines, edge);
  if (!goesOn) return;
  last.lines.push(...first.lines);
  page.shift();
}
