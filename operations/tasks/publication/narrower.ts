// Finds the files that an answer for a folder, a body or the archive must not open, because a narrower restriction holds.
import PQueue from 'p-queue';
import { readProtected } from '#catalogue/protection/meeting.ts';
import { approvalsIn } from '#catalogue/versions/taking-over/corrections.ts';
import { around, contains, isStricter, isSubfolder, strictestOf } from '#operations/updates/answers/nesting.ts';
import { meaningsOf } from '#operations/updates/answers/restrict.ts';
import { readSources } from '#operations/updates/places.ts';
import { filesOfSources } from '#operations/updates/sources.ts';
import {
  answerAfter,
  answerHistories,
  type GivenAnswer,
  inForce,
  readSignature,
} from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { listDocuments } from '#pipeline/store/records/repository.ts';
import { inputsOfVersion } from '#pipeline/store/records/versions.ts';
import type { AnswerChange, AnswerReport } from '#schemas/edits/publication-answer.ts';
import type { Place } from '#schemas/updates.ts';
import type { FilesOfPlace } from './selected-files.ts';

export interface Opening {
  readonly answer: GivenAnswer;
  readonly files: ReadonlySet<string>;
  /** Those that were named. Empty for all. */
  readonly places: ReadonlyMap<string, FilesOfPlace>;
  readonly isForBody: boolean;
}

export type Restricted = NonNullable<AnswerReport['stillRestricted']>;

/** How a file came by the answer that an opening would replace. */
interface Restriction {
  readonly answer: GivenAnswer;
  /** A person has restricted this document or its body, or taken its approval back. */
  readonly isOwn: boolean;
  /** It was open before, and it is unknown how it was selected: by an earlier release, an import, or a new version. */
  readonly isUnexplained: boolean;
}

const concurrentReads = 16;

/** A file is opened if one of the named places may open it. */
export async function narrowerRestrictions(store: Store, opening: Opening): Promise<Restricted> {
  const { answer, files, places, isForBody } = opening;
  const histories = await answerHistories(store);
  const restrictions = await restrictionsOf(store, opening, histories);
  if (restrictions.size === 0) return [];
  const { sources } = await readSources(store);
  const restricting = sources.filter((each) => (each.answer || isSubfolder(each)) && isStricter(each.answer, answer));
  const paths = Map.groupBy(await filesOfSources(store, sources), ({ id }) => id);
  const left = new Map<string, Place | undefined>();
  const free = new Set<string>();
  for (const [named, selection] of places.size > 0 ? places : [[undefined, { files, isFile: false }] as const]) {
    const folders = named === undefined ? undefined : meaningsOf(sources, [named]);
    const isInside = (source: Place): boolean =>
      folders?.some((folder) => contains(folder, source.place) && !contains(source.place, folder)) ??
      (isSubfolder(source) || around(sources, source.place).length > 1);
    const selected = selection.files.intersection(files);
    const answers = Array.from(selected, (file) => inForce(histories.get(file) ?? []).map(({ change }) => change));
    // A restriction that not all the selected files have had is narrower than the selection.
    const neverHad = lackedBy(answers);
    const lackedNow = lackedBy(answers.map((all) => all.slice(-1)));
    for (const file of selected) {
      const restriction = restrictions.get(file);
      if (!restriction) continue;
      const { isOwn, isUnexplained } = restriction;
      const isPartial = !isForBody && (isUnexplained ? lackedNow : neverHad).includes(restriction.answer);
      const outer = (paths.get(file) ?? []).flatMap(({ path }) => around(restricting, path));
      const source = outer.find(isInside) ?? (isPartial && !folders && !isUnexplained ? outer[0] : undefined);
      if (selection.isFile || !(isOwn || source || isPartial)) free.add(file);
      else left.set(file, isOwn ? undefined : source);
    }
  }
  const groups = Map.groupBy(new Set(left.keys()).difference(free), (file) => left.get(file)?.place);
  return Array.from(groups, ([place, ids]) => ({ ...(place && { place }), files: ids.sort() }));
}

/** The restrictions that are stricter than all the answers of some file. */
const lackedBy = (answers: readonly (readonly GivenAnswer[])[]): GivenAnswer[] =>
  (['by-wording', 'needs-approval'] as const).filter((strict) =>
    answers.some((all) => isStricter(strict, strictestOf(...all))),
  );

async function restrictionsOf(
  store: Store,
  { answer, files, isForBody }: Opening,
  histories: ReadonlyMap<string, readonly AnswerChange[]>,
): Promise<Map<string, Restriction>> {
  const opened = new Set([...files].filter((file) => isStricter(answerAfter(histories.get(file) ?? []), answer)));
  const unapproved = opened.size > 0 ? await withdrawnApprovals(store, opened) : opened;
  const read = async (file: string): Promise<[string, Restriction]> => {
    const stack = inForce(histories.get(file) ?? []);
    const since = stack.findLastIndex(({ change }) => !isStricter(change, answer)) + 1;
    const scopes = await Array.fromAsync(
      stack.slice(since),
      async (given) => (await readSignature(store, file, given)).scope,
    );
    const isOwn = unapproved.has(file) || scopes.includes('documents') || (scopes.includes('body') && !isForBody);
    return [file, { answer: stack.at(-1)?.change ?? 'none', isOwn, isUnexplained: since > 0 && !scopes[0] }];
  };
  return new Map(
    await new PQueue({ concurrency: concurrentReads }).addAll([...opened].map((file) => () => read(file))),
  );
}

/** The files with a meeting whose approval a person has taken back. */
async function withdrawnApprovals(store: Store, files: ReadonlySet<string>): Promise<Set<string>> {
  const found = new Set<string>();
  for await (const { id, fileId, record } of listDocuments(store)) {
    const meeting = files.has(fileId) && inputsOfVersion(record?.version ?? '') ? await readProtected(store, id) : null;
    const approvals = approvalsIn(meeting?.ownLog ?? []);
    if (approvals.length > 0 && approvals.every(({ undone }) => undone)) found.add(fileId);
  }
  return found;
}
