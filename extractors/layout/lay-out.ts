// Pages of words → the laid-out document: furniture apart, blocks in reading order, one canonical text.
import type { PageModel, ReadDocument, Word } from '#schemas/pages.ts';
import { readWords } from '../judgement/scan-layer.ts';
import { memoised } from '../text/memoised.ts';
import { type BodyPart, blocksOf, isTranscription } from './blocks.ts';
import { writeCanonical } from './canonical.ts';
import { bandsOf, partsInBands } from './columns/bands.ts';
import { captionParts } from './columns/margin-captions.ts';
import { numbersItems } from './columns/margin-notes.ts';
import { hasMatterColumns } from './columns/matter-columns.ts';
import { parallelText } from './columns/parallel-text.ts';
import { type PrintPart, printColumns } from './columns/print-columns.ts';
import { markContents } from './contents.ts';
import { findFurniture, withoutFormulas } from './furniture/furniture.ts';
import { withoutFillers } from './furniture/line-fillers.ts';
import { lineNumbers } from './furniture/line-numbers.ts';
import type { PageRows } from './furniture/page-labels.ts';
import { runningLinesOf, type SideColumn, sideColumns } from './furniture/side-columns.ts';
import { logicalPages } from './geometry/logical-pages.ts';
import { overlaysOf, withoutStruck, wordsIn } from './geometry/overlays.ts';
import { partedAtHeads } from './inner-heads.ts';
import { levelled } from './level.ts';
import { lineOf } from './lines.ts';
import type { ColumnBand, Furniture, FurnitureKind, Layout, Line, PagePart, PageStamp } from './model.ts';
import { confirmedContents } from './outline/outline.ts';
import { withRecurringHeadings } from './recurring-headings.ts';
import { type Row, rowsOf } from './rows.ts';
import { withPrintedWidths } from './scans/layer-widths.ts';
import { withScannedStyles } from './scans/styles.ts';
import { withSuperscripts } from './superscripts.ts';
import { type RowPart, withContinuedTables } from './tables/continued-tables.ts';
import { type Margin, marginsOf } from './transcriptions/margins.ts';
import { withoutMarks } from './transcriptions/marks.ts';
import { copiedPages } from './transcriptions/source-breaks.ts';
import { orderedColumns, statedParts } from './transcriptions/stated-regions.ts';

/** Lays out a read document. Pure: the same pages give the same layout. */
export function layOut({ info, pages: pdfPages }: ReadDocument & Pick<Layout, 'info'>): Layout {
  const logical = logicalPages(pdfPages, info.slice?.origins);
  const pages = withoutMarks(
    logical.pages
      .map(withPrintedWidths)
      .map(withScannedStyles)
      .map((page, i) => levelled(page, logical.origins[i]?.slope))
      .map(withSuperscripts),
  );
  const visibleOn = memoised(readWords);
  const margins = marginsOf(pages, visibleOn);
  const overlays = overlaysOf(pages, visibleOn, margins).map((own, i) => {
    const [page, origin] = [pages[i], logical.origins[i]];
    const part = info.slice?.indexPages.find((index) => index.page === origin?.page && index.side === origin.side);
    return page && part ? [...own, ...indexLines(page, without(visibleOn(page), wordsIn(own)), part)] : own;
  });
  const found = findBlocks(
    pages,
    memoised((page: PageModel) => without(visibleOn(page), wordsIn(overlays[page.number - 1] ?? []))),
    logical.origins.map((origin) => info.slice?.sharedStamps.filter(({ page }) => page === origin.page) ?? []),
    margins,
    logical.origins.map(
      ({ page, side }) => info.slice?.sharedBands?.find((own) => own.page === page && own.side === side)?.bands ?? [],
    ),
  );
  const { blocks: kept, furniture } = withoutStruck(
    pages,
    found.blocks,
    [...found.furniture, ...overlays.flat()],
    copiedPages(info, pages),
  );
  const blocks = withRecurringHeadings(partedAtHeads(pages, withoutFillers(pages, kept)));
  markContents(blocks, pages.length);
  const hidden = hiddenWords(pdfPages, memoised(readWords));
  const layout = {
    info,
    pdfPages,
    pages,
    origins: logical.origins,
    bands: found.bands,
    blocks,
    furniture,
    hidden,
    ...writeCanonical(blocks, furniture),
  };
  for (const { row } of confirmedContents(layout)) for (const block of row?.blocks ?? []) block.contents = true;
  return layout;
}

function indexLines(page: PageModel, words: readonly Word[], { between }: PagePart): Furniture[] {
  const [top, bottom] = between ?? [-Infinity, Infinity];
  const upright = words.filter(({ turned, baseline }) => !turned && top < baseline && baseline < bottom);
  return rowsOf(page, upright).flatMap(({ lines }) => lines.map((line): Furniture => ({ kind: 'index', line })));
}

