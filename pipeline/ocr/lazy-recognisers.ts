// A pool of recognisers that is only opened when a page needs it: most documents have a text layer.

import type { OcrPage } from './ocr-page.ts';
import { type OcrPool, type OcrPoolOptions, openOcrPool } from './pool.ts';
import type { OcrRequest } from './request.ts';

export interface LazyRecognisers {
  recognise(order: OcrRequest, signal: AbortSignal): Promise<OcrPage>;
  close(): Promise<void>;
}

/** `recognised` is called after each page. */
export function lazyRecognisers(options: OcrPoolOptions, recognised: () => void = () => {}): LazyRecognisers {
  let pool: Promise<OcrPool> | null = null;
  return {
    async recognise(order, signal) {
      pool ??= openOcrPool(options);
      const page = await (await pool).recognise(order, signal);
      recognised();
      return page;
    },
    close: async () => (await pool)?.close(),
  };
}
