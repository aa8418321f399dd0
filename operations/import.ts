// Plans the import of files on this machine into a store, for `minutebook import` and the library.
// The server and `enqueue` queue their files instead. Every file enters the store through pipeline/intake/register.ts.

import type { AssistReport } from '../assist/runs/report.ts';
import type { Scope } from '../assist/runs/selection.ts';
import type { Defaults } from '../catalogue/links/edits/organization-requests.ts';
import type { MetadataOptions } from '../pipeline/edits/metadata/finding-aid.ts';
import { openFindingAid } from '../pipeline/edits/metadata/open.ts';
import type { Source } from '../pipeline/formats/source.ts';
import { type ListingOptions, listSources } from '../pipeline/intake/files/listing.ts';
import { eachNewContent } from '../pipeline/intake/local/entries.ts';
import { openStore } from '../pipeline/store/objects/address.ts';
import { isS3Address } from '../pipeline/store/objects/s3/address.ts';
import type { Store } from '../pipeline/store/objects/store.ts';
import { checkModelFiles } from '../pipeline/tagger/model-files.ts';
import type { Replacement } from '../schemas/replacement.ts';
import type { ReturnedFile } from '../schemas/returned-file.ts';
import type { RunPlan } from './run.ts';

interface ImportRequest extends Pick<RunPlan, 'configuration' | 'offer'> {
  /** The address of the store, which is created if it does not exist. */
  readonly address: string;
  readonly paths: readonly string[];
  readonly options: ListingOptions & MetadataOptions & Defaults;
  /** The catalogue, if it is not the default one. */
  readonly catalogue?: string | null | undefined;
  /** Lets a language model read the imported documents. */
  readonly readWithModel?: ((scope: Scope, store: Store, signal: AbortSignal) => Promise<AssistReport>) | undefined;
}

/** Lists the files. Pass the result to `completeRun` to import them. */
export async function planImport(request: ImportRequest): Promise<RunPlan & { readonly sources: readonly Source[] }> {
  const { address, paths, options, configuration, offer, readWithModel } = request;
  const aid = await openFindingAid(options);
  const defaults = await defaultsIn(options);
  checkModelFiles();
  const store = await openStore(address, { create: true });
  const { sources, skipped } = await listSources(paths, isS3Address(address) ? null : store.place, options);
  const replacements: Replacement[] = [];
  const onReplacement = (replacement: Replacement): void => void replacements.push(replacement);
  const returned: ReturnedFile[] = [];
  const onReturn = (file: ReturnedFile): void => void returned.push(file);
  return {
    command: 'import',
    store: address,
    configuration,
    offer,
    sources,
    skipped,
    aid,
    replacements,
    returned,
    total: sources.length,
    entries: (intake) => eachNewContent(sources, intake, { aid, skipped, onReplacement, onReturn }),
    saveDefaults:
      defaults &&
      (async (outcomes) => {
        const { saveDefaults } = await import('./defaults.ts');
        await saveDefaults(store, defaults, {
          files: new Set(outcomes.map(({ id }) => id)),
          catalogue: request.catalogue,
        });
      }),
    // Files that were imported before are included, so that repeating the import resumes the model's work.
    assist:
      readWithModel &&
      ((outcomes, signal) => readWithModel({ files: new Set(outcomes.map(({ id }) => id)) }, store, signal)),
  };
}

/** An import without these options does not load the catalogue's code. */
async function defaultsIn(options: Defaults): Promise<Defaults | undefined> {
  if ((options.organization ?? options.body ?? options.currency) === undefined) return undefined;
  const { checkedDefaults } = await import('../catalogue/links/edits/organization-requests.ts');
  return checkedDefaults(options);
}
