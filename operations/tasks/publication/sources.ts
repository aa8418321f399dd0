// Carries an answer for a folder, a body or the archive over to the sources, whose new files it concerns.

import { isStricter, isSubfolder, resolved, strictestOf } from '#operations/updates/answers/nesting.ts';
import {
  liftRestrictions,
  meaningsOf,
  restrictFolders,
  sourcesInside,
  waitForFiles,
} from '#operations/updates/answers/restrict.ts';
import { changePlace, isPaused, readSources } from '#operations/updates/places.ts';
import type { Answered, GivenAnswer } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type {
  AnswerChange,
  AnswerReport,
  AnswerRequest,
  PublicationAnswer,
} from '#schemas/edits/publication-answer.ts';
import type { Place } from '#schemas/updates.ts';
import { filesOfSource } from './selected-files.ts';

interface Request extends Pick<AnswerRequest, 'answered'> {
  readonly answer: AnswerChange;
  readonly paths: readonly string[];
  readonly documents: readonly string[];
  /** The files of the selected body, without its papers. */
  readonly ofBody: ReadonlySet<string> | undefined;
  /** The files that keep a narrower restriction. */
  readonly kept: ReadonlySet<string>;
}

/** `change` gives `files` their answer. A restriction reaches the sources first, in case the process is killed. */
export async function changeWithSources(
  store: Store,
  { answer, paths, documents, answered, ofBody, kept }: Request,
  files: readonly string[],
  change: () => Promise<Answered[]>,
): Promise<{ results: Answered[]; sources: NonNullable<AnswerReport['sources']>; lifted: string[] }> {
  if (documents.length > 0) return { results: await change(), sources: [], lifted: [] };
  const all = (await readSources(store)).sources;
  const selected = all.filter(({ answer: own = 'none' }) => (answered ?? own) === own);
  const folders = paths.length > 0 ? meaningsOf(all, paths) : undefined;
  const restricts = answer !== 'already-public' && answer !== 'undo';
  const concerned = ofBody ? [] : sourcesInside(selected, folders).map(({ id }) => id);
  if (restricts && !ofBody) concerned.push(...(await restrictFolders(store, selected, folders, answer)));
  const results = await change();
  const opens = !ofBody && (answer === 'already-public' || answer === 'by-wording');
  const opened = opens ? await answerSources(store, sourcesInside(selected, folders), { answer, folders, kept }) : [];
  let lifted: string[] = [];
  if (ofBody) {
    const answers = new Map<string, GivenAnswer>();
    for (const [at, file] of files.entries()) {
      const after = results[at]?.after;
      // A file that has waited with its source has no earlier answer, and must not keep the source waiting.
      if (ofBody.has(file) && (after || answer !== 'undo')) answers.set(file, after ?? 'none');
    }
    concerned.push(...(await waitForFiles(store, all, answers)).map(({ id }) => id));
  } else if (answer === 'already-public' && !answered)
    lifted = await liftRestrictions(store, sourcesInside(all, folders), folders ?? [], kept);
  else if (answer === 'undo') {
    const again = results.flatMap(({ before, after }) => (isStricter(after, before) ? (after ?? 'none') : []));
    if (again.length > 0) concerned.push(...(await restrictFolders(store, selected, folders, strictestOf(...again))));
  }
  const sources = (await readSources(store)).sources
    .filter(
      ({ id, waitsFor, answer: own }) =>
        opened.includes(id) || (concerned.includes(id) && (waitsFor || (!ofBody && own !== 'already-public'))),
    )
    .map(
      ({ place, waitsFor, answer: own }) => ({ place, answer: waitsFor ? 'needs-approval' : (own ?? 'none') }) as const,
    );
  return { results, sources, lifted };
}

interface Opening extends Pick<Request, 'kept'> {
  readonly answer: PublicationAnswer;
  readonly folders: readonly string[] | undefined;
}

/**
 * A source without an answer takes that of its files, or a revision would take a published meeting away. One that
 * has no files, or some that stay restricted, must be named. Returns their ids.
 */
async function answerSources(store: Store, sources: readonly Place[], opening: Opening): Promise<string[]> {
  const { answer, folders = [], kept } = opening;
  const opened: string[] = [];
  for (const source of sources.filter((each) => !each.answer && !isSubfolder(each) && !isPaused(store, each))) {
    const isNamed = folders.some((folder) => resolved(folder) === resolved(source.place));
    const files = isNamed ? undefined : await filesOfSource(store, source);
    if (files && (files.size === 0 || !kept.isDisjointFrom(files))) continue;
    await changePlace(store, source.id, (place) => (place.answer ? undefined : { ...place, answer }));
    opened.push(source.id);
  }
  return opened;
}
