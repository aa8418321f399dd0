// What OCR needs from the stage that calls it. Every stage is given at least this.

import type { Store } from '#pipeline/store/objects/store.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import type { OcrPage } from './ocr-page.ts';
import type { OcrRequest } from './request.ts';

export interface OcrContext {
  readonly store: Store;
  readonly build: Build;
  readonly configuration: Configuration;
  readonly signal: AbortSignal;
  /**
   * Runs OCR on one page of a PDF in the sandbox. A page that fails is a result with a code in `failed`;
   * rejects only with a transient error, or the reason of `signal`.
   */
  recognise(request: OcrRequest, signal: AbortSignal): Promise<OcrPage>;
  /** Writes to the run log about an event that did not change the result. */
  note(sentence: string): void;
}
