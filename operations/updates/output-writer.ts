// Writes the outputs of one update again and again, so that a slow source holds back no other.
import PQueue from 'p-queue';
import type { PlaceResult } from '#schemas/updates.ts';
import type { TaskContext } from '../archive/context.ts';
import type { Call } from '../tasks/task.ts';
import { type PlaceHooks, updateEachOutput } from './outputs.ts';

/** Sources that end within this time share one build of the website. */
const waitMilliseconds = 5_000;

export class OutputWriter implements AsyncDisposable {
  readonly #context: TaskContext;
  readonly #call: Call<PlaceHooks>;
  readonly #writes = new PQueue({ concurrency: 1 });
  #results: PlaceResult[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(context: TaskContext, call: Call<PlaceHooks>) {
    this.#context = context;
    this.#call = call;
  }

  /** Gives the results of all writes so far. */
  write(force = false): Promise<PlaceResult[]> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    return this.#writes.add(async () => {
      this.#results = await updateEachOutput(this.#context, { force }, this.#call, this.#results);
      return this.#results;
    });
  }

  /** The last write of the update repeats one that fails. */
  writeSoon(): void {
    if (this.#writes.size === 0)
      this.#timer ??= setTimeout(() => this.write().catch(() => undefined), waitMilliseconds);
  }

  [Symbol.asyncDispose](): Promise<void> {
    clearTimeout(this.#timer);
    return this.#writes.onIdle();
  }
}
