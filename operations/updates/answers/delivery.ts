// Gives each file of an import or an update its publication answer. See docs/publishing.md#which-answer-a-file-gets.

import { convertSources } from '#operations/earlier/sources.ts';
import type { Warning } from '#operations/tasks/warning.ts';
import type { InputFile } from '#pipeline/jobs/intake/files/input-files.ts';
import { defaultAnswer } from '#pipeline/jobs/intake/publication-answer.ts';
import {
  answerAfter,
  answerHistory,
  changeAnswer,
  type GivenAnswer,
} from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { PublicationAnswer, StricterFile } from '#schemas/edits/publication-answer.ts';
import type { Place } from '#schemas/updates.ts';
import { changePlace, forgetPlace, idOf, isPaused, losesFindingAid, readSources } from '../places.ts';
import { isLocalPath, sourceAt } from '../sources.ts';
import { around, contains, isStricter, isSubfolder, sitesOf, strictestOf } from './nesting.ts';
import { restrictFolders, sourcesInside } from './restrict.ts';

interface Delivery {
  readonly options: Place['options'] & { readonly paths: readonly string[] };
  readonly given: PublicationAnswer | undefined;
  readonly isUpdate?: boolean;
  /** Called if neither the options, nor the environment, nor the sources have an answer. */
  ask(): Promise<PublicationAnswer | undefined> | undefined;
  /** Called for a file that gets a stricter answer than the one that was given. */
  onStricterAnswer(file: StricterFile): void;
}

export interface DeliveryAnswers {
  readonly given: PublicationAnswer | undefined;
  /** The answer that intake stores with the file, unless it has a stricter one. */
  answerOf(file: InputFile, stored: StricterFile): Promise<PublicationAnswer | undefined>;
  /** Completes the answers of the sources that the import has left. */
  finish(remembered: readonly Named[]): Promise<void>;
  warnings(): Warning[];
}

type Named = Pick<Place, 'kind' | 'place'>;

export async function openAnswers(store: Store, delivery: Delivery): Promise<DeliveryAnswers> {
  const { options, isUpdate } = delivery;
  const { paths } = options;
  await convertSources(store);
  const { sources, damaged } = await readSources(store);
  const whole = sources.filter((each) => !isSubfolder(each));
  const named = paths.flatMap((each) => sourceAt(each) ?? []);
  const byDefault = isUpdate ? undefined : defaultAnswer();

  /** Where a file lies: in the folder or at the address that the delivery names, if any, and in a stored source. */
  function answerAt(place: string, own: Named | undefined, given?: GivenAnswer, fallback?: GivenAnswer): GivenAnswer {
    const [source] = own?.kind === 'address' ? whole.filter(({ id }) => id === idOf(own)) : around(whole, place);
    const isNearest = source?.answer !== undefined && (!own || contains(own.place, source.place));
    if (given) return strictestOf(given, isNearest && source.place !== own?.place ? source.answer : undefined);
    // A damaged source may be a restricted subfolder.
    const holds = isNearest && damaged.length === 0 && !isPaused(store, source) && !losesFindingAid(source, options);
    return strictestOf(source?.answer, holds ? undefined : (fallback ?? 'none'));
  }

  // A folder that is no source yet can have an answer of its own.
  const isAnswered = (place: string): boolean => {
    const own = sourceAt(place) ?? undefined;
    return answerAt(place, own) !== 'none' && (!own || whole.some(({ id }) => id === idOf(own)));
  };
  const given =
    delivery.given ??
    (isUpdate || byDefault || (paths.length > 0 && paths.every(isAnswered)) ? undefined : await delivery.ask());
  const restricts = given && given !== 'already-public' && paths.length > 0;
  const added = restricts ? await restrictFolders(store, sources, paths, given) : [];
  const inherited = new Map<string, PublicationAnswer>();

  async function answerOf(file: InputFile, { id, name }: StricterFile): Promise<PublicationAnswer | undefined> {
    // The path of an upload is no place on this machine.
    const place = 'isFromElsewhere' in file && isLocalPath(file.path) ? undefined : file.path;
    const sites = place ? sitesOf(named, place) : [];
    const outer = place
      ? [...around(sources, place), ...whole.filter(({ id }) => sites.some((each) => idOf(each) === id))]
      : [];
    if (given && outer.length === 0) return given;
    const history = await answerHistory(store, id);
    const current = history.at(-1) === 'none' ? 'none' : answerAfter(history);
    const fallback = current ? undefined : byDefault;
    const nearest = place
      ? (sites.length > 0 ? sites : [around(named, place)[0]]).map((own) => answerAt(place, own, given, fallback))
      : [fallback];
    const usual = strictestOf(...nearest, ...outer.filter(isSubfolder).map(({ answer }) => answer ?? 'none'));
    const isNew = current === undefined || (current === 'none' && given !== undefined);
    const answer = isNew && usual !== 'none' && outer.some(({ waitsFor }) => waitsFor) ? 'needs-approval' : usual;
    // What a person has said of the file since it got this answer holds.
    const hasHadIt = history.includes(answer);
    if (given) {
      if (answer === given || (!isNew && (hasHadIt || (answer === 'none' && current === given)))) return given;
      delivery.onStricterAnswer({ id, name });
      return answer === 'none' ? undefined : answer;
    }
    if (answer === 'none') {
      // Otherwise the next update would give it the answer of its source.
      if (!isUpdate && history.length === 0 && outer.some((each) => each.answer))
        await changeAnswer(store, id, 'none', null);
      return undefined;
    }
    if (hasHadIt || (current && isStricter(current, answer))) return undefined;
    if (!current && !isUpdate && answer !== byDefault) inherited.set(id, answer);
    return answer;
  }

  async function finish(remembered: readonly Named[]): Promise<void> {
    if (isUpdate || remembered.length === 0 || !(given ?? byDefault)) return;
    for (const { place } of remembered) {
      const id = idOf({ kind: 'subfolder', place });
      if (added.includes(id)) await forgetPlace(store, id);
    }
    // An import answers for all files below its paths, so the sources there that had no answer now have one.
    for (const own of [...remembered, ...sourcesInside(whole, paths).filter(({ kind }) => kind !== 'address')]) {
      const answer = given ?? answerAt(own.place, own, undefined, byDefault);
      if (answer !== 'none')
        await changePlace(store, idOf(own), (each) => (each.answer ? undefined : { ...each, answer }));
    }
  }

  const warnings = (): Warning[] =>
    Array.from(
      Map.groupBy(inherited.values(), (answer) => answer),
      ([answer, { length }]) => ({
        code: 'source_answer',
        message: `${length === 1 ? '1 new file got the answer of its' : `${length.toLocaleString('en')} new files got the answer of their`} source: ${answer}. \`minutebook publication\` changes that.`,
      }),
    );
  return { given, answerOf, finish, warnings };
}
