// Builds the page model of one PDF page.
import type { OperatorChunk, OperatorSink, Page } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import type { ReadLimits } from '#pipeline/system/limits.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { OpenPdf } from '../document/open-pdf.ts';
import { graphicsOperators } from '../graphics/graphics-operators.ts';
import { outlineRows } from '../graphics/outline-rows.ts';
import { paintModeCodes, pathOperators } from '../graphics/path-operators.ts';
import { rulesOf } from '../graphics/rules.ts';
import { boundsOf, boxOf, rounded } from '../matrix.ts';
import { core } from '../patches/pdfjs.ts';
import { assembleWords } from '../text/printed-text.ts';
import { type Operator, textOperators } from '../text/text-operators.ts';
import { textTrust } from '../text/text-trust.ts';
import { twinGlyphs } from '../text/twin-glyphs.ts';
import { linksOf, withoutRedacted } from './links.ts';
import { type PageFrame, pageFrame } from './page-frame.ts';
import { createPageState, type PageState } from './page-state.ts';
import { pageWords } from './page-words.ts';
import { redactionMarksOf } from './redaction-marks.ts';
import { taggedParagraphs } from './structure-tree.ts';
import { backdropOf } from './visibility.ts';

/** Operator handlers, indexed by pdf.js operator code. */
const operators = operatorTable({ ...textOperators, ...graphicsOperators, ...pathOperators });
const paintModes = paintModeCodes(core.OPS);

function operatorTable(byName: Readonly<Record<string, Operator>>): readonly (Operator | undefined)[] {
  const table: (Operator | undefined)[] = [];
  for (const [name, operator] of Object.entries(byName)) {
    const code = core.OPS[name];
    if (code === undefined) throw new RangeError(`pdf.js has no operator ${name}`);
    table[code] = operator;
  }
  return table;
}

/** US Letter: the fallback for a page without a usable size, as in pdf.js. */
const letter = [0, 0, 612, 792] as const;

/** `page` is null if not even its size is known. */
export function frameOf(page: Page | null): PageFrame {
  return page === null ? pageFrame(letter, 0, 1) : pageFrame(boundsOf(page.view) ?? letter, page.rotate, page.userUnit);
}

/** Thrown when a page exceeds the character limit. */
export class PageTooFull extends Error {
  override readonly name = 'PageTooFull';
}

/** Reads the page with a 1-based number. Rejects if it is unreadable. */
export async function readPage(pdf: OpenPdf, page: Page, number: number, limits: ReadLimits): Promise<PageModel> {
  const pageState = await interpretPage(pdf, page, number, limits);
  const { frame, regions, images, areas } = pageState;
  const { width, height } = frame;
  const rows = outlineRows(pageState.shapes);
  const twins = twinGlyphs(pageState.glyphs);
  const rules = rulesOf(pageState.strokes);
  const printed = assembleWords(pageState.text, rules);
  const marks = redactionMarksOf(page, frame, limits.pageDrawings);
  const { words, styles, suspectGlyphs, shown } = pageWords(printed, backdropOf(width, height, regions, marks));
  return {
    ...blankPage(number, frame),
    textSource: words.length > 0 ? 'text-layer' : 'none',
    textTrust: textTrust(printed, shown, pageState.text.controls),
    styles,
    words,
    rules,
    areas: areas.map(({ bounds, fill }) => ({ box: boxOf(bounds), fill })),
    images,
    links: withoutRedacted(await linksOf(page, frame, limits.pageDrawings), words, marks.map(boxOf)),
    ...(marks.length === 0 ? {} : { redactionMarks: marks.map(boxOf) }),
    ...(rows.length === 0 ? {} : { outlineRows: rows }),
    ...(twins === 0 ? {} : { twinGlyphs: twins }),
    ...(suspectGlyphs.length === 0 ? {} : { suspectGlyphs: suspectGlyphs.slice(0, limits.pageDrawings) }),
  };
}

async function interpretPage(pdf: OpenPdf, page: Page, number: number, limits: ReadLimits): Promise<PageState> {
  const { fonts, layers, handler } = pdf;
  const { pageDrawings: maxDrawings, pageCharacters: maxCharacters } = limits;
  const paragraphs = await taggedParagraphs(page);
  const pageState = createPageState({
    frame: frameOf(page),
    layers,
    fonts,
    paragraphs,
    paintModes,
    maxDrawings,
    maxCharacters,
  });
  const task = new core.WorkerTask(`page ${number}`);
  const intent = core.RenderingIntentFlag.DISPLAY | core.RenderingIntentFlag.OPLIST;
  const { sink, firstError } = sinkFor(pageState);
  await page.getOperatorList({ handler, sink, task, intent });
  if (firstError() !== null) throw firstError();
  if (pageState.text.full) throw new PageTooFull('The page exceeds the character limit');
  return pageState;
}

/** pdf.js swallows errors thrown by the sink, so the first one is saved and rethrown by the caller. */
function sinkFor(pageState: PageState): { sink: OperatorSink; firstError: () => unknown } {
  let firstError: unknown = null;
  const enqueue = (chunk: OperatorChunk): void => {
    try {
      paint(pageState, chunk);
    } catch (error) {
      firstError ??= error;
    }
  };
  return { sink: { ready: Promise.resolve(), enqueue }, firstError: () => firstError };
}

function paint(pageState: PageState, { fnArray, argsArray, length }: OperatorChunk): void {
  for (let index = 0; index < length; index += 1) {
    operators[fnArray[index] ?? 0]?.(pageState, argsArray[index] ?? []);
  }
}

/** A page with nothing on it. */
export function blankPage(number: number, { width, height, rotation }: PageFrame): PageModel {
  return {
    number,
    width: rounded(width),
    height: rounded(height),
    rotation,
    textSource: 'none',
    textTrust: 0,
    ocrConfidence: null,
    failed: null,
    styles: [],
    words: [],
    rules: [],
    areas: [],
    images: [],
    links: [],
  };
}
