// Plans the pages of a public PDF: what is shown, what is painted out, and which words form the text layer.

import { boxesAlong } from '#extractors/annotations/scan-places.ts';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { FurnitureKind, Layout, Line, PlacedWord } from '#extractors/layout/model.ts';
import type { OpenLines } from '#extractors/privacy/publication/open-lines.ts';
import { median } from '#pipeline/readers/formats/transcriptions/measure.ts';
import { type Bounds, identity, intersection } from '#pipeline/readers/pdf/matrix.ts';
import { ocrLimits } from '#pipeline/system/limits.ts';
import type { Box, LayerFinding, PageModel, Word } from '#schemas/pages.ts';
import type { MaskedArea } from '#schemas/record.ts';
import { type Skew, type TextLine, textLineOf } from '../pdf-writer/invisible-text.ts';
import type { PageShape, Quad, Redactions, Scan, ScanLine } from '../pdf-writer/messages.ts';
import { cornersOf, geometryOf, lineQuads } from './page-geometry.ts';
import { isScan, isStated, scanLineOf, typesetScan } from './scan-lines.ts';
import { runsOf, windowMargin, windowsOf } from './windows.ts';

export interface PagePlan {
  readonly page: PageShape;
  readonly redactions: Redactions;
  readonly lines: readonly TextLine[];
  /** The same lines in the layout, still with their masked words. Omitted if the page is withheld. */
  readonly text?: { readonly lines: readonly Line[]; readonly skew: Skew };
}

export interface PublicMeeting {
  readonly layout: Layout;
  readonly open: OpenLines;
  /** The canonical text with `█` in place of each masked character. */
  readonly masked: string;
  /** The PDF pages on which another meeting ends or begins. */
  readonly shared: { readonly first: number | null; readonly last: number | null };
  /** A mask applies to the meeting, even if its text does not have the words. */
  readonly hasMasks: boolean;
  readonly maskedAreas?: readonly MaskedArea[] | undefined;
  readonly isInVolume: boolean;
  readonly hasOcr: boolean;
  /** The pages that wait for a reviewer's release. */
  readonly unchecked: readonly number[];
}

type Painted = Record<Exclude<keyof Redactions, 'erased' | 'scan'>, Quad[]>;

/** In line heights. Accents and italics reach beyond a word's box, and OCR boxes are tight. */
const paintMargin = 0.15;
/** Points around hidden words and Redact annotations. */
const hiddenMargin = 1;
/** Findings that leave no text unread, even without OCR. */
const readable: ReadonlySet<LayerFinding | undefined> = new Set([undefined, 'blank', 'hidden-layer'] as const);
/** Shown where they are open, but no part of the text. */
const unsearchable: ReadonlySet<FurnitureKind | undefined> = new Set(['struck', 'watermark'] as const);

