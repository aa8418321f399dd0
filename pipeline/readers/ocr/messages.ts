// What an OCR process is asked.
import type { OcrEngine } from '#pipeline/system/config/configuration.ts';
import type { ModelPaths } from '#pipeline/system/config/ocr-models/installed.ts';
import type { OcrLimits } from '#pipeline/system/limits.ts';
import type { OcrRequest } from './request.ts';

export interface OcrChildRequest extends OcrRequest {
  readonly limits: OcrLimits;
  readonly engine: OcrEngine;
  /** Whether `setpriv` works on this machine. */
  readonly hasSetpriv: boolean;
  /** Set if the paddle engine is to read the page. */
  readonly paddleModels?: ModelPaths;
}
