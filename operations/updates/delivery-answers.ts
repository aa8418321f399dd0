// Gives each file of an import or an update its publication answer, as the sources and bodies of the store allow.
import { MinutebookError } from '../../pipeline/errors.ts';
import type { InputFile } from '../../pipeline/intake/files/input-files.ts';
import {
  answerHistory,
  changeAnswer,
  readAnswer,
  readBodyAnswers,
} from '../../pipeline/store/edits/publication-answers.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import type { PublicationAnswer, StricterFile } from '../../schemas/edits/publication-answer.ts';
import { isSource, type Place } from '../../schemas/updates.ts';
import type { TaskContext } from '../archive/context.ts';
import type { CompletedRun } from '../runs/run.ts';
import { readPlaces } from './places.ts';
import { isFrom, mayBeFrom, sourceAt } from './sources.ts';
import { answerInImport, answerInUpdate, strictestOf } from './stricter.ts';

interface Delivery {
  readonly paths: readonly string[];
  /** An update has its source instead. */
  readonly answer: PublicationAnswer | undefined;
  readonly source: Place | undefined;
}

interface Remembered {
  readonly places: readonly Place[];
  /** The sources that this delivery repeats. */
  readonly repeated: readonly Place[];
  readonly hasBodyAnswers: boolean;
}

export class DeliveryAnswers {
  readonly #store: Store;
  readonly #delivery: Delivery;
  #remembered: Promise<Remembered> | undefined;
  /** The answers that wait until the body of their file is known. */
  readonly #pending = new Map<string, PublicationAnswer>();
  /** The files that do not get the answer of the import at once. */
  readonly #held = new Map<string, StricterFile>();

  constructor(store: Store, delivery: Delivery) {
    this.#store = store;
    this.#delivery = delivery;
  }

  /** The answer that intake stores with the file. */
  async answerOf({ path }: InputFile, { id, name }: StricterFile): Promise<PublicationAnswer | undefined> {
    const [store, { paths, answer: given, source }] = [this.#store, this.#delivery];
    const { places, repeated, hasBodyAnswers } = await this.#read();
    if (places.length === 0 && !source) return given;
    const isRepeated = repeated.some((each) => mayBeFrom(each, path));
    const answer = source
      ? await answerInUpdate(store, source, places, { id, path })
      : given && answerInImport(given, paths, places, path);
    if (answer === undefined) {
      // Otherwise the next update would give it the answer of its source.
      const around = places.filter((each) => (repeated.includes(each) ? mayBeFrom : isFrom)(each, path));
      if (around.some((each) => each.answer) && (await answerHistory(store, id)).length === 0)
        await changeAnswer(store, id, 'none', null);
      return undefined;
    }
    const mayWait = hasBodyAnswers && isRepeated && answer !== 'none' && answer !== 'needs-approval';
    const waits = mayWait && (await readAnswer(store, id)) === undefined;
    if (waits) this.#pending.set(id, strictestOf([answer, this.#pending.get(id) ?? answer]));
    if (given && (waits || answer !== given)) this.#held.set(id, { id, name });
    return waits || answer === 'none' ? undefined : answer;
  }

  /** Gives the answers that have waited, and reports the files that did not get that of the import. */
  async finish(context: TaskContext, run: CompletedRun, signal: AbortSignal): Promise<CompletedRun> {
    const { answer, source } = this.#delivery;
    if (this.#pending.size > 0) {
      // An update that fails stores no stamps, so the next one takes these files again.
      if (source) signal.throwIfAborted();
      if (source && run.stop) throw new MinutebookError(run.stop.code, run.stop.message);
      if (signal.aborted || run.stop) return run;
      const { answerByBody } = await import('./body-answers.ts');
      await answerByBody(context, (await this.#read()).repeated, this.#pending);
    }
    const stricter = new Map(run.report.stillNeedApproval?.map((file) => [file.id, file]));
    for (const [id, file] of this.#held) if ((await readAnswer(this.#store, id)) !== answer) stricter.set(id, file);
    return stricter.size > 0 ? { ...run, report: { ...run.report, stillNeedApproval: [...stricter.values()] } } : run;
  }

  #read(): Promise<Remembered> {
    const { paths, source } = this.#delivery;
    this.#remembered ??= readPlaces(this.#store).then(async (stored) => {
      const places = stored.places.filter(isSource);
      const named = new Set(paths.map((given) => sourceAt(given)?.place));
      const repeated = source ? [source] : places.filter(({ place }) => named.has(place));
      return { places, repeated, hasBodyAnswers: repeated.length > 0 && (await readBodyAnswers(this.#store)).size > 0 };
    });
    return this.#remembered;
  }
}
