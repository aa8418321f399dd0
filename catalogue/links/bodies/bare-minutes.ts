// Files the minutes that print neither an organization nor its members with the organization that delivered them.
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { inOrder } from './clusters.ts';
import { type FolderOf, parentOf } from './folders.ts';
import { isBare } from './organization-names.ts';
import { languageOf } from './series.ts';

type Group = readonly Signature[];

/** Such minutes can share no name and no members with the others, so a lack of these is no sign of another organization. */
export function withBareMinutes(
  groups: readonly Group[],
  folderOf: FolderOf,
  mayJoin: (bare: Group, host: Group) => boolean,
): { readonly groups: Group[]; readonly moved: Group } {
  const { bare = [], hosts = [] } = Object.groupBy(groups, (group) => (group.every(isBare) ? 'bare' : 'hosts'));
  const owners = ownersOfFolders(bare.length > 0 ? hosts : [], folderOf);
  const ownerOf = (folder: string): Group | null =>
    owners.has(folder) || folder === '' ? (owners.get(folder) ?? null) : ownerOf(parentOf(folder));
  const isSeries = bare.flat().filter(({ isPaper }) => !isPaper).length > 1;
  const guests = Map.groupBy(bare, (group) => {
    // Minutes come in a series, or have a number or a date in their name. A paper may well be another organization's.
    const own = group.filter(({ isPaper }) => !isPaper);
    if (!own.some(({ fileName }) => isSeries || /\d/u.test(fileName))) return null;
    const [host, another] = new Set(group.map((meeting) => ownerOf(folderOf(meeting))));
    if (!host || another !== undefined) return null;
    const languages = new Set([group, host].map(languageOf)).difference(new Set(['und']));
    return languages.size < 2 && mayJoin(group, host) ? host : null;
  });
  // One stray file must not name a whole archive.
  for (const [host, own] of guests) if (host && host.length < rules.namingPart * own.flat().length) guests.delete(host);
  const moved = new Set(hosts.flatMap((host) => guests.get(host) ?? []));
  return {
    groups: groups
      .filter((group) => !moved.has(group))
      .map((group) => (guests.has(group) ? [group, ...(guests.get(group) ?? [])].flat().sort(inOrder) : group)),
    moved: [...moved].flat(),
  };
}

/** The organization that has nearly all the meetings in and below each folder. Null where there are several. */
function ownersOfFolders(hosts: readonly Group[], folderOf: FolderOf): Map<string, Group | null> {
  const upFrom = (folder: string): string[] => (folder === '' ? [''] : [folder, ...upFrom(parentOf(folder))]);
  const filed = hosts.flatMap((host) =>
    host.flatMap((one) => upFrom(folderOf(one)).map((folder) => ({ folder, host }))),
  );
  return new Map(
    Array.from(
      Map.groupBy(filed, ({ folder }) => folder),
      ([folder, own]) => {
        const shares = [...Map.groupBy(own, ({ host }) => host)].sort(
          ([, one], [, other]) => other.length - one.length,
        );
        const [[host, meetings] = [null, []], [, rival] = [null, []]] = shares;
        const isSole = meetings.length >= (1 - rules.outvotedPart) * own.length && rival.length < rules.series;
        return [folder, isSole ? host : null];
      },
    ),
  );
}