/** One page at a time. Pages that hold nothing of this meeting are left out. */
export async function* pagePlans(
  meeting: PublicMeeting,
  measure: (page: PageModel) => Promise<Skew>,
): AsyncGenerator<PagePlan> {
  const { layout, shared } = meeting;
  const kinds = new Map(layout.furniture.map(({ kind, line }) => [line, kind]));
  const body = layout.blocks.flatMap(({ lines }) => lines);
  const linesOn = Map.groupBy(layout.lines, ({ page }) => page);
  const hiddenOn = Map.groupBy(layout.hidden, ({ page }) => page);
  const logicalPages = Map.groupBy(layout.pages, ({ number }) => pdfPageOf(layout, number));
  for (const model of layout.pdfPages) {
    if (model.layerFinding === 'typed-copy') continue;
    const { number, width, height, rotation } = model;
    const page = { number, width, height, rotation };
    const logical = (logicalPages.get(number) ?? []).map((part) => part.number);
    const lines = logical.flatMap((part) => linesOn.get(part) ?? []);
    const isShared = number === shared.first || number === shared.last;
    const isForeign = isShared || lines.some((line) => kinds.get(line) === 'index');
    if (isForeign && lines.every((line) => kinds.has(line)) && layout.pdfPages.length > 1) continue;
    if (isUnread(model, meeting) || meeting.unchecked.includes(number)) {
      const bands = [cornersOf([0, 0, width, height])];
      yield { page, lines: [], redactions: { windows: [], bands, erased: [], closed: [], masked: [] } };
      continue;
    }
    const skew = await measure(model);
    const parts = logical.map((part) =>
      planPart(meeting, { number: part, lines: linesOn.get(part) ?? [], skew }, body, kinds),
    );
    const all = (name: keyof Painted): Quad[] => parts.flatMap((part) => part[name]);
    const text = parts.flatMap((part) => part.lines);
    const { erased, blackouts } = hiddenAreas(model, hiddenOn.get(number)?.map(({ word }) => word) ?? [], text);
    const scanLines = parts.flatMap((part) => part.scanLines);
    const redactions = {
      windows: meeting.open.hasClosed || isForeign ? all('windows') : null,
      bands: all('bands'),
      erased,
      closed: all('closed'),
      masked: [...all('masked'), ...blackouts, ...maskedInk(meeting, model, skew)],
      scan: scanOf(meeting, model, lines, { lines: scanLines, redacted: blackouts }),
    };
    const hidesAny = meeting.hasMasks || redactions.windows !== null || redactions.masked.length > 0;
    // A model's line may lie on the ink of another, and OCR may have skipped a word that was masked before.
    const isUnsure = model.machineTranscription || model.isReread;
    // Unless a transcription was corrected, the image shows the text before the correction, which no mask can reach.
    const isTypeset = (isUnsure && hidesAny) || (model.hasCorrectedLines && !model.transcribedLines);
    yield {
      page,
      redactions: isTypeset
        ? {
            ...redactions,
            erased: [],
            closed: [],
            masked: [],
            scan: typesetScan(
              parts.flatMap((part) => part.typeset),
              median(model.words.map(({ style }) => model.styles[style]?.size ?? 0)),
            ),
          }
        : redactions,
      lines: text,
      text: { lines: parts.flatMap((part) => part.searchable), skew },
    };
  }
}

/** The boxes are taken as OCR gives them: without the skew of the image, unless the page's text layer is read. */
function maskedInk({ maskedAreas = [] }: PublicMeeting, { number, ocrConfidence }: PageModel, skew: Skew): Quad[] {
  return maskedAreas
    .flatMap(({ page, first, last }) => (page === number ? boxesAlong(first, last) : []))
    .map((box) => {
      const [a, b, c, d, e, f] = ocrConfidence === null ? identity : skew(box);
      return cornersOf(grown(box, hiddenMargin)).map(([x, y]) => [a * x + c * y + e, b * x + d * y + f]);
    });
}

/** A masked name may also be in a signature, in a note that was not transcribed or on the facing page. */
function scanOf(
  { hasMasks, isInVolume, open }: PublicMeeting,
  page: PageModel,
  printed: readonly Line[],
  { lines, redacted }: Omit<Scan, 'hides'>,
): Scan | undefined {
  if (!isScan(page, printed)) return undefined;
  const isMasked = hasMasks || lines.some(({ words }) => words.some((word) => word.isMasked));
  const mayShowClosed = open.hasClosed && printed.some(({ words }) => words.some(isStated));
  // A redaction in a transcription leaves the ink in the image.
  const isRedacted = page.transcription !== undefined && redacted.length > 0;
  if (isMasked || isRedacted || mayShowClosed) return { lines, redacted, hides: 'unread' };
  return isInVolume ? { lines, redacted: [], hides: 'sides' } : undefined;
}

/** Redacted areas become black. Other hidden words are erased, unless public text is printed over them. */
function hiddenAreas(
  { redactionMarks = [] }: PageModel,
  hidden: readonly Word[],
  lines: readonly TextLine[],
): { erased: Quad[]; blackouts: Quad[] } {
  const shown = lines.flatMap(({ words }) => words.map(({ box }) => grown(box, -hiddenMargin)));
  const quadOf = (box: Box): Quad => cornersOf(grown(box, hiddenMargin));
  const drawn = hidden.filter((word) => word.hidden !== 'invisible' && word.hidden !== 'off-page');
  const redacted = drawn.filter((word) => word.hidden === 'redacted');
  return {
    erased: drawn
      .map(({ box }) => box)
      .filter((box) => !shown.some((other) => intersection(other, grown(box, -hiddenMargin))))
      .map(quadOf),
    blackouts: [...redacted.map(({ box }) => box), ...redactionMarks].map(quadOf),
  };
}

