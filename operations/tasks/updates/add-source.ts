// Shows what a source holds, and remembers it without importing it. Only an administrator may name one.
import path from 'node:path';
import * as z from 'zod';
import { checkedDefaults } from '#catalogue/links/edits/organization-requests.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import { convertSources } from '#operations/earlier/sources.ts';
import { checkFilters, sourceFilters } from '#operations/runs/options.ts';
import { restrictSource, sourcesInside } from '#operations/updates/answers/restrict.ts';
import { idOf, isPaused, readSources, rememberPlace, requireNoSiteAt } from '#operations/updates/places.ts';
import { sourceAt } from '#operations/updates/sources.ts';
import { eachInBucket } from '#pipeline/jobs/intake/files/bucket-sources.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { defaultAnswer } from '#pipeline/jobs/intake/publication-answer.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isInside } from '#pipeline/system/local-paths.ts';
import { publicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { Place, SourcePreview } from '#schemas/updates.ts';
import { isWebAddress } from '#sources/web/address.ts';
import { findDocuments } from '../process/find-documents.ts';
import { restrictFilesOf } from '../publication/answer.ts';
import { defineTask, parseInput } from '../task.ts';

const input = sourceFilters.extend({ place: z.string(), allowPrivateAddresses: z.boolean().default(false) });

const maxNames = 200;

function checkedSource({ store }: TaskContext, typed: string): Pick<Place, 'kind' | 'place'> {
  // Explorer copies a path with quotes, and people leave out the scheme of an address.
  const given = typed
    .trim()
    .replace(/^"(.{1,2000})"$/, '$1')
    .replace(/^(?=www\.)/i, 'https://');
  const refuse = (message: string): Error => new MinutebookError('bad_args', message);
  const isAddress = isWebAddress(given) || isS3Address(given);
  if (!isAddress && !path.isAbsolute(given))
    throw refuse('Give an address that starts with https:// or s3://, or the full path of a folder.');
  const source = sourceAt(given);
  if (source === null)
    throw refuse(
      isAddress ? 'An address with a password or a token cannot be remembered.' : `There is no folder ${given}.`,
    );
  if (!isAddress && !isS3Address(store.place) && isInside(given, store.place))
    throw refuse('That folder is part of the store.');
  return source;
}

/** Downloads no document. */
export const previewSource = defineTask({
  input,
  async run(context, { place: given, ...chosen }, call): Promise<SourcePreview> {
    const { kind, place } = checkedSource(context, given);
    checkFilters(chosen, kind === 'address');
    const { store } = context;
    const previewOf = (names: string[], problems: SourcePreview['problems'] = []): SourcePreview => ({
      place,
      count: names.length,
      names: names.slice(0, maxNames),
      problems: problems.slice(0, maxNames),
    });
    if (kind === 'folder') {
      const { sources } = await listSources([place], isS3Address(store.place) ? null : store.place);
      return previewOf(sources.map(({ relative }) => relative));
    }
    if (kind === 'bucket') {
      const finds = await Array.fromAsync(eachInBucket(place, store.place));
      return previewOf(finds.flatMap((find) => ('source' in find ? find.source.relative : [])));
    }
    const options = parseInput(findDocuments.input, { ...chosen, addresses: [place] });
    const { documents, bodies, leftOut, isAgendaSystem, unread, otherLists, failedDownloads } = await findDocuments.run(
      context,
      options,
      call,
    );
    const problems = failedDownloads.map(({ address, ...failure }) => ({ ...failure, path: address }));
    const names = documents.map(({ name }) => name);
    return {
      ...previewOf(names, problems),
      bodies,
      leftOut,
      isAgendaSystem,
      unread,
      otherLists: otherLists.slice(0, maxNames),
    };
  },
});

const newSource = input.extend({ answer: publicationAnswer.optional(), organization: z.string().max(300).optional() });

/** Throws `bad_args` if it cannot be added. Reads nothing of the store, which need not exist yet. */
export function newSourceOf(context: TaskContext, given: z.output<typeof newSource>): Pick<Place, 'kind' | 'place'> {
  const source = checkedSource(context, given.place);
  checkFilters(given, source.kind === 'address');
  checkedDefaults({ organization: given.organization });
  return source;
}

export const addSource = defineTask({
  input: newSource,
  async run(context, given) {
    const { place: _, answer, ...chosen } = given;
    const source = newSourceOf(context, given);
    const { store } = context;
    const id = idOf(source);
    if (source.kind === 'bucket') await requireNoSiteAt(store, source.place);
    await convertSources(store);
    const { sources } = await readSources(store);
    // Its finding aid may hold restrictions. The refusal of private addresses also binds a later `minutebook update`.
    const earlier = sources.find((each) => each.id === id && !isPaused(store, each));
    const options = { ...earlier?.options, ...chosen };
    checkFilters(options, source.kind === 'address');
    if (answer)
      for (const inner of sourcesInside(sources, [source.place])) await restrictSource(store, inner.id, answer);
    const own = answer ?? earlier?.answer ?? defaultAnswer();
    const remembered = await rememberPlace(store, { ...source, answer: own, options });
    if (!remembered) throw new MinutebookError('store_unavailable', 'The store is read-only.');
    // A new address has brought no files, and a sheet may have a thousand of them.
    const mayHaveFiles = source.kind !== 'address' || sources.some((each) => each.id === id);
    if (answer && answer !== 'already-public' && mayHaveFiles) await restrictFilesOf(context, remembered, answer);
    return { id, place: source.place, answer: own ?? null };
  },
});
