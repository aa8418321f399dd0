// Turns the options of the CLI and the library into a configuration.
import type { Configuration } from './configuration.ts';
import { resolveLimits } from './limit-overrides.ts';

export interface ConfigurationOptions {
  readonly ocr?: Configuration['ocr'] | undefined;
  readonly ocrLanguages?: Configuration['ocrLanguages'];
  readonly ocrEngine?: Configuration['ocrEngine'];
  readonly split?: boolean | undefined;
  readonly tagger?: boolean | undefined;
  readonly limits?: Readonly<Record<string, unknown>> | undefined;
}

/** Defaults are left out, so that the same choices always give the same configuration hash. */
export function resolveConfiguration(options: ConfigurationOptions): Configuration {
  const { ocr = 'auto', ocrLanguages, ocrEngine, limits = {} } = options;
  return {
    ocr,
    ...resolveLimits(limits),
    ...(ocrLanguages && { ocrLanguages: [...new Set(ocrLanguages)] }),
    ...(ocrEngine === 'native' && { ocrEngine }),
    ...(options.split === false && { split: false }),
    ...(options.tagger === false && { tagger: false }),
  };
}
