// What a user may choose that changes results: it is part of the name of every result.
import type { OcrLimits, ReadLimits } from '../limits.ts';
import type { OcrLanguage } from './ocr-languages.ts';
import type { WorkerLimits } from './worker-limits.ts';

export const ocrEngines = ['tesseract.js', 'native', 'paddle'] as const;
export type OcrEngine = (typeof ocrEngines)[number];

export interface Configuration {
  /**
   * `auto`: pages, or parts of them, that have no true text layer are recognised. `never`: text layers only. `force`:
   * every page is recognised, whatever its text layer says.
   */
  readonly ocr: 'auto' | 'never' | 'force';
  /** Languages to recognise pages in, most likely first; left out, each document's own. */
  readonly ocrLanguages?: readonly OcrLanguage[];
  /** `paddle` is PP-OCRv6, and `native` the installed `tesseract` program. Left out for `auto`. */
  readonly ocrEngine?: OcrEngine;
  /** Keeps a file with several meetings as one record. */
  readonly split?: false;
  /** Extracts with the rules alone, for comparison. The commands offer it only without a store. */
  readonly tagger?: false;
  /** Limits that differ from the tables in `pipeline/system/limits.ts`. */
  readonly limits: Partial<ReadLimits>;
  readonly ocrLimits?: Partial<OcrLimits>;
  readonly workerLimits?: Partial<WorkerLimits>;
}

export const defaultConfiguration: Configuration = { ocr: 'auto', limits: {} };

/** The defaults of a machine without the OCR models, which give the same text on every processor. */
export const portableConfiguration: Configuration = { ...defaultConfiguration, ocrEngine: 'tesseract.js' };
