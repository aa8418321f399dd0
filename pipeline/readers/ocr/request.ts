// An OCR request: one page of a PDF and its languages.
import type { Inspection } from '#extractors/judgement/inspection.ts';
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import type { Box } from '#schemas/pages.ts';
import type { OcrPage } from './ocr-page.ts';

export interface OcrRequest {
  /** Path of the PDF on this machine. */
  readonly path: string;
  /** 1-based. */
  readonly page: number;
  /** How many images the page shows, as it was read: if fewer can be drawn, some of them are damaged. */
  readonly images: number;
  /** Most likely first; at least one, except for an inspection and for `paddle`. */
  readonly languages: readonly OcrLanguage[];
  /** If set, PP-OCR reads the page instead of Tesseract. */
  readonly paddle?: true;
  /** If set, only the words in these boxes are read. */
  readonly words?: readonly Box[];
  /** Areas that are erased before the page is read: redaction marks, and the page's own words beside a picture. */
  readonly erase?: readonly Box[];
  /** If set, the page is only checked for handwriting. The letters that OCR has read on it with confidence. */
  readonly sureLetters?: number;
  /** If set, the page is only checked for markers and tape over the words of an earlier reading. */
  readonly earlier?: Pick<OcrPage, 'turn' | 'skew'> & { readonly boxes: readonly Box[] };
  /** If set, the pixels are only inspected, and no text is read. */
  readonly inspection?: Inspection;
}
