// Takes back what one run of the language model has changed: its answers, its transcriptions and its profiles.
import type { ModelTeaching } from '#learning/store/from-model.ts';
import { entriesOf, isTranscription } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { appendInput, readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { currentRecord, revertDocument } from '../reading/assist.ts';
import type { AssistReport } from './report.ts';
import { runStep, type Steps, updateRecords } from './run.ts';

export class UndoLog {
  /** The revision of the store's profiles before a run that learns. */
  profileRevision: number | undefined;
  readonly #store: Store;
  /** By meeting and by file: the number of the file's last input before the run changed it. */
  readonly #before = { answer: new Map<string, number>(), transcription: new Map<string, number>() };

  constructor(store: Store) {
    this.#store = store;
  }

  get isEmpty(): boolean {
    return this.#before.answer.size + this.#before.transcription.size === 0;
  }

  readonly beforeChange = async (kind: 'answer' | 'transcription', id: string): Promise<void> => {
    const { fileId, record } = await documentState(this.#store, id);
    // A file that OCR could not read has no facts to go back to.
    if (record === null || this.#before[kind].has(id)) return;
    this.#before[kind].set(id, (await readInputs(this.#store, fileId)).at(-1)?.number ?? 0);
  };

  /** Can be repeated. A meeting that was reviewed since keeps its answer, because its facts were confirmed as they are. */
  async undo(teaching: ModelTeaching, steps: Steps, report: AssistReport): Promise<void> {
    const { store, rebuilder } = steps;
    const { answer, transcription } = this.#before;
    await runStep([...answer.keys()], steps, report, async (id) =>
      (await currentRecord(store, id)).review?.status === 'reviewed'
        ? { id, status: 'unchanged' }
        : revertDocument(id, store, rebuilder, answer.get(id)),
    );
    if (report.stop !== null) return;
    for (const [fileId, last] of transcription) await restoreTranscription(store, fileId, last);
    const outdated = this.profileRevision === undefined ? [] : await teaching.forget(this.profileRevision);
    await updateRecords([...transcription.keys(), ...outdated], steps, report);
  }
}

/** The pages stay if a person has edited the file since, because a correction or a mask may refer to their words. */
async function restoreTranscription(store: Store, fileId: string, last: number): Promise<void> {
  await appendInput(store, fileId, (inputs) => {
    const [own, ...others] = inputs.filter(({ number, kind }) => number > last && kind !== 'model');
    if (!own || others.length > 0 || !isTranscription(own) || !entriesOf(own).some(({ machine }) => machine))
      return null;
    const earlier = inputs.findLast((input) => input.number <= last && isTranscription(input));
    return { kind: 'transcription', at: null, data: earlier?.data ?? { formatVersion: 1, pages: [] } };
  });
}
