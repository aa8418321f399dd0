// Keeps the answer of a source from overruling a stricter or later one: for its folders, or for single files.
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { withParents } from '../../pipeline/formats/source.ts';
import { answerHistory, type GivenAnswer, readAnswer } from '../../pipeline/store/edits/publication-answers.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import type { AnswerRequest, PublicationAnswer } from '../../schemas/edits/publication-answer.ts';
import { isSource, type Place } from '../../schemas/updates.ts';
import { changePlace, readPlaces } from './places.ts';
import { isFrom } from './sources.ts';

export const rankOf = (answer = 'none'): number =>
  ['already-public', 'by-wording', 'none', 'needs-approval'].indexOf(answer);

export const strictestOf = (answers: readonly GivenAnswer[]): GivenAnswer =>
  answers.reduce((one, other) => (rankOf(other) > rankOf(one) ? other : one));

/** Gives sources the answer that all their files, or those of a subfolder, have just got. Only an import makes a whole source less strict. */
export async function restrictSources(store: Store, request: AnswerRequest): Promise<void> {
  const { answer, paths = [], documents = [], body, answered } = request;
  if (answer === undefined || answer === 'undo' || documents.length > 0 || body !== undefined) return;
  for (const source of (await readPlaces(store)).places.filter(isSource)) {
    const { id, place, answer: own = 'none' } = source;
    if ((answered ?? own) !== own) continue;
    const named = new Set(paths.flatMap((given) => meaningsOf(given, source)));
    const isNamed = (folder: string): boolean =>
      paths.length === 0 || withParents(folder).some((each) => named.has(each));
    const added = [...named]
      .filter((each) => source.kind === 'folder' && answer !== 'already-public' && isFrom(source, each))
      .filter((each) => existsSync(each) && statSync(each).isDirectory())
      .map((each) => ({ folder: path.relative(place, each), answer }));
    const isLifted = ({ folder }: { readonly folder: string }): boolean =>
      answer === 'already-public'
        ? !answered && isNamed(path.join(place, folder))
        : named.has(path.join(place, folder));
    const isRestricted = isNamed(place) && rankOf(answer) > rankOf(own);
    if (!isRestricted && added.length === 0 && !source.subfolders?.some(isLifted)) continue;
    await changePlace(store, id, ({ subfolders = [], ...rest }) => ({
      ...rest,
      ...(isRestricted && { answer: answer === 'none' ? undefined : answer }),
      subfolders: [...subfolders.filter((each) => !isLifted(each)), ...added],
    }));
  }
}

/** A folder may be named as it was at import, or by its path within the delivery. */
function meaningsOf(given: string, { kind, place }: Place): string[] {
  if (kind !== 'folder') return [given];
  return existsSync(given) ? [path.resolve(given)] : [place, path.dirname(place)].map((at) => path.resolve(at, given));
}

/** The answer that an update gives a file: the strictest for where it lies, unless the file has had that before. */
export async function answerInUpdate(
  store: Store,
  source: Place,
  places: readonly Place[],
  file: { readonly id: string; readonly path: string },
): Promise<PublicationAnswer | undefined> {
  const around = places.filter((each) => isSource(each) && each.kind !== 'address' && isFrom(each, file.path));
  const others = around.flatMap((each) => [
    ...(each.answer ? [each.answer] : []),
    ...(each.subfolders ?? [])
      .filter(({ folder }) => isFrom({ ...each, place: path.join(each.place, folder) }, file.path))
      .map(({ answer }) => answer),
  ]);
  const answer = strictestOf([source.answer ?? 'none', ...others]);
  if (answer === 'none' || (await answerHistory(store, file.id)).includes(answer)) return undefined;
  const current = await readAnswer(store, file.id);
  return current && rankOf(current) > rankOf(answer) ? undefined : answer;
}
