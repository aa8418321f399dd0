// Turns the options of the CLI and the library into a configuration.

import type { Configuration } from './configuration.ts';
import { resolveLimits } from './limit-overrides.ts';
import { requirePaddleModels } from './ocr-models/installed.ts';

export interface ConfigurationOptions {
  readonly ocr?: Configuration['ocr'] | undefined;
  readonly ocrLanguages?: Configuration['ocrLanguages'];
  readonly ocrEngine?: Configuration['ocrEngine'] | 'auto';
  readonly split?: boolean | undefined;
  readonly tagger?: boolean | undefined;
  readonly limits?: Readonly<Record<string, unknown>> | undefined;
}

/**
 * Defaults are left out, so that the same choices always give the same configuration hash. Throws `bad_args` if the
 * chosen OCR engine lacks its models.
 */
export function resolveConfiguration(options: ConfigurationOptions): Configuration {
  const { ocr = 'auto', ocrLanguages, ocrEngine, limits = {} } = options;
  if (ocrEngine === 'paddle') requirePaddleModels();
  return {
    ocr,
    ...resolveLimits(limits),
    ...(ocrLanguages?.[0] && { ocrLanguages: [...new Set(ocrLanguages)] }),
    ...(ocrEngine !== undefined && ocrEngine !== 'auto' && { ocrEngine }),
    ...(options.split === false && { split: false }),
    ...(options.tagger === false && { tagger: false }),
  };
}
