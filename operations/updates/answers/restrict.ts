// Changes what the new files of sources get when stored files get an answer. Only an import opens a source that needs approval.
import { existsSync, statSync } from 'node:fs';
import type { GivenAnswer } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Place } from '#schemas/updates.ts';
import { changePlace, forgetPlace, idOf, rememberPlace } from '../places.ts';
import { filesOfSources, isLocalPath } from '../sources.ts';
import { around, contains, isStricter, isSubfolder, resolved, sitesOf, strictestOf } from './nesting.ts';

/** A folder may be named as it was at import, or by its path within a delivery. */
export function meaningsOf(all: readonly Place[], paths: readonly string[]): string[] {
  const sources = all.filter(({ kind }) => kind === 'folder' || kind === 'bucket');
  return paths.flatMap((given) =>
    !isLocalPath(given) || existsSync(given)
      ? given
      : [given, ...sources.flatMap(({ place }) => [resolved(place, given), resolved(place, '..', given)])],
  );
}

/** Without `folders`, all. */
export const sourcesInside = (sources: readonly Place[], folders: readonly string[] | undefined): Place[] =>
  sources.filter(({ place }) => folders?.some((folder) => contains(folder, place)) ?? true);

export async function restrictSource(store: Store, id: string, answer: GivenAnswer): Promise<void> {
  await changePlace(store, id, (place) =>
    isStricter(answer, place.answer) ? { ...place, answer: answer === 'none' ? undefined : answer } : undefined,
  );
}

/** It is listed with the source around it, whose options and finding aid therefore still apply. */
export async function addSubfolder(store: Store, outer: Place, folder: string, answer: GivenAnswer): Promise<string> {
  const own = {
    kind: 'subfolder',
    place: resolved(folder),
    options: { within: outer.place },
    home: outer.home,
  } as const;
  await rememberPlace(store, { ...own, answer: answer === 'none' ? undefined : answer });
  return idOf(own);
}

/** Restricts the sources inside the folders, and makes a source of each that lies in one. Returns the ids of those. */
export async function restrictFolders(
  store: Store,
  sources: readonly Place[],
  folders: readonly string[] | undefined,
  answer: GivenAnswer,
): Promise<string[]> {
  const inside = sourcesInside(sources, folders);
  for (const { id } of inside) await restrictSource(store, id, answer);
  const outer = sources.filter((each) => !inside.includes(each) && !isSubfolder(each));
  const remote = outer.filter(({ kind }) => kind !== 'folder');
  const files = folders?.every(isLocalPath) === false ? await filesOfSources(store, remote) : [];
  const added: string[] = [];
  for (const folder of folders ?? []) {
    const [source] = [...around(outer, folder), ...sitesOf(outer, folder)];
    if (!source || inside.some((each) => isSubfolder(each) && each.place === resolved(folder))) continue;
    // A bucket or a site has the folders in which it has had files.
    const isFolder = isLocalPath(folder)
      ? existsSync(folder) && statSync(folder).isDirectory()
      : files.some(({ path }) => contains(folder, path) && !contains(path, folder));
    if (isFolder) added.push(await addSubfolder(store, source, folder, answer));
  }
  return added;
}

/**
 * For sources whose files are now public, apart from the `kept` ones. A subfolder must be one of the `named`. Returns
 * the places that had a restriction.
 */
export async function liftRestrictions(
  store: Store,
  sources: readonly Place[],
  named: readonly string[],
  kept: ReadonlySet<string>,
): Promise<string[]> {
  const restricted = sources.filter(({ place, ...source }) =>
    source.kind === 'subfolder'
      ? named.some((folder) => resolved(folder) === place)
      : source.waitsFor?.every((id) => !kept.has(id)),
  );
  for (const source of restricted)
    if (isSubfolder(source)) await forgetPlace(store, source.id);
    else await changePlace(store, source.id, ({ waitsFor: _, ...place }) => place);
  return restricted.map(({ place }) => place);
}

/** By file, the sources that it came from. One that has no known file, as after a move, may have delivered any. */
async function sourcesOfFiles(store: Store, sources: readonly Place[]): Promise<(file: string) => Place[]> {
  const delivered = (await filesOfSources(store, sources)).flatMap(({ id, path }) =>
    [...around(sources, path), ...sitesOf(sources, path)].map((source) => ({ id, source })),
  );
  const known = new Set(delivered.map(({ source }) => source));
  const unknown = sources.filter((each) => !known.has(each) && !isSubfolder(each));
  const byFile = Map.groupBy(delivered, ({ id }) => id);
  return (file) => [...(byFile.get(file)?.map(({ source }) => source) ?? []), ...unknown];
}

/**
 * Nobody knows the body of a file before it is read. So a source waits while the files of a body have a stricter answer
 * than it would give. Returns the sources of these files.
 */
export async function waitForFiles(
  store: Store,
  sources: readonly Place[],
  answers: ReadonlyMap<string, GivenAnswer>,
): Promise<Place[]> {
  const sourcesOf = await sourcesOfFiles(store, sources);
  const concerned: Place[] = [];
  for (const source of sources.filter((each) => !isSubfolder(each))) {
    const own = [...answers].filter(([id]) => sourcesOf(id).includes(source));
    if (own.length === 0 && !source.waitsFor?.some((id) => answers.has(id))) continue;
    const stricter = own.flatMap(([id, answer]) => {
      const usual = [source, ...sourcesOf(id).filter(isSubfolder)].map((each) => each.answer ?? 'none');
      return isStricter(answer, strictestOf(...usual)) ? id : [];
    });
    const isKept = (id: string): boolean => !answers.has(id) || isStricter(answers.get(id), source.answer);
    await setWaiting(store, source.id, (earlier) => [...new Set([...earlier.filter(isKept), ...stricter])]);
    concerned.push(source);
  }
  return concerned;
}

export async function setWaiting(store: Store, id: string, change: (files: string[]) => string[]): Promise<void> {
  await changePlace(store, id, ({ waitsFor = [], ...place }) => {
    const files = change(waitsFor);
    return files.length > 0 ? { ...place, waitsFor: files } : place;
  });
}