/** Groups words into blocks in reading order, and separates what is printed in the margins. */
function findBlocks(
  pages: readonly PageModel[],
  wordsOn: (page: PageModel) => readonly Word[],
  stamps: readonly (readonly PageStamp[])[],
  margins: readonly Margin[],
  sharedBands: readonly (readonly ColumnBand[])[],
): Pick<Layout, 'blocks' | 'furniture' | 'bands'> {
  const numbers = lineNumbers(pages, wordsOn);
  const textWords = memoised((page: PageModel) => without(wordsOn(page), numbers.get(page.number)));
  const uprightWords = memoised((page: PageModel) => textWords(page).filter((word) => !word.turned));
  const parallel = parallelText(pages, uprightWords);
  const columns = new Map(parallel?.parts ?? printColumns(pages, uprightWords));
  const bands = new Map<number, readonly ColumnBand[]>();
  for (const [i, page] of parallel ? [] : pages.entries()) {
    const shared = sharedBands[i] ?? [];
    if (shared.length > 0) columns.set(page.number, partsInBands(uprightWords(page), shared));
    bands.set(page.number, shared.length > 0 ? shared : bandsOf(page, columns.get(page.number) ?? []));
  }
  const printed = new Map(columns.size > 0 ? columns : captionParts(pages, uprightWords));
  for (const page of pages.filter(({ transcription, number }) => transcription && !printed.has(number))) {
    const ordered = orderedColumns(uprightWords(page));
    if (ordered.length > 0) printed.set(page.number, ordered);
  }
  const wholeRows = pages.map((page) => rowsOf(page, uprightWords(page)));
  const transcribed = !parallel && !isTypescript(wholeRows) && isTranscription(pages, wholeRows);
  const twoColumns = new Set(transcribed ? pages.filter((_, i) => hasMatterColumns(wholeRows[i] ?? [])) : []);
  for (const [i, page] of pages.entries()) {
    const stated = statedParts(page, uprightWords(page), margins[i]?.insets ?? []);
    if (stated.length === 0) continue;
    printed.set(page.number, stated);
    twoColumns.delete(page);
  }
  for (const { number } of twoColumns) printed.delete(number);
  for (const { number } of pages)
    if (!printed.has(number) || printed.get(number) !== columns.get(number)) bands.delete(number);
  const sides = sideColumns(
    pages.filter((page) => !printed.has(page.number) && !twoColumns.has(page)),
    textWords,
  );
  const pageParts = pages.map((page, i): RowPart[] =>
    printed.has(page.number) || sides.has(page.number)
      ? rowParts(page, printed.get(page.number) ?? [besideOf(uprightWords(page), sides.get(page.number))])
      : [{ column: null, rows: wholeRows[i] ?? [] }],
  );
  const pageRows = pages.map((page, i) => allRows(page, pageParts[i] ?? []));
  const running = transcribed ? withoutFormulas(pageRows, findFurniture(pageRows)) : findFurniture(pageRows);
  const kinds = new Map([...volumeFurniture(pageRows, stamps), ...running]);
  const continued = twoColumns.size > 0 ? pageParts : withContinuedTables(pages, pageParts, kinds);
  const runningLines = [...running.keys()].filter((line) => running.get(line) === 'running-line');
  const furniture: Furniture[] = [];
  const parts: BodyPart[] = [];
  pages.forEach((page, i) => {
    const rows = pageRows[i]?.rows ?? [];
    const column = sides.get(page.number);
    const header = runningLinesOf(column, runningLines);
    furniture.push(
      ...header.map((line): Furniture => ({ kind: 'running-line', line })),
      ...furnitureOf(
        page,
        wordsOn(page),
        rows.flatMap((row) => row.lines),
        kinds,
        column,
        numbers.get(page.number),
      ),
    );
    for (const [k, part] of (continued[i] ?? []).entries()) {
      const body = part.rows
        .map((row) => ({ ...row, lines: row.lines.filter((line) => !kinds.has(line)) }))
        .filter((row) => row.lines.length > 0);
      const side =
        k === 0 && column ? { ...column, lines: column.lines.filter((line) => !header.includes(line)) } : undefined;
      const notes = side && !side.running && numbersItems(side.lines) ? side.lines : null;
      parts.push({
        page: part.page ?? page,
        rows: body,
        side: notes ? [] : sideLines(side),
        notes,
        isCaption: part.heading === true,
        print: part.column,
        followsBreak: k === 0 || part.column !== null,
      });
    }
  });
  return { blocks: blocksOf(parts, transcribed), furniture: [...furniture, ...(parallel?.translation ?? [])], bands };
}

/** A typist's lines are ragged too, but show their paragraphs. Minute books in two columns are read alike in both forms. */
function isTypescript(pages: readonly (readonly Row[])[]): boolean {
  const lines = pages.flat().flatMap((row) => row.lines);
  return 2 * lines.filter(({ typewritten }) => typewritten).length > lines.length && !pages.some(hasMatterColumns);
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

/** A column at the side is read before the text beside it, where it stands for the first time. */
function sideLines(side: SideColumn | undefined): readonly Line[] {
  return side && !side.running ? side.lines : [];
}
