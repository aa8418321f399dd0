// Holds the graphics state and the painted content while a page is interpreted.
import type { PageImage } from '../../../schemas/pages.ts';
import type { Layers } from '../document/optional-content.ts';
import { copyOf, type GraphicsState, initialState } from '../graphics/graphics-state.ts';
import type { Bounds } from '../matrix.ts';
import type { FontFace } from '../text/font-face.ts';
import { openText, type PrintedText } from '../text/printed-text.ts';
import type { GlyphCounts } from '../text/twin-glyphs.ts';
import type { PageFrame } from './page-frame.ts';

/** A painted region with its position in the painting order. */
export interface Coat {
  readonly order: number;
  readonly bounds: Bounds;
  /** `#rrggbb` if all of `bounds` has that colour; null if unknown. */
  readonly colour: string | null;
  /** True if it completely hides what was painted earlier. */
  readonly opaque: boolean;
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

export interface Sheet {
  readonly frame: PageFrame;
  readonly layers: Layers;
  readonly fonts: ReadonlyMap<string, FontFace>;
  /** The paint mode of each path-painting operator, by pdf.js operator code. */
  readonly paintings: ReadonlyMap<number, Painting>;
  /** How many drawings of each kind are kept. */
  readonly mostDrawings: number;
  state: GraphicsState;
  readonly saved: GraphicsState[];
  /** For each open marked-content sequence, whether it is in a hidden layer. */
  readonly marks: boolean[];
  /** For each open group, whether it is a soft mask, whose content is not itself visible. */
  readonly groups: boolean[];
  /** Painting order counter. */
  order: number;
  clipPending: boolean;
  /** The last operator switched soft masks off, as pdf.js does before an image with a mask of its own. */
  maskedImageNext: boolean;
  readonly text: PrintedText;
  readonly coats: Coat[];
  readonly strokes: Stroke[];
  readonly areas: PaintedArea[];
  readonly images: PageImage[];
  /** Filled shapes that may be letters. */
  readonly shapes: Bounds[];
  readonly glyphs: GlyphCounts;
}

export type Painting = 'fill' | 'stroke' | 'both' | 'none';

export interface SheetSource extends Pick<Sheet, 'frame' | 'layers' | 'fonts' | 'paintings' | 'mostDrawings'> {
  readonly mostCharacters: number;
}

export function openSheet({ mostCharacters, ...source }: SheetSource): Sheet {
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
    text: openText(mostCharacters),
    coats: [],
    strokes: [],
    areas: [],
    images: [],
    shapes: [],
    glyphs: new Map(),
  };
}

/** Deeper nesting than this is an attack; the states below it are then shared. */
const deepestSave = 5_000;

export function save(sheet: Sheet): void {
  if (sheet.saved.length < deepestSave) sheet.saved.push(copyOf(sheet.state));
}

export function restore(sheet: Sheet): void {
  const before = sheet.saved.pop();
  if (before !== undefined) sheet.state = before;
}

/** Resets the graphics state, which annotations do not inherit from the page. */
export function startAfresh(sheet: Sheet): void {
  sheet.saved.length = 0;
  sheet.groups.length = 0;
  sheet.state = initialState(sheet.frame.toDisplay, [0, 0, sheet.frame.width, sheet.frame.height]);
}

export function inHiddenLayer(sheet: Sheet): boolean {
  return sheet.marks.includes(true);
}

export function inMask(sheet: Sheet): boolean {
  return sheet.groups.includes(true);
}

/** Adds to a list unless it is full. */
export function keep<Item>(sheet: Sheet, list: Item[], item: Item): void {
  if (list.length < sheet.mostDrawings) list.push(item);
}