const grown = ([x, y, width, height]: Box, by: number): Bounds => [x - by, y - by, x + width + by, y + height + by];

/** Nothing is known of what such a page says. An image beyond the limit is not rendered, and may have covered text. */
function isUnread({ failed, handwritten, layerFinding, images }: PageModel, { hasOcr }: PublicMeeting): boolean {
  const isTooLarge = images.some((image) => image.pixelWidth * image.pixelHeight > ocrLimits.imageMegapixels * 1e6);
  return failed !== null || handwritten === true || isTooLarge || !(hasOcr || readable.has(layerFinding));
}

function planPart(
  meeting: PublicMeeting,
  { number, lines, skew }: { number: number; lines: readonly Line[]; skew: Skew },
  allBody: readonly Line[],
  kinds: ReadonlyMap<Line, FurnitureKind>,
): Painted & { lines: TextLine[]; scanLines: ScanLine[]; typeset: ScanLine[]; searchable: Line[] } {
  const { layout, open, masked } = meeting;
  const geometry = geometryOf(layout, number, skew);
  const { quadOf, quadsAround } = geometry;
  const painted = (words: readonly PlacedWord[]): Quad[] => [...quadsAround(words, paintMargin), ...lineQuads(words)];
  const isOpen = (line: Line): boolean => open.lines.has(line);
  const isMasked = ({ start, end }: PlacedWord): boolean => masked.slice(start, end).includes('█');
  const body = lines.filter((line) => !kinds.has(line));
  const surroundings = surroundingsOf(meeting, number, body, allBody);
  const { windows, bands } = windowsOf(layout, { number, body, isOpen, ...surroundings }, geometry);
  // The box of a watermark spans the text behind it.
  const printed = lines.filter((line) => kinds.get(line) !== 'watermark');
  const isOcr = 2 * body.filter(({ source }) => source === 'ocr').length > body.length;
  const apart = printed.filter((line) => isOpen(line) && (kinds.has(line) || (line.source === 'ocr') !== isOcr));
  const maskedRuns = lines
    .filter((line) => isOpen(line) || kinds.get(line) === 'watermark')
    .flatMap(({ words }) => runsOf(words, (one, next) => isMasked(one) === isMasked(next)))
    .filter((words) => words.some(isMasked));
  const searchable = lines.filter((line) => isOpen(line) && !unsearchable.has(kinds.get(line)));
  return {
    windows: [
      ...windows.map((bounds) => quadOf(bounds, isOcr)),
      ...apart.flatMap(({ words }) => quadsAround(words, windowMargin)),
    ],
    bands: bands.map((bounds) => quadOf(bounds, isOcr)),
    closed: printed.filter((line) => !isOpen(line)).flatMap(({ words }) => painted(words)),
    masked: maskedRuns.flatMap(painted),
    scanLines: printed.map((line) =>
      scanLineOf(line, geometry, isOpen(line), (word) => isOpen(line) && isMasked(word)),
    ),
    typeset: searchable.flatMap((line) =>
      runsOf(line.words, (one, next) => one.word.line === next.word.line).map((words) =>
        scanLineOf({ ...line, words }, geometry, true, isMasked),
      ),
    ),
    searchable,
    lines: searchable.map((line) =>
      textLineOf(
        layout,
        line,
        line.words.filter((word) => !isMasked(word)),
        skew,
      ),
    ),
  };
}

/** What has no words belongs to the line before it. A page without text must lie within one open item. */
function surroundingsOf(
  { layout, open, shared }: PublicMeeting,
  number: number,
  body: readonly Line[],
  allBody: readonly Line[],
): { isOpenAbove: boolean; isOpenBelow: boolean } {
  const before = allBody.findLast(({ page }) => page < number);
  const after = allBody.find(({ page }) => page > number);
  const page = pdfPageOf(layout, number);
  const isOpen = (line: Line | undefined): boolean => !open.hasClosed || (line !== undefined && open.lines.has(line));
  const item = before && open.items.get(before);
  const isWithinItem = item !== undefined && after !== undefined && open.items.get(after) === item;
  const isKnown = body.length > 0 || !open.hasClosed || isWithinItem;
  return {
    isOpenAbove: isKnown && page !== shared.first && (before === undefined || isOpen(before)),
    isOpenBelow: isKnown && page !== shared.last && isOpen(after),
  };
}
