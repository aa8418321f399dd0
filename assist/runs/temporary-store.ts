// Lets the model read files for a run without a store: they are imported into a temporary one first.
import { mkdtemp, rm } from 'node:fs/promises';
import { type RunOptions, runDocuments } from '#pipeline/jobs/intake/local/run.ts';
import type { Source } from '#pipeline/readers/formats/source.ts';
import { entriesOf, isTranscription } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';
import { modelInput } from '#schemas/assist/model.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';

export interface TemporaryStore extends AsyncDisposable {
  readonly store: Store;
  readonly address: string;
  /** What a run without a store needs to use the pages, answers and profiles of this one. */
  results(): Promise<Pick<RunOptions, 'prepared' | 'offer'>>;
  /** The input files that the model has answered or transcribed. */
  answered(): Promise<Set<Source>>;
}

export type TemporaryImport = Omit<RunOptions, 'command' | 'store'> & {
  /** A folder in which the answers outlast the store. */
  readonly answers?: string | undefined;
};

export async function importTemporarily(run: TemporaryImport): Promise<TemporaryStore> {
  const address = await mkdtemp(temporaryPrefix('minutebook-model-'));
  const remove = (): Promise<void> => rm(address, { recursive: true, force: true, maxRetries: 5 });
  try {
    const own = await openStore(address, { create: true });
    const store = run.answers ? withAnswersIn(await openFolderStore(run.answers, { create: true }), own) : own;
    const configuration = run.split ? run.configuration : { ...run.configuration, split: false as const };
    const { stop, outcomes } = await runDocuments({ ...run, configuration, command: 'import', store: address });
    if (stop !== null) throw new MinutebookError(stop.code, stop.message);
    const results: TemporaryStore['results'] = async () => {
      const { profiles } = await currentProfiles(store);
      const keepsOffer = run.offer?.force || profiles.length === 0;
      return { prepared: address, offer: keepsOffer ? run.offer : { profiles, force: false } };
    };
    const answered: TemporaryStore['answered'] = async () => {
      const sources = new Set<Source>();
      for (const { id, source } of outcomes) if (id && hasAnswer(await readInputs(store, id))) sources.add(source);
      return sources;
    };
    return { store, address, results, answered, [Symbol.asyncDispose]: remove };
  } catch (error) {
    await remove();
    throw error;
  }
}

const hasAnswer = (inputs: readonly DocumentInput[]): boolean =>
  inputs.some(({ kind, data }) => kind === 'model' && modelInput.parse(data).type === 'answer') ||
  entriesOf(inputs.findLast(isTranscription)).some(({ machine }) => machine);

/** The suffix keeps the answers from programs that collect every JSON file of the output folder. */
function withAnswersIn(cache: Store, store: Store): Store {
  const isAnswer = (key: string): boolean => key.startsWith('answers/');
  return {
    ...store,
    get: (key) => (isAnswer(key) ? cache.get(`${key}.cache`) : store.get(key)),
    delete: (key) => (isAnswer(key) ? cache.delete(`${key}.cache`) : store.delete(key)),
    putIfAbsent: (key, body) =>
      isAnswer(key) ? cache.putIfAbsent(`${key}.cache`, body) : store.putIfAbsent(key, body),
  };
}
