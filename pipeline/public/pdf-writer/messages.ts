// The messages between the sandboxed PDF writer and its parent. Positions are points on the displayed page.
import * as z from 'zod';
import type { Box, PageModel } from '#schemas/pages.ts';
import type { TextLine } from './invisible-text.ts';
import type { Description } from './pdfa.ts';

/** Top left, top right, bottom right and bottom left in the direction of reading. It is skewed as the text is. */
export type Quad = readonly (readonly [x: number, y: number])[];

export interface Redactions {
  /** Only these areas are taken from the page, and the rest is white. Null for the whole page. */
  readonly windows: readonly Quad[] | null;
  /** Grey and labelled, behind the windows. */
  readonly bands: readonly Quad[];
  /** Hidden text: painted in the colour around it. */
  readonly erased: readonly Quad[];
  /** Grey, where a window would show them. */
  readonly closed: readonly Quad[];
  /** Black. */
  readonly masked: readonly Quad[];
  /** For a scan whose ink may say more than its public text. */
  readonly scan?: Scan | undefined;
}

export interface Scan {
  readonly lines: readonly ScanLine[];
  /** The words that were taken out of those lines as redacted. Their ink may be elsewhere in the row. */
  readonly redacted: readonly Quad[];
  /** The whole image, the ink that no open line accounts for, or only the sides, where the facing page may show. */
  readonly hides: 'all' | 'unread' | 'sides';
  /** Points: the largest font size of lines that are set in type. */
  readonly fontSize?: number;
}

export interface ScanLine {
  readonly quad: Quad;
  /** The logical page: a spread has two. */
  readonly part: number;
  readonly isOpen: boolean;
  /** The boxes of its words are measured by OCR, stated by a text layer, or estimated from the box of the line. */
  readonly placement: 'measured' | 'stated' | 'estimated';
  /** What to show if those boxes are right. */
  readonly areas: readonly Quad[];
  /** The text is empty unless it is public. */
  readonly words: readonly { readonly quad: Quad; readonly isMasked: boolean; readonly text: string }[];
}

/** `rotation` includes the turn that OCR found. `dpi` raises the resolution at which it is rendered. */
export type PageShape = Pick<PageModel, 'number' | 'width' | 'height' | 'rotation'> & { readonly dpi?: number };

export interface RenderRequest {
  readonly kind: 'render';
  readonly path: string;
  readonly page: PageShape;
  readonly redactions: Redactions;
  readonly label: string;
  /** For a file of its own, which has no size budget. */
  readonly asJpeg?: boolean;
}

export interface LayerPage extends PageShape {
  readonly lines: readonly TextLine[];
  /** The page is a scan with a poor text layer, which must go. */
  readonly replacesLayer: boolean;
  /** The page stays as it was scanned, because the turn that OCR finds in handwriting is a guess. */
  readonly keepsOwnRotation?: boolean;
}

export interface SearchableRequest extends Description {
  readonly kind: 'searchable';
  readonly path: string;
  readonly output: string;
  readonly pages: readonly LayerPage[];
  /** Of the whole file, as it was read. */
  readonly pageCount: number;
  /** Leaves out the pages that are not in `pages`. */
  readonly isPart: boolean;
}

export interface SkewRequest {
  readonly kind: 'skew';
  readonly path: string;
  readonly page: PageShape;
  /** The areas that OCR did not see. */
  readonly erase: readonly Box[];
}

/** An area of a page, and the pixels of its image. */
export interface PageView {
  readonly box: Box;
  readonly width: number;
  readonly height: number;
}

export interface ViewsRequest extends Omit<SkewRequest, 'kind'> {
  readonly kind: 'views';
  readonly views: readonly PageView[];
}

export interface InkRequest extends Omit<SkewRequest, 'kind'> {
  readonly kind: 'ink';
  /** Makes the writing upright. */
  readonly turn: PageShape['rotation'];
}

/** The result of `inkLines`, in pixels of the upright page. */
export const pageInk = z.strictObject({
  width: z.int().nonnegative(),
  height: z.int().nonnegative(),
  spacing: z.number().positive(),
  lines: z.array(z.array(z.tuple([z.number(), z.number()]))),
});
export type PageInk = z.infer<typeof pageInk>;

export interface CompareRequest {
  readonly kind: 'compare';
  readonly path: string;
  readonly other: string;
}

export type WriterRequest =
  CompareRequest | ViewsRequest | InkRequest | RenderRequest | SearchableRequest | SkewRequest;

/** From `left` on, the lines fall to the right by `degrees`, and OCR rotated them about `centre`. */
export const skewedPart = z.strictObject({
  left: z.number(),
  centre: z.tuple([z.number(), z.number()]),
  degrees: z.number(),
});
export type SkewedPart = z.infer<typeof skewedPart>;

/** Data only, so that the sandbox cannot add PDF syntax to a public file. */
export const encodedImage = z.strictObject({
  width: z.int().positive(),
  height: z.int().positive(),
  /** RGB in hexadecimal, for deflated indices. Null for a JPEG. */
  palette: z.hex().max(1_536).nullable(),
  data: z.base64(),
});
export type EncodedImage = z.infer<typeof encodedImage>;
