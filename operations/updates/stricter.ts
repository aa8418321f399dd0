// Keeps the answer of a source from overruling a stricter or later one: for its folders, or for single files.
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { withParents } from '../../pipeline/formats/source.ts';
import { answerHistory, type GivenAnswer, readAnswer } from '../../pipeline/store/edits/publication-answers.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import type { AnswerRequest, PublicationAnswer } from '../../schemas/edits/publication-answer.ts';
import { isSource, type Place } from '../../schemas/updates.ts';
import { changePlace, readPlaces } from './places.ts';
import { filesOfSources, isFrom, isLocalPath } from './sources.ts';

export const rankOf = (answer = 'none'): number =>
  ['already-public', 'by-wording', 'none', 'needs-approval'].indexOf(answer);

export const strictestOf = <Answer extends GivenAnswer>(answers: readonly Answer[]): Answer =>
  answers.reduce((one, other) => (rankOf(other) > rankOf(one) ? other : one));

/** An absolute path also for a bucket or a web address, so that the folders of all sources are compared alike. */
const asPath = (place: string): string => path.resolve(isLocalPath(place) ? '.' : path.sep, place);

const isBelow = (folder: string, place: string): boolean => place.startsWith(path.join(folder, path.sep));

/** Gives sources the answer that all their files, or those of a subfolder, have just got. Only an import makes a whole source less strict. */
export async function restrictSources(store: Store, request: AnswerRequest): Promise<void> {
  const { answer, paths = [], documents = [], body, answered } = request;
  if (answer === undefined || answer === 'undo' || documents.length > 0 || body !== undefined) return;
  for (const source of (await readPlaces(store)).places.filter(isSource)) {
    const { id, answer: own = 'none' } = source;
    if ((answered ?? own) !== own) continue;
    const place = asPath(source.place);
    const named = new Set(paths.flatMap((given) => meaningsOf(given, source)));
    const isNamed = (folder: string): boolean =>
      paths.length === 0 || withParents(folder).some((each) => named.has(each));
    const inside = answer === 'already-public' || isNamed(place) ? [] : await foldersAmong(store, source, [...named]);
    const added = inside.map((each) => ({ folder: path.relative(place, each), answer }));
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
  if (kind === 'address' || !isLocalPath(given) || existsSync(given)) return [asPath(given)];
  return [asPath(place), path.dirname(asPath(place))].map((at) => path.resolve(at, given));
}

/** Those that are folders of the source. A bucket or a site has those in which it has had files. */
async function foldersAmong(store: Store, source: Place, named: readonly string[]): Promise<string[]> {
  if (source.kind === 'folder')
    return named.filter((each) => isBelow(source.place, each) && existsSync(each) && statSync(each).isDirectory());
  const files = (await filesOfSources(store, [source])).map((file) => asPath(file.path));
  return named.filter((each) => files.some((file) => isBelow(each, file)));
}

/** The answers of the subfolders in which a file lies. */
const answersOfSubfolders = (places: readonly Place[], file: string): GivenAnswer[] =>
  places.flatMap(({ place, subfolders = [] }) =>
    subfolders.flatMap(({ folder, answer }) => (isBelow(path.join(asPath(place), folder), asPath(file)) ? answer : [])),
  );

/** All pages of a site lie on one host, so an address is around no other source. */
const sourcesAround = (places: readonly Place[], file: string): Place[] =>
  places.filter((each) => each.kind !== 'address' && isFrom(each, file));

/** The answer that an import gives a file: its own, or a stricter one of a subfolder or inner source that the file has not had. */
export async function answerInImport(
  store: Store,
  { given, paths }: { readonly given: PublicationAnswer; readonly paths: readonly string[] },
  places: readonly Place[],
  file: { readonly id: string; readonly path: string },
): Promise<GivenAnswer> {
  const isNamed = (place: string): boolean => paths.some((each) => withParents(asPath(each)).includes(place));
  const inner = sourcesAround(places, file.path).flatMap(({ place, answer = given }) =>
    isNamed(asPath(place)) ? [] : answer,
  );
  const answer = strictestOf([given, ...inner, ...answersOfSubfolders(places, file.path)]);
  const hasHadIt = answer !== given && (await answerHistory(store, file.id)).includes(answer);
  return hasHadIt && (await readAnswer(store, file.id)) ? given : answer;
}

/** An import answers for all files below its paths, so the sources there that had no answer now have one. */
export async function answerInnerSources(
  store: Store,
  paths: readonly string[],
  answer: PublicationAnswer,
): Promise<void> {
  for (const source of (await readPlaces(store)).places.filter(isSource))
    if (!source.answer && source.kind !== 'address' && paths.some((at) => isBelow(asPath(at), asPath(source.place))))
      await changePlace(store, source.id, (place) => ({ ...place, answer }));
}

/** The answer that an update gives a file: the strictest for where it lies, unless the file has had that before. */
export async function answerInUpdate(
  store: Store,
  source: Place,
  places: readonly Place[],
  file: { readonly id: string; readonly path: string },
): Promise<GivenAnswer> {
  const others = sourcesAround(places, file.path).flatMap(
    ({ place, answer }) => answer ?? (isBelow(asPath(source.place), asPath(place)) ? 'none' : []),
  );
  const answer = strictestOf([source.answer ?? 'none', ...others, ...answersOfSubfolders(places, file.path)]);
  const history = await answerHistory(store, file.id);
  if (answer === 'none' || history.includes(answer)) return 'none';
  // A file whose answer was left for later keeps waiting.
  const current = history.at(-1) === 'none' ? 'none' : await readAnswer(store, file.id);
  return current && rankOf(current) > rankOf(answer) ? 'none' : answer;
}
