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
import { isFrom, isLocalPath, mayBeFrom, sourceAt } from './sources.ts';
import { answerInImport, answerInUpdate, strictestOf } from './stricter.ts';

interface Delivery {
  readonly paths: readonly string[];
  /** An update has its source instead. */
  readonly answer: PublicationAnswer | undefined;
  readonly source: Place | undefined;
}

interface Sources {
  readonly places: readonly Place[];
  /** The places that the delivery names. */
  readonly named: ReadonlySet<string | undefined>;
}

export class DeliveryAnswers {
  readonly #store: Store;
  readonly #delivery: Delivery;
  #sources: Promise<Sources> | undefined;
  #bodyAnswers: ReturnType<typeof readBodyAnswers> | undefined;
  /** The sources in which the waiting files lie. */
  readonly #around = new Set<Place>();
  /** The answers that wait until the body of their file is known. */
  readonly #pending = new Map<string, PublicationAnswer>();
  /** The files that do not get the answer of the import at once. */
  readonly #held = new Map<string, StricterFile>();

  constructor(store: Store, delivery: Delivery) {
    this.#store = store;
    this.#delivery = delivery;
  }

  /** The answer that intake stores with the file. */
  async answerOf(file: InputFile, { id, name }: StricterFile): Promise<PublicationAnswer | undefined> {
    const [store, { path }, { answer: given, source }] = [this.#store, file, this.#delivery];
    // The path of an upload is no place on this machine.
    if (!source && 'isFromElsewhere' in file && isLocalPath(path)) return given;
    const { places, named } = await this.#readSources();
    const around = places.filter((each) => (named.has(each.place) ? mayBeFrom : isFrom)(each, path));
    if (!source && around.length === 0) return given;
    const answer = source
      ? await answerInUpdate(store, source, places, { id, path })
      : given && (await answerInImport(store, { given, paths: this.#delivery.paths }, places, { id, path }));
    if (answer === undefined) {
      // Otherwise the next update would give it the answer of its source.
      if (around.some((each) => each.answer) && (await answerHistory(store, id)).length === 0)
        await changeAnswer(store, id, 'none', null);
      return undefined;
    }
    const waits = answer !== 'none' && answer !== 'needs-approval' && (await this.#waitsForBody(id));
    if (waits) {
      this.#pending.set(id, strictestOf([answer, this.#pending.get(id) ?? answer]));
      for (const each of around) this.#around.add(each);
    }
    if (given && (waits || answer !== given)) this.#held.set(id, { id, name });
    return waits || answer === 'none' ? undefined : answer;
  }

  /** Gives the answers that have waited, and reports the files that did not get that of the import. */
  async finish(context: TaskContext, run: CompletedRun, signal: AbortSignal): Promise<CompletedRun> {
    const { answer, source } = this.#delivery;
    let withoutBody: string[] = [];
    if (this.#pending.size > 0) {
      // An update that fails stores no stamps, so the next one takes these files again.
      if (source) signal.throwIfAborted();
      if (source && run.stop) throw new MinutebookError(run.stop.code, run.stop.message);
      if (signal.aborted || run.stop) return run;
      const { answerByBody } = await import('./body-answers.ts');
      withoutBody = await answerByBody(context, [...this.#around], this.#pending);
    }
    const stricter = new Map(run.report.stillNeedApproval?.map((file) => [file.id, file]));
    for (const [id, file] of this.#held) if ((await readAnswer(this.#store, id)) !== answer) stricter.set(id, file);
    const report = { ...run.report, ...(stricter.size > 0 && { stillNeedApproval: [...stricter.values()] }) };
    return { ...run, report, ...(withoutBody.length > 0 && { withoutBody }) };
  }

  async #waitsForBody(id: string): Promise<boolean> {
    this.#bodyAnswers ??= readBodyAnswers(this.#store);
    return (await this.#bodyAnswers).size > 0 && (await readAnswer(this.#store, id)) === undefined;
  }

  #readSources(): Promise<Sources> {
    this.#sources ??= readPlaces(this.#store).then(({ places }) => ({
      places: places.filter(isSource),
      named: new Set(this.#delivery.paths.map((given) => sourceAt(given)?.place)),
    }));
    return this.#sources;
  }
}
