// Says whether the public may see stored files, changes that answer or undoes it. Without an answer it only counts them.
import { randomUUID } from 'node:crypto';
import PQueue from 'p-queue';
import * as z from 'zod';
import type { TaskContext } from '#operations/archive/context.ts';
import { convertSources } from '#operations/earlier/sources.ts';
import { isStricter } from '#operations/updates/answers/nesting.ts';
import { localAuthor } from '#pipeline/jobs/review/corrections/local.ts';
import {
  type Answered,
  changeAnswer,
  lastRequest,
  readAnswer,
  readAnswers,
  type Signature,
} from '#pipeline/store/edits/publication-answers.ts';
import { maxNamedFiles, noteEdits } from '#pipeline/store/edits/recent.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import {
  type AnswerChange,
  type AnswerReport,
  answerRequest,
  type PublicationAnswer,
} from '#schemas/edits/publication-answer.ts';
import type { Place } from '#schemas/updates.ts';
import { defineTask, InputError } from '../task.ts';
import { narrowerRestrictions } from './narrower.ts';
import {
  allFiles,
  type FilesOfBody,
  type FilesOfPlace,
  filesAnswered,
  filesFrom,
  filesOfBody,
  filesOfDocuments,
  filesOfSource,
  papersOfFiles,
} from './selected-files.ts';
import { changeWithSources } from './sources.ts';

const concurrentWrites = 16;

export const answerPublication = defineTask({
  input: answerRequest.extend({ author: z.string().max(200).optional() }),
  async run(context, { answer, paths = [], documents = [], body, answered, all, author }): Promise<AnswerReport> {
    const { store, catalogue } = context;
    if (answer && !all && body === undefined && !answered && paths.length + documents.length === 0)
      throw new InputError([], 'Say which files the answer is for: a folder, a body, some documents, or all');
    if (answer) await convertSources(store);
    const ofBody = body === undefined ? undefined : await catalogue.read(false, (db) => filesOfBody(db, body));
    const papersOf = (files: Iterable<string>): Promise<Set<string>> =>
      catalogue.read(false, (db) => papersOfFiles(db, new Set(files)));
    const bodyPapers = ofBody ? await papersOf(ofBody.files) : new Set<string>();
    const places = paths.length > 0 ? await filesFrom(store, paths) : new Map<string, FilesOfPlace>();
    const selections = [
      ...(paths.length > 0 ? [new Set(places.values().flatMap(({ files }) => files))] : []),
      ...(documents.length > 0 ? [await filesOfDocuments(store, documents)] : []),
      ...(ofBody ? [bodyPapers.union(new Set(ofBody.files))] : []),
      ...(answered ? [await catalogue.read(false, (db) => filesAnswered(db, answered))] : []),
    ];
    const [first = await allFiles(store), ...others] = selections;
    const selected = others.reduce((both, each) => both.intersection(each), first);
    const skipped = selected.intersection(ofBody ? await leftAlone(store, answer, ofBody, bodyPapers) : new Set());
    const files = [...selected.difference(skipped)];
    const isNamed = documents.length > 0 || (paths.length > 0 && places.values().every(({ isFile }) => isFile));
    const opening = { files: new Set(files), places, isForBody: ofBody !== undefined };
    const stillRestricted =
      answer && answer !== 'undo' && !isNamed ? await narrowerRestrictions(store, { ...opening, answer }) : [];
    const kept = new Set(stillRestricted.flatMap((each) => each.files));
    const scope = isNamed ? 'documents' : ofBody ? 'body' : 'folder';
    const { results, sources, lifted } = answer
      ? await changeWithSources(
          store,
          { answer, paths, documents, answered, ofBody: ofBody && ownFiles(ofBody).difference(kept), kept },
          files,
          () => change(context, files, { answer, author: localAuthor(author), scope, kept }),
        )
      : { results: await unchanged(context, files), sources: [], lifted: [] };
    const count = (wanted?: PublicationAnswer): number => results.filter(({ after }) => after === wanted).length;
    const changed = results.filter(({ before, after }) => before !== after);
    const linked = answer === 'needs-approval' && selections.length > 0 ? await papersOf(files) : [];
    const papers = await papersThatDiffer(store, answer, [...linked, ...skipped.intersection(bodyPapers)]);
    const linkedPapers = files.filter((file) => bodyPapers.has(file)).length;
    return {
      files: files.length,
      changed: changed.length,
      noLongerNeedApproval: changed.filter(({ before }) => before === 'needs-approval').length,
      alreadyPublic: count('already-public'),
      needsApproval: count('needs-approval'),
      byWording: count('by-wording'),
      unanswered: count(),
      ...(linkedPapers > 0 && { linkedPapers }),
      sharedWithOtherBodies: [...skipped.difference(bodyPapers)],
      ...(kept.size > 0 && { stillRestricted }),
      ...(sources.length > 0 && { sources }),
      ...(lifted.length > 0 && { lifted }),
      ...(papers.length > 0 && { papersWithOtherAnswer: papers }),
    };
  },
});

