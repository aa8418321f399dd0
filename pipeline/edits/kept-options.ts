// A stored file keeps the options of its import. A later run changes only those that it names.
import type { Configuration } from '../config/configuration.ts';
import { withLimits } from '../config/limit-overrides.ts';
import { type ConfigurationOptions, resolveConfiguration } from '../config/options.ts';
import type { Store } from '../store/objects/store.ts';
import type { DocumentState } from '../store/records/repository.ts';
import { optionsOf } from '../store/records/versions.ts';
import { optionsOfVersion } from './stored-options.ts';

/** The options with which a run reads a file. */
export type OptionsOf = (file: Pick<DocumentState, 'pending' | 'record'>) => Promise<Configuration>;

/** Files with the same options get the same object. */
export function keptOptions(store: Store, chosen: ConfigurationOptions): OptionsOf {
  const fresh = resolveConfiguration(chosen);
  const byDigest = new Map<string, Configuration>();
  return async ({ pending, record }) => {
    const version = pending ?? record?.version;
    if (version === undefined) return fresh;
    const digest = optionsOf(version);
    const configuration = byDigest.get(digest) ?? merged(await optionsOfVersion(store, version), chosen, fresh);
    byDigest.set(digest, configuration);
    return configuration;
  };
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
