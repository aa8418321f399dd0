// The one object beneath the command line, the server, MCP and the library. See docs/architecture.md#adding-a-task.
import { holdSparePool } from '#pipeline/public/pdf-writer/spare-pool.ts';
import { type HooksOf, type InputOf, loadTask, type ResultOf, type TaskName } from '../tasks/registry.ts';
import { parseInput } from '../tasks/task.ts';
import type { Resources } from './context.ts';
import type { ArchiveOptions } from './options.ts';

/** Runs tasks on one store. It gives its callers neither the store nor the catalogue. */
export class Archive {
  readonly #resources: Resources;
  readonly #releaseWriter = holdSparePool();

  constructor(resources: Resources) {
    this.#resources = resources;
  }

  /** Where the store is, in words for people. */
  get place(): string {
    return this.#resources.store.place;
  }

  /** Loads the task, checks the input and runs it. Rejects with `bad_args` if the input does not fit its schema. */
  async run<Name extends TaskName>(
    name: Name,
    input: InputOf<Name>,
    hooks?: HooksOf<Name> & { readonly signal?: AbortSignal | undefined },
  ): Promise<ResultOf<Name>> {
    const task = await loadTask(name);
    const parsed = parseInput(task.input, input);
    this.#resources.beforeTask?.();
    const signal = hooks?.signal ?? new AbortController().signal;
    return (await task.run(this.#resources, parsed, { ...hooks, signal })) as ResultOf<Name>;
  }

  /** Ends the processes that its tasks have started. */
  close(): Promise<void> {
    return this.#resources.close().finally(this.#releaseWriter);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** For a command, the library and MCP. A server builds its Archive on `openLiveResources`. */
export async function openArchive(options: ArchiveOptions): Promise<Archive> {
  const { openLocalResources } = await import('./local.ts');
  return new Archive(await openLocalResources(options));
}

/** For the tasks that keep nothing, such as `extract`. */
export async function openArchiveWithoutStore(
  options: Pick<ArchiveOptions, 'jobs' | 'onWarnings'> = {},
): Promise<Archive> {
  const { openLocalResources } = await import('./local.ts');
  const { openNullStore } = await import('#pipeline/store/objects/null.ts');
  return new Archive(await openLocalResources({ ...options, store: '' }, openNullStore()));
}
