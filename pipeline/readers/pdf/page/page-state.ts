// Holds the graphics state and the painted content while a page is interpreted.
import type { PageImage } from '#schemas/pages.ts';
import type { Layers } from '../document/optional-content.ts';
import { copyOf, type GraphicsState, initialState } from '../graphics/graphics-state.ts';
import type { Bounds } from '../matrix.ts';
import type { ActualText } from '../text/actual-text.ts';
import type { FontFace } from '../text/font-face.ts';
import { openText, type PrintedText } from '../text/printed-text.ts';
import type { GlyphCounts } from '../text/twin-glyphs.ts';
import type { PageFrame } from './page-frame.ts';
import type { Paragraphs } from './structure-tree.ts';

/** A painted region with its position in the painting order. */
export interface PaintedRegion {
  readonly order: number;
  readonly bounds: Bounds;
  /** `#rrggbb` if all of `bounds` has that colour; null if unknown. */
  readonly colour: string | null;
  /** True if it completely hides what was painted earlier. */
  readonly opaque: boolean;
  /** True for an image that is large enough in pixels to show text. */
  readonly image?: boolean;
}

/** A line segment; `width` is its thickness. */
export interface Stroke {
  readonly bounds: Bounds;
  readonly width: number;
}

export interface PaintedArea {
  readonly bounds: Bounds;
  readonly fill: string | null;
}

interface Mark {
  /** It is a hidden layer. */
  readonly hidden: boolean;
  readonly paragraph: number | undefined;
  readonly actualText?: Omit<ActualText, 'to'> | undefined;
}

export interface PageState {
  readonly frame: PageFrame;
  readonly layers: Layers;
  readonly fonts: ReadonlyMap<string, FontFace>;
  /** The paint mode of each path-painting operator, by pdf.js operator code. */
  readonly paintModes: ReadonlyMap<number, PaintMode>;
  /** How many drawings of each kind are kept. */
  readonly maxDrawings: number;
  state: GraphicsState;
  readonly saved: GraphicsState[];
  readonly paragraphs: Paragraphs;
  /** The open marked-content sequences. */
  readonly marks: Mark[];
  /** For each open group, whether it is a soft mask, whose content is not itself visible. */
  readonly groups: boolean[];
  /** Painting order counter. */
  order: number;
  clipPending: boolean;
  /** The last operator switched soft masks off, as pdf.js does before an image with a mask of its own. */
  maskedImageNext: boolean;
  readonly text: PrintedText;
  readonly regions: PaintedRegion[];
  readonly strokes: Stroke[];
  readonly areas: PaintedArea[];
  readonly images: PageImage[];
  /** Filled shapes that may be letters. */
  readonly shapes: Bounds[];
  readonly glyphs: GlyphCounts;
}

export type PaintMode = 'fill' | 'stroke' | 'both' | 'none';

export interface PageStateOptions
  extends Pick<PageState, 'frame' | 'layers' | 'fonts' | 'paintModes' | 'maxDrawings' | 'paragraphs'> {
  readonly maxCharacters: number;
}

export function createPageState({ maxCharacters, ...source }: PageStateOptions): PageState {
  const { frame } = source;
  return {
    ...source,
    state: initialState(frame.toDisplay, [0, 0, frame.width, frame.height]),
    saved: [],
    marks: [],
    groups: [],
    order: 0,
    clipPending: false,
    maskedImageNext: false,
    text: openText(maxCharacters),
    regions: [],
    strokes: [],
    areas: [],
    images: [],
    shapes: [],
    glyphs: new Map(),
  };
}

/** Deeper nesting than this is an attack; the states below it are then shared. */
const deepestSave = 5_000;

export function save(page: PageState): void {
  if (page.saved.length < deepestSave) page.saved.push(copyOf(page.state));
}

export function restore(page: PageState): void {
  const before = page.saved.pop();
  if (before !== undefined) page.state = before;
}

/** Resets the graphics state, which annotations do not inherit from the page. */
export function resetState(page: PageState): void {
  page.saved.length = 0;
  page.groups.length = 0;
  page.state = initialState(page.frame.toDisplay, [0, 0, page.frame.width, page.frame.height]);
}

export function inHiddenLayer(page: PageState): boolean {
  return page.marks.some(({ hidden }) => hidden);
}

export function inMask(page: PageState): boolean {
  return page.groups.includes(true);
}

/** Adds to a list unless it is full. */
export function keep<Item>(page: PageState, list: Item[], item: Item): void {
  if (list.length < page.maxDrawings) list.push(item);
}
