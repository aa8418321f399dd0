// A stored file keeps the options of its import. A later run changes only those that it names.

import type { Store } from '#pipeline/store/objects/store.ts';
import type { DocumentState } from '#pipeline/store/records/repository.ts';
import { optionsOf } from '#pipeline/store/records/versions.ts';
import { type Configuration, defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { withLimits } from '#pipeline/system/config/limit-overrides.ts';
import { type ConfigurationOptions, resolveConfiguration } from '#pipeline/system/config/options.ts';
import { optionsOfVersion } from './stored-options.ts';

/** The options with which a run reads a file. */
export type OptionsOf = (file: Pick<DocumentState, 'pending' | 'record' | 'failure'>) => Promise<Configuration>;

/** Files with the same options get the same object. */
export function keptOptions(store: Store, chosen: ConfigurationOptions): OptionsOf {
  const fresh = resolveConfiguration(chosen);
  const byDigest = new Map<string, Configuration>();
  return async ({ pending, record, failure }) => {
    const version = pending ?? (record ?? failure)?.version;
    if (version === undefined) return fresh;
    const hasFailed = pending === null && record === null;
    const key = `${optionsOf(version)} ${hasFailed}`;
    const known = byDigest.get(key);
    if (known) return known;
    const own = await optionsOfVersion(store, version);
    const configuration = merged(hasFailed ? afterFailure(own) : own, chosen, fresh);
    byDigest.set(key, configuration);
    return configuration;
  };
}

/** Keeps what describes the file. A limit, the OCR mode or the engine may be why it failed. */
function afterFailure({ ocrLanguages, split }: Configuration): Configuration {
  return { ...defaultConfiguration, ...(ocrLanguages && { ocrLanguages }), ...(split === false && { split }) };
}

function merged(own: Configuration, chosen: ConfigurationOptions, fresh: Configuration): Configuration {
  const from = (name: keyof ConfigurationOptions): Configuration => (chosen[name] === undefined ? own : fresh);
  const [{ ocrLanguages }, { ocrEngine }, { split }] = [from('ocrLanguages'), from('ocrEngine'), from('split')];
  return {
    ocr: from('ocr').ocr,
    ...withLimits(own, chosen.limits ?? {}),
    ...(ocrLanguages && { ocrLanguages }),
    ...(ocrEngine && { ocrEngine }),
    ...(split === false && { split }),
  };
}
