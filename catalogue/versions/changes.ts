// What a person's choice or a removal does to the stored lists.
import { idsIn, type StoredVersions, type VersionList } from './repository.ts';

/** Each version is replaced by the last, so the list needs no proof any more. */
const ordered = (ids: readonly string[]): VersionList => ({
  versions: ids.map((id) => (id === ids.at(-1) ? { id } : { id, replacedBy: ids.at(-1), isOrdered: true })),
});

/** Joins the lists of the documents, and puts them at the end in the given order. */
export function withOrder(stored: StoredVersions, ids: readonly string[]): StoredVersions {
  const { own = [], others = [] } = Object.groupBy(stored.lists, (list) =>
    idsIn(list).some((id) => ids.includes(id)) ? 'own' : 'others',
  );
  const all = [...new Set([...own.flatMap(idsIn).filter((id) => !ids.includes(id)), ...ids])];
  const apart = stored.apart.filter((pair) => !pair.every((id) => all.includes(id)));
  return all.length > 1 ? { ...stored, lists: [...others, ordered(all)], apart } : stored;
}

/** Makes documents of one list a meeting of their own. `exists` is false of a removed document. */
export function withTakenOut(
  stored: StoredVersions,
  ids: readonly string[],
  exists: (id: string) => boolean,
): StoredVersions {
  const own = stored.lists.find((list) => idsIn(list).some((id) => ids.includes(id)));
  const rest = own ? idsIn(own).filter((other) => !ids.includes(other)) : [];
  const inOrder = rest.toSorted((one, other) => Number(exists(one)) - Number(exists(other)));
  return {
    ...stored,
    lists: [
      ...stored.lists.filter((list) => list !== own),
      ...[inOrder, ids].filter(({ length }) => length > 1).map(ordered),
    ],
    apart: [...stored.apart, ...ids.flatMap((id) => rest.map((other): [string, string] => [id, other]))],
  };
}

/** The last version that stays takes the place of the `removed` ones. */
export function withoutRemoved(
  stored: StoredVersions,
  removed: ReadonlySet<string>,
  exists: (id: string) => boolean,
): StoredVersions {
  const stays = (id: string): boolean => exists(id) && !removed.has(id);
  const lists = stored.lists.flatMap((list): VersionList | [] => {
    if (!idsIn(list).some((id) => removed.has(id))) return list;
    const kept = list.versions.filter(({ id }) => stays(id));
    const last = (kept.findLast(({ replacedBy }) => replacedBy && removed.has(replacedBy)) ?? kept.at(-1))?.id;
    if (last === undefined) return [];
    const earlier = list.versions
      .filter(({ id }) => id !== last)
      .map((each) => (stays(each.id) && stays(each.replacedBy ?? last) ? each : { ...each, replacedBy: last }));
    return { versions: [...earlier, { id: last }] };
  });
  return { ...stored, lists };
}

/** Forgets that a person has told any of these documents from any of the `others`. */
export function withoutApart(
  stored: StoredVersions,
  ids: readonly string[],
  others: readonly string[],
): StoredVersions {
  const joins = (pair: readonly string[]): boolean => [ids, others].every((own) => pair.some((id) => own.includes(id)));
  return { ...stored, apart: stored.apart.filter((pair) => !joins(pair)) };
}
