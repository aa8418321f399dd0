// The JSON lines that an OCR process and its parent exchange. The parent validates them.
import * as z from 'zod';
import type { OcrEngine } from '../config/configuration.ts';
import type { OcrLimits } from '../limits.ts';
import { ocrPage } from './ocr-page.ts';
import type { OcrRequest } from './request.ts';

/** From an OCR process: `ready` once, then for each request the page, or why the page cannot be read by OCR. */
export const ocrMessage = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('ready') }),
  z.strictObject({ kind: z.literal('page'), page: ocrPage }),
  z.strictObject({ kind: z.literal('failed'), code: z.enum(['limit', 'malformed']), message: z.string().max(500) }),
]);
export type OcrMessage = z.infer<typeof ocrMessage>;

/** To an OCR process. */
export interface OcrChildRequest extends OcrRequest {
  readonly limits: OcrLimits;
  readonly engine: OcrEngine;
  /** Whether `setpriv` works on this machine. */
  readonly hasSetpriv: boolean;
}
