// The lines a recogniser process and its parent exchange: one JSON object each, checked by the parent.
import * as z from 'zod';
import type { OcrEngine } from '../config/configuration.ts';
import type { OcrLimits } from '../limits.ts';
import { ocrPage } from './ocr-page.ts';
import type { OcrRequest } from './request.ts';

/** From a recogniser: `ready` once, then for each order the page, or why the page cannot be recognised. */
export const ocrMessage = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('ready') }),
  z.strictObject({ kind: z.literal('page'), page: ocrPage }),
  z.strictObject({ kind: z.literal('failed'), code: z.enum(['limit', 'malformed']), message: z.string().max(500) }),
]);
export type OcrMessage = z.infer<typeof ocrMessage>;

/** To a recogniser. */
export interface OcrChildRequest extends OcrRequest {
  readonly limits: OcrLimits;
  readonly engine: OcrEngine;
  /** Whether `setpriv` works on this machine. */
  readonly hasSetpriv: boolean;
}