/** Without those that it shares with other bodies, unless it has no others. */
const ownFiles = ({ files, shared }: FilesOfBody): Set<string> =>
  new Set(files).difference(new Set(files.length > shared.length ? shared : []));

/**
 * The files that an answer for a body must not open. An answer is for a whole file, which may have meetings of another
 * body, and a paper may be internal although its minutes are public. Undoing takes back only what they got with the body.
 */
async function leftAlone(
  store: Store,
  answer: AnswerChange | undefined,
  ofBody: FilesOfBody,
  papers: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  const { shared } = ofBody;
  if (answer === 'already-public' || answer === 'by-wording') return papers.union(new Set(shared));
  if (answer === 'none') return papers;
  if (answer !== 'undo') return new Set();
  const requests = new Set(await Array.fromAsync(ownFiles(ofBody), (file) => lastRequest(store, file)));
  const others = new Set<string>();
  for (const file of [...shared, ...papers]) {
    const request = await lastRequest(store, file);
    if (!requests.has(request) || (request === undefined && papers.has(file))) others.add(file);
  }
  return others;
}

/** Those that lack the answer that their minutes were just given. */
async function papersThatDiffer(
  store: Store,
  answer: AnswerChange | undefined,
  papers: readonly string[],
): Promise<string[]> {
  if (answer === 'undo' || papers.length === 0) return [];
  const answers = await readAnswers(store);
  return papers.filter((file) => (answers.get(file) ?? 'none') !== answer);
}

async function unchanged({ store }: TaskContext, files: readonly string[]): Promise<Answered[]> {
  const answers = await readAnswers(store);
  return files.map((file) => ({ before: answers.get(file), after: answers.get(file) }));
}

/** Gives the stored files of a source its answer, if that is stricter than theirs. An update skips unchanged files. */
export async function restrictFilesOf(context: TaskContext, source: Place, answer: PublicationAnswer): Promise<void> {
  const { store } = context;
  const [answers, own] = [await readAnswers(store), await filesOfSource(store, source)];
  const files = [...own].filter((file) => isStricter(answer, answers.get(file)));
  await change(context, files, { answer, author: localAuthor(undefined), scope: 'folder', kept: new Set() });
}

interface Change extends Pick<Signature, 'scope'> {
  readonly answer: AnswerChange;
  readonly author: string;
  /** Their own answer is repeated, so that undoing the request does not take it away. */
  readonly kept: ReadonlySet<string>;
}

async function change(
  { store, catalogue }: TaskContext,
  files: readonly string[],
  { answer, author, scope, kept }: Change,
): Promise<Answered[]> {
  const writes = new PQueue({ concurrency: concurrentWrites });
  const request = randomUUID();
  const write = async (file: string): Promise<Answered> =>
    kept.has(file)
      ? changeAnswer(store, file, (await readAnswer(store, file)) ?? 'none', author, { request, scope: 'folder' })
      : changeAnswer(store, file, answer, author, { request, scope });
  try {
    return await writes.addAll(files.map((file) => () => write(file)));
  } finally {
    writes.clear();
    await writes.onIdle();
    await noteEdits(store, files);
    if (files.length > maxNamedFiles) catalogue.allChanged();
    else for (const file of files) catalogue.changed(file);
  }
}
