// Notices what a person hides while a site is being built, so that such a site is never written.
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { readAnswer, readAnswers } from '#pipeline/store/edits/publication-answers.ts';
import { editedSince } from '#pipeline/store/edits/recent.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { listFiles, type Run, type StoredFile } from './sources.ts';

export class HiddenMeanwhile extends MinutebookError {
  constructor() {
    super('conflict', 'Something was masked, closed or withdrawn during the build, so it was stopped. Build it again.');
  }
}

const hidingOps: ReadonlySet<string> = new Set(['mask', 'close', 'undo']);

/**
 * `files` were listed at the start. Unpublished ones count too, since their other versions inherit from them. New files
 * and corrected facts wait for the next build, or a busy archive could never be published. With `lastEdit`, the number
 * of the store's last note of an edit at the privacy check, only the files of later notes are looked at.
 */
export async function requireNothingHidden(
  run: Run,
  files: ReadonlyMap<string, StoredFile>,
  lastEdit?: number,
): Promise<void> {
  const { store } = run;
  const edited = (lastEdit !== undefined && (await editedSince(store, lastEdit)).files) || undefined;
  const [now, answers] = [await listFiles(run, edited), edited ? undefined : await readAnswers(store)];
  for (const { id, revision, records } of files.values()) {
    const checked = store.checked[records[0]?.id ?? ''];
    if (checked === undefined || edited?.includes(id) === false) continue;
    const answer = answers ? answers.get(id) : await readAnswer(store, id);
    const later = now.get(id);
    const inputs = later && later.revision > revision ? await readInputs(store, id) : [];
    const added = inputs.filter(({ number }) => number > revision);
    const hides =
      added.some(({ kind }) => kind === 'metadata') ||
      correctionLog(inputs).some(
        ({ number, changes }) => number > revision && changes.some(({ op }) => hidingOps.has(op)),
      );
    if (hides || !later?.records.length || answer !== checked.answer) throw new HiddenMeanwhile();
  }
}
