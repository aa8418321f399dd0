// Finds the files that an answer for a folder, a body or the archive must not open, because a narrower restriction holds.
import PQueue from 'p-queue';
import { readProtected } from '#catalogue/protection/meeting.ts';
import { approvalsIn } from '#catalogue/versions/taking-over/corrections.ts';
import {
  around,
  contains,
  isStricter,
  isSubfolder,
  sitesOf,
  strictestOf,
} from '#operations/updates/answers/nesting.ts';
import { meaningsOf } from '#operations/updates/answers/restrict.ts';
import { readSources } from '#operations/updates/places.ts';
import { filesOfSources } from '#operations/updates/sources.ts';
import {
  answerAfter,
  answerHistories,
  type GivenAnswer,
  inForce,
  readSignature,
  type Signature,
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
  /** The position of the first of the answers that have restricted it since it was last open. */
  readonly since: number;
  /** A person has restricted this document or its body, or taken its approval back. */
  readonly isOwn: boolean;
  /** It was open before, and it is unknown how it was selected: by an earlier release, an import, or a new version. */
  readonly isUnexplained: boolean;
}

/** An answer in force. */
interface Step extends Signature {
  readonly change: GivenAnswer;
}

/** The answers that a file had when a request reached it. */
interface Moment {
  readonly request: string;
  readonly answers: readonly GivenAnswer[];
}

const concurrentReads = 16;

/** A file is opened if one of the named places may open it. */
export async function narrowerRestrictions(store: Store, opening: Opening): Promise<Restricted> {
  const { answer, files, places, isForBody } = opening;
  const histories = await answerHistories(store);
  const opened = new Set([...files].filter((file) => isStricter(answerAfter(histories.get(file) ?? []), answer)));
  if (opened.size === 0) return [];
  const steps = await stepsOf(store, files, histories);
  const unapproved = await withdrawnApprovals(store, opened);
  const { sources } = await readSources(store);
  const restricting = sources.filter((each) => (each.answer || isSubfolder(each)) && isStricter(each.answer, answer));
  const paths = Map.groupBy(await filesOfSources(store, sources), ({ id }) => id);
  const sourceOf = (file: string): Place | undefined =>
    paths.get(file)?.flatMap(({ path }) => [...around(sources, path), ...sitesOf(sources, path)])[0];
  const left = new Map<string, Place | undefined>();
  const free = new Set<string>();
  for (const [named, selection] of places.size > 0 ? places : [[undefined, { files, isFile: false }] as const]) {
    const folders = named === undefined ? undefined : meaningsOf(sources, [named]);
    const isInside = (source: Place): boolean =>
      folders?.some((folder) => contains(folder, source.place) && !contains(source.place, folder)) ??
      (isSubfolder(source) || around(sources, source.place).length > 1);
    const selected = selection.files.intersection(files);
    const partial = partialRestrictions([...selected].flatMap((file) => momentsOf(steps.get(file) ?? [])));
    const stricter = importedStricter(selected, steps, sourceOf);
    for (const file of selected.intersection(opened)) {
      const own = steps.get(file) ?? [];
      const { since, isOwn, isUnexplained } = restrictionOf(own, opening, unapproved.has(file));
      const wasPartial = ({ request, answers }: Moment): boolean =>
        answers.length > since &&
        !!partial.get(request)?.[isUnexplained ? 'lackedThen' : 'neverHad'].includes(answers.at(-1) ?? 'none');
      const isPartial = !isForBody && (momentsOf(own).some(wasPartial) || (since === 0 && stricter.has(file)));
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

/** The files of the sources whose imports were stricter than those of others. A pause of all may hide that since. */
function importedStricter(
  files: ReadonlySet<string>,
  steps: ReadonlyMap<string, readonly Step[]>,
  sourceOf: (file: string) => Place | undefined,
): Set<string> {
  const importOf = (file: string): GivenAnswer[] =>
    (steps.get(file) ?? []).slice(0, 1).flatMap(({ request, change }) => (request ? [] : change));
  const lacked = new Set(lackedBy(Array.from(files, importOf)));
  return new Set(
    [...Map.groupBy(files, sourceOf).values()].flatMap((own) => {
      const onlyHere = lacked.difference(new Set(lackedBy(own.map(importOf))));
      return own.filter((file) => importOf(file).some((answer) => onlyHere.has(answer)));
    }),
  );
}

/** The last is that of the opening itself. */
const momentsOf = (steps: readonly Step[]): Moment[] =>
  [...steps, { request: 'opening' }].flatMap(({ request }, at) =>
    request ? { request, answers: steps.slice(0, at).map(({ change }) => change) } : [],
  );

/**
 * A restriction that not all the selected files have had is narrower than the selection. That is judged at each request,
 * because one that restricts them all makes them look alike.
 */
function partialRestrictions(
  moments: readonly Moment[],
): Map<string, Record<'neverHad' | 'lackedThen', GivenAnswer[]>> {
  return new Map(
    Array.from(
      Map.groupBy(moments, ({ request }) => request),
      ([request, all]) => [
        request,
        {
          neverHad: lackedBy(all.map(({ answers }) => answers)),
          lackedThen: lackedBy(all.map(({ answers }) => answers.slice(-1))),
        },
      ],
    ),
  );
}

async function stepsOf(
  store: Store,
  files: ReadonlySet<string>,
  histories: ReadonlyMap<string, readonly AnswerChange[]>,
): Promise<Map<string, Step[]>> {
  const read = async (file: string): Promise<[string, Step[]]> => [
    file,
    await Array.fromAsync(inForce(histories.get(file) ?? []), async (given) => ({
      ...(await readSignature(store, file, given)),
      change: given.change,
    })),
  ];
  return new Map(await new PQueue({ concurrency: concurrentReads }).addAll([...files].map((file) => () => read(file))));
}

function restrictionOf(steps: readonly Step[], { answer, isForBody }: Opening, isUnapproved: boolean): Restriction {
  const since = steps.findLastIndex(({ change }) => !isStricter(change, answer)) + 1;
  const scopes = steps.slice(since).map(({ scope }) => scope);
  const isOwn = isUnapproved || scopes.includes('documents') || (scopes.includes('body') && !isForBody);
  return { since, isOwn, isUnexplained: since > 0 && !scopes[0] };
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
