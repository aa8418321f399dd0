// Updates a catalogue for an Archive that has no live one: in this process, or in another if it must stay responsive.
import type { openRefresher } from '#catalogue/live/indexer.ts';
import type { Update, UpdateOptions } from '#catalogue/update.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { manyDocuments, prepareForManyDocuments } from '#pipeline/system/config/compiler-flags.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ArchiveOptions } from './options.ts';

type Scope = Pick<UpdateOptions, 'file' | 'public' | 'only'>;

interface Updater {
  /** Another process does not say what it did. */
  update(scope: Scope): Promise<Update | undefined>;
  /** Also calls `onUpdated`, and resolves to the file. */
  updateForRead(scope: Scope): Promise<string>;
  close(): Promise<void>;
}

/** In this process. */
export async function updateWatched(
  options: UpdateOptions,
  watch: ArchiveOptions['watchUpdate'] = (update) => update(() => undefined),
): Promise<Update> {
  const { updateCatalogue } = await import('#catalogue/update.ts');
  return watch((showProgress) =>
    updateCatalogue({
      ...options,
      onProgress(done, total) {
        if (done === 1 && total >= manyDocuments) prepareForManyDocuments();
        showProgress(done, total);
      },
    }),
  );
}

export function openUpdater(store: Store, options: ArchiveOptions): Updater {
  const { updateWait, watchUpdate, onUpdated } = options;
  let refresher: ReturnType<typeof openRefresher> | undefined;
  async function update(scope: Scope): Promise<Update | undefined> {
    if (updateWait === undefined) return updateWatched({ store, ...scope }, watchUpdate);
    const { openRefresher } = await import('#catalogue/live/indexer.ts');
    refresher ??= openRefresher(options.store);
    const { promise: tooLong, reject } = Promise.withResolvers<never>();
    using _timer = setInterval(() => {
      const progress = refresher?.progress;
      const count = progress && `${progress.done} of ${progress.total} documents`;
      if (count) reject(new MinutebookError('conflict', `The catalogue is being updated (${count}). Try again soon.`));
    }, updateWait);
    await Promise.race([refresher.refresh(scope), tooLong]);
    return undefined;
  }
  return {
    update,
    async updateForRead(scope) {
      const started = performance.now();
      const updated = await update(scope);
      if (updated) onUpdated?.({ ...updated, seconds: (performance.now() - started) / 1000 });
      return scope.file;
    },
    close: async () => void (await refresher?.close()),
  };
}
