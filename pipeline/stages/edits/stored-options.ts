// Recovers the options of an import from a record's version, which holds only their digest.
import * as z from 'zod';
import { parseStored } from '#pipeline/store/objects/json.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { hasSameOptions, optionsOf } from '#pipeline/store/records/versions.ts';
import { type Build, describeBuild, sortedJson } from '#pipeline/system/config/build.ts';
import { type Configuration, defaultConfiguration, ocrEngines } from '#pipeline/system/config/configuration.ts';
import { hasNativeEngine } from '#pipeline/system/config/native-ocr-version.ts';
import { ocrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { stageLabels } from '#pipeline/system/config/stage-versions.ts';

const ocrMode = z.enum(['auto', 'never', 'force']);
const limits = z.record(z.string(), z.number());
const storedOptions = z.strictObject({
  ocr: ocrMode,
  ocrLanguages: z.array(ocrLanguage).exactOptional(),
  ocrEngine: z.enum(ocrEngines).exactOptional(),
  split: z.literal(false).exactOptional(),
  tagger: z.literal(false).exactOptional(),
  limits,
  ocrLimits: limits.exactOptional(),
  workerLimits: limits.exactOptional(),
});

/** These few need no stored copy, so they are also found in stores of earlier formats. */
function commonOptions(version: string): Configuration | undefined {
  return ocrMode.options
    .flatMap((ocr) => [true, false].map((split) => resolveConfiguration({ ocr, split })))
    .find((configuration) => hasSameOptions(describeBuild(stageLabels, configuration).version, version));
}

export async function storeOptions(store: Store, { version }: Build, configuration: Configuration): Promise<void> {
  if (commonOptions(version)) return;
  // `tesseract.js` has the digest of `auto`.
  const options = configuration.ocrEngine === 'tesseract.js' ? withoutEngine(configuration) : configuration;
  await store.putIfAbsent(keys.options(optionsOf(version)), Buffer.from(`${sortedJson(options)}\n`));
}

const withoutEngine = ({ ocrEngine: _, ...configuration }: Configuration): Configuration => configuration;

/** The options with which this machine makes the record again. Its stored pages need no engine. */
export async function optionsOfVersion(store: Store, version: string | null | undefined): Promise<Configuration> {
  const options = await importOptions(store, version);
  return options.ocrEngine === 'native' && !hasNativeEngine() ? withoutEngine(options) : options;
}

/** The defaults if the options are unknown, because a release before 0.3.0 made the record. */
export async function importOptions(store: Store, version: string | null | undefined): Promise<Configuration> {
  if (!version) return defaultConfiguration;
  const common = commonOptions(version);
  if (common) return common;
  const key = keys.options(optionsOf(version));
  const bytes = await store.get(key);
  return bytes === null ? defaultConfiguration : parseStored(storedOptions, bytes, key);
}
