// Says whether stored files are already public, changes that answer or undoes it. Without an answer it only counts them.
import PQueue from 'p-queue';
import * as z from 'zod';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import { type Answered, changeAnswer, readAnswers } from '../../../pipeline/store/edits/publication-answers.ts';
import { noteEdit, noteEditOfMany } from '../../../pipeline/store/edits/recent.ts';
import {
  type AnswerChange,
  type AnswerReport,
  answerRequest,
  type PublicationAnswer,
} from '../../../schemas/edits/publication-answer.ts';
import type { TaskContext } from '../../archive/context.ts';
import { defineTask, InputError } from '../task.ts';
import { allFiles, filesFrom, filesOfBody, filesOfDocuments } from './selected-files.ts';

const concurrentWrites = 16;
/** For more files, a catalogue is quicker to list the store than to look each one up. */
const maxNamedFiles = 20;

export const answerPublication = defineTask({
  input: answerRequest.extend({ author: z.string().max(200).optional() }),
  async run(context, { answer, paths = [], documents = [], body, all, author }): Promise<AnswerReport> {
    const { store, catalogue } = context;
    if (answer && !all && body === undefined && paths.length + documents.length === 0)
      throw new InputError([], 'Say which files the answer is for: a folder, a body, some documents, or all');
    const ofBody = body === undefined ? undefined : await catalogue.read(false, (db) => filesOfBody(db, body));
    const selections = [
      ...(paths.length > 0 ? [await filesFrom(store, paths)] : []),
      ...(documents.length > 0 ? [await filesOfDocuments(store, documents)] : []),
      ...(ofBody ? [new Set(ofBody.files)] : []),
    ];
    const [first = await allFiles(store), ...others] = selections;
    const selected = others.reduce((both, each) => both.intersection(each), first);
    // The answer is for a whole file, and must not open the meetings of another body.
    const shared = new Set(answer === 'already-public' ? ofBody?.shared : []).intersection(selected);
    const files = [...selected.difference(shared)];
    const results = answer
      ? await change(context, files, answer, localAuthor(author))
      : await unchanged(context, files);
    const count = (wanted?: PublicationAnswer): number => results.filter(({ after }) => after === wanted).length;
    const changed = results.filter(({ before, after }) => before !== after);
    return {
      files: files.length,
      changed: changed.length,
      noLongerNeedApproval: changed.filter(({ before }) => before === 'needs-approval').length,
      alreadyPublic: count('already-public'),
      needsApproval: count('needs-approval'),
      unanswered: count(),
      sharedWithOtherBodies: [...shared],
    };
  },
});

async function unchanged({ store }: TaskContext, files: readonly string[]): Promise<Answered[]> {
  const answers = await readAnswers(store);
  return files.map((file) => ({ before: answers.get(file), after: answers.get(file) }));
}

async function change(
  { store, catalogue }: TaskContext,
  files: readonly string[],
  answer: AnswerChange,
  author: string,
): Promise<Answered[]> {
  const writes = new PQueue({ concurrency: concurrentWrites });
  try {
    return await writes.addAll(files.map((file) => () => changeAnswer(store, file, answer, author)));
  } finally {
    writes.clear();
    await writes.onIdle();
    if (files.length > maxNamedFiles) {
      await noteEditOfMany(store);
      catalogue.allChanged();
    } else
      for (const file of files) {
        await noteEdit(store, file);
        catalogue.changed(file);
      }
  }
}
