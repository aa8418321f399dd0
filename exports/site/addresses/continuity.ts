// Gives a build the names and addresses of the builds before it. See docs/publishing.md#lasting-addresses.

import type { DatabaseSync } from 'node:sqlite';
import type { Filter } from '#catalogue/filter.ts';
import { isOfBodies } from '#catalogue/links/edits/reach.ts';
import type { LinkEdit } from '#catalogue/links/edits/repository.ts';
import { withEarlierSite } from '#exports/earlier/site.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { type Archive, type Meeting, readArchive } from '../documents/archive.ts';
import { withOwnersOfPapers } from '../documents/organizations.ts';
import type { Site } from '../pages/site.ts';
import { paths, shortId } from '../paths.ts';
import { keyOf } from '../version.ts';
import { currentAddresses, type Subjects } from './anchors.ts';
import { nameTestFor } from './disclosure.ts';
import { continueFeeds, type FeedHistory } from './feed-history.ts';
import { addFormerFiles, addMovedPages, addVersionPages } from './forwarding.ts';
import { documentOf, type History, readHistory } from './history.ts';
import { keepNames } from './names.ts';

interface Continuity {
  /** With the names that are kept. */
  readonly archive: Archive;
  readonly lastingIdOf: Site['lastingIdOf'];
  readonly feeds: FeedHistory;
  /** Call it when the site has all its pages. Returns a function that saves the history. */
  forward(site: Site, subjects: Subjects): Promise<() => Promise<void>>;
}

interface Build {
  readonly root: string;
  readonly filter: Filter;
  readonly unreviewed: boolean;
  readonly edits: readonly LinkEdit[];
}

export async function continueSite(store: ProtectedStore, db: DatabaseSync, build: Build): Promise<Continuity> {
  const stored = await readHistory(store, build.unreviewed);
  const earlier = withoutRemoved(withEarlierSite(stored, build.root), store);
  const linked = readArchive(db);
  const published = withEarlierVersions(linked, store);
  const edits = keyOf(build.edits.filter(isOfBodies));
  const mayShow = nameTestFor(store, linked);
  const { kept, names } = await keepNames(earlier.names, { archive: linked, published, edits, mayShow });
  const archive = withOwnersOfPapers(kept.size > 0 ? readArchive(db, kept) : linked, store.checked);
  const lastingIdOf = lastingIds(earlier, published, store);
  const feeds = continueFeeds(earlier, archive, store.checked, [build.filter.body, build.filter.organization]);
  return {
    archive,
    lastingIdOf,
    feeds,
    async forward(site, subjects) {
      const current = currentAddresses(site, subjects);
      const addresses = { ...earlier.addresses };
      const inputs = { addresses, current, published, mayShow: kept.size > 0 ? nameTestFor(store, archive) : mayShow };
      addVersionPages(site, inputs);
      addFormerFiles(site, inputs);
      await addMovedPages(site, inputs);
      for (const [file, { anchors, body, pages = 1 }] of current) {
        const most = Math.max(pages, addresses[file]?.pages ?? 1);
        addresses[file] = { anchors, body, ...(most > 1 && { pages: most }) };
      }
      for (const meeting of archive.meetings) {
        const address = addresses[paths.meeting(meeting.id, 'json')];
        if (address) address.first = lastingIdOf(meeting);
      }
      const next = { addresses, names, feeds: feeds.save(addresses) };
      return () => stored.save(next);
    },
  };
}

/** By the short id of each document on a page, and of each version that it replaces. */
function withEarlierVersions({ db, meetings, byId }: Archive, { checked }: ProtectedStore): Map<string, Meeting> {
  const superseded = db
    .prepare('SELECT id, superseded_by FROM meetings WHERE superseded_by NOT NULL ORDER BY id')
    .all();
  const versions = [
    ...superseded.map((row) => [String(row.id), byId.get(String(row.superseded_by))] as const),
    ...meetings.flatMap((meeting) => checked[meeting.id]?.formerIds?.map((id) => [id, meeting] as const) ?? []),
    ...meetings.map((meeting) => [meeting.id, meeting] as const),
  ];
  return new Map(versions.flatMap(([id, meeting]) => (meeting ? [[shortId(id), meeting] as const] : [])));
}

/** The id that an earlier build used for any version or part of a meeting, or else that of the one that came first. */
function lastingIds(
  { addresses }: History,
  published: ReadonlyMap<string, Meeting>,
  { checked }: ProtectedStore,
): Site['lastingIdOf'] {
  const arrivals = new Map(Object.entries(checked).map(([id, { arrival }]) => [shortId(id), arrival]));
  const order = (id: string): string => `${arrivals.get(id) ?? ''} ${id}`;
  const oldestFirst = [...published.keys()].sort((one, other) => (order(one) < order(other) ? -1 : 1));
  const byPage = Map.groupBy(oldestFirst, (id) => published.get(id)?.page);
  return ({ page }) => {
    const ids = byPage.get(page) ?? [];
    const used = ids.flatMap((id) => addresses[paths.meeting(id, 'json')]?.first ?? []);
    return used[0] ?? ids[0] ?? shortId(page);
  };
}

/** Forgets what only removed documents had. */
function withoutRemoved({ addresses, names, feeds }: History, { checked }: ProtectedStore): History {
  const known = new Set(Object.entries(checked).flatMap(([id, { formerIds = [] }]) => [id, ...formerIds].map(shortId)));
  const isLeft = (anchors: readonly string[]): boolean => anchors.some((anchor) => known.has(documentOf(anchor)));
  return {
    addresses: Object.fromEntries(Object.entries(addresses).filter(([, { anchors }]) => isLeft(anchors))),
    names: names.filter(({ headings }) => isLeft(Object.keys(headings))),
    feeds,
  };
}
