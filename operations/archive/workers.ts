// The workers of an Archive. They are loaded at their first use, and report each new record to the catalogue.
import type { Rebuilder, RebuilderOptions } from '#pipeline/jobs/workers/rebuild.ts';
import type { Catalogue } from './context.ts';

export function openWorkers(
  options: RebuilderOptions,
  catalogue: Pick<Catalogue, 'changed'> & { warmUp?(id: string): void },
): Rebuilder {
  let loading: Promise<Rebuilder> | undefined;
  const workers = (): Promise<Rebuilder> => {
    loading ??= import('#pipeline/jobs/workers/rebuild.ts').then(({ openRebuilder }) => openRebuilder(options));
    return loading;
  };
  return {
    rebuild: async (id, override) => (await workers()).rebuild(id, override).finally(() => catalogue.changed(id)),
    suggest: async (id) => (await workers()).suggest(id),
    warmUp(id) {
      void workers().then((each) => each.warmUp?.(id));
      catalogue.warmUp?.(id);
    },
    close: async () => (await loading)?.close(),
  };
}
